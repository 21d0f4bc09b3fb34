/** Hands the moment on that is shown: as a link, or as a file; and opens the file of somebody else. */
import { t } from '@lingui/core/macro';
import { Check, Copy, Download } from 'lucide-react';
import { type ChangeEvent, useEffect, useState } from 'react';
import { longestLink, openSession, type Shared, shareMoment } from '../../actions/shared-session.ts';
import { Dialog } from '../../components/dialog.tsx';
import { timeText } from '../../narration/time-text.ts';
import { usePanels } from '../../state/panels.ts';
import { qrCode } from './qr-code.ts';
import { readCast } from './read-cast.ts';
import { qrSvg } from './storyboard.ts';
import { TakeAlong } from './take-along.tsx';

export default function ShareDialog() {
  const failure = usePanels((state) => state.sessionFailure);
  const [shared, setShared] = useState<Shared | string | null>(null);
  useEffect(() => {
    shareMoment().then(setShared, (error: Error) => setShared(error.message));
  }, []);
  const close = () => usePanels.getState().set({ dialog: null, sessionFailure: '' });
  // The link stands above the buttons: if it came later it would push them away under the pointer.
  if (!failure && shared === null) return null;
  return (
    <Dialog
      title={failure ? t`The session could not be opened` : t`Share this moment`}
      onClose={close}
      width="w-[620px]"
    >
      {failure && (
        <p role="alert" className="mb-4 border-l-2 border-t1 pl-3 font-semibold">
          {failure}
        </p>
      )}
      {failure && (
        <p className="text-t2">
          {t`The world behind this is another one: close this and play in it, or open the session from a file.`}
        </p>
      )}
      {!failure && typeof shared === 'string' && (
        <p role="alert">
          {t`This world cannot be handed on:`} {shared}.
        </p>
      )}
      {!failure && shared !== null && typeof shared !== 'string' && <Moment shared={shared} />}
      {!failure && <TakeAlong />}
      <OpenFile onOpened={close} />
    </Dialog>
  );
}

function Moment({ shared }: { shared: Shared }) {
  const { address, file, at } = shared;
  const isLong = address.length > longestLink;
  return (
    <>
      <p className="mb-3 text-t2">
        {t`Whoever opens it sees the world as it is at`} <b className="font-mono text-t1">{timeText(at, 1)}</b>
        {t`, can look back, and can go on from there. The session itself is in the link: nothing is stored anywhere.`}
      </p>
      {isLong ? (
        <p className="mb-3">
          {t`So much has been done here that the link would have`} {Math.round(address.length / 1000)}{' '}
          {t`thousand characters, more than chats and mail let through. Hand on the file.`}
        </p>
      ) : (
        <LinkLine address={address} />
      )}
      <a
        href={`data:application/json;charset=utf-8,${encodeURIComponent(file)}`}
        download={`swarmscope-${Math.round(at / 1e6)}s.json`}
        className={`inline-flex h-9 items-center gap-2 rounded-control px-4 max-[720px]:h-11 ${
          isLong
            ? 'bg-inverse font-semibold text-on-inverse focus-visible:outline-offset-2'
            : 'border border-line2 hover:bg-raise'
        }`}
      >
        <Download size={18} strokeWidth={1.75} aria-hidden="true" />
        {t`Download as a file`}
      </a>
    </>
  );
}

function LinkLine({ address }: { address: string }) {
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  const copy = () => {
    // Without permission, or on a page without https, it is left to the reader's own keys.
    const done = navigator.clipboard?.writeText(address) ?? Promise.reject(new Error('no clipboard'));
    done.then(
      () => setCopied('yes'),
      () => setCopied('failed'),
    );
  };
  return (
    <div className="mb-4">
      <div className="flex gap-2">
        <input
          readOnly
          data-begin-here
          aria-label={t`Link to this moment`}
          value={address}
          onFocus={(event) => event.target.select()}
          className="h-9 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 font-mono text-small text-t1 max-[720px]:h-11"
        />
        <button
          type="button"
          onClick={copy}
          className="inline-flex h-9 items-center gap-2 rounded-control bg-inverse px-4 font-semibold text-on-inverse focus-visible:outline-offset-2 max-[720px]:h-11"
        >
          {copied === 'yes' ? (
            <Check size={18} strokeWidth={1.75} aria-hidden="true" />
          ) : (
            <Copy size={18} strokeWidth={1.75} aria-hidden="true" />
          )}
          {t`Copy`}
        </button>
      </div>
      <p role="status" className="mt-1 min-h-[18px] text-small text-t2">
        {copied === 'yes' && t`The link is in the clipboard.`}
        {copied === 'failed' && t`The browser does not let pages copy here: the link is selected, press Ctrl-C.`}
        {copied === 'no' && t`${address.length.toLocaleString(t`en`)} characters`}
      </p>
      <QrCode address={address} />
      <Frame address={address} />
    </div>
  );
}

/** More letters than this make dots that no camera in the last row can tell apart. */
const longestScan = 1200;

/** To be held before a camera: large, black on white in either theme. */
function QrCode({ address }: { address: string }) {
  const [shown, setShown] = useState(false);
  const code = shown ? qrCode(address) : null;
  return (
    <details className="mt-2" onToggle={(event) => setShown(event.currentTarget.open)}>
      <summary className="cursor-pointer text-t2">{t`QR code`}</summary>
      {code && (
        <img
          alt={t`QR code of the link`}
          src={`data:image/svg+xml,${encodeURIComponent(qrSvg(code))}`}
          className="mx-auto mt-2 w-[min(100%,440px)] bg-white"
        />
      )}
      {shown && !code && <p className="mt-1">{t`The link is too long for a QR code: hand on the link or the file.`}</p>}
      {code && address.length > longestScan && (
        <p className="mt-1 text-small text-t2">{t`So much is in it that a camera must come close.`}</p>
      )}
    </details>
  );
}

/** For slides and articles: the page within theirs. */
function Frame({ address }: { address: string }) {
  const source = address.replace('#', '?embed=time#').replaceAll('&', '&amp;');
  const code = t`<iframe src="${source}" title="A Docker Swarm" width="960" height="600" style="border:0"></iframe>`;
  return (
    <details className="mt-2">
      <summary className="cursor-pointer text-t2">{t`For a slide or a page`}</summary>
      <textarea
        readOnly
        aria-label={t`Code of a frame with this moment`}
        value={code}
        rows={3}
        onFocus={(event) => event.target.select()}
        className="mt-2 w-full rounded-control border border-line2 bg-stage p-2 font-mono text-small break-all text-t1"
      />
      <p className="text-small text-t2">
        <code>embed=</code> {t`takes lenses, time, terminal, inspector, as many as you like, or stage alone.`}
      </p>
    </details>
  );
}

function OpenFile({ onOpened }: { onOpened: () => void }) {
  const open = async (event: ChangeEvent<HTMLInputElement>) => {
    const { target } = event;
    const file = target.files?.[0];
    if (!file) return;
    usePanels.getState().set({ sessionFailure: '' });
    const text = await file.text();
    target.value = '';
    const cast = readCast(text);
    if (cast) (await import('./cast-player.tsx')).playCast(cast);
    else if (await openSession({ file: text })) onOpened();
  };
  return (
    <div className="mt-5 border-t border-line pt-4">
      <label className="block">
        <span className="mb-1 block text-t2">{t`Open a session or an asciicast that came as a file`}</span>
        <input
          type="file"
          accept="application/json,.json,.cast"
          onChange={(event) => void open(event)}
          className="block w-full text-small text-t2 file:mr-3 file:h-9 file:rounded-control file:border file:border-solid file:border-line2 file:bg-transparent file:px-3 file:text-t1 max-[720px]:file:h-11"
        />
      </label>
    </div>
  );
}
