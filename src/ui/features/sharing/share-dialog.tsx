/** Shares the moment shown as a link or a file, and opens a file that someone else shared. */

import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { Check, Copy, Download } from 'lucide-react';
import { type ChangeEvent, type ReactNode, useEffect, useState } from 'react';
import { longestLink, openSession, type Shared, shareMoment } from '../../actions/share-link.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { downloadText } from '../../components/download.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { useGuide } from '../../state/guide.ts';
import { useOpening } from '../../state/opening.ts';
import { urlWithLesson } from '../../state/requested-session.ts';
import { readCast } from './asciicast/read-cast.ts';
import { Exports } from './exports/exports.tsx';
import { qrSvg } from './exports/handout.ts';
import { qrCode } from './qr-code.ts';
import { RescuedFiles } from './rescued-files.tsx';

export default function ShareDialog() {
  const isWithheld = useCluster((state) => state.withheld !== null);
  const hasFailed = useOpening((state) => Boolean(state.sessionFailure));
  const lesson = useGuide((state) => state.lesson);
  return isWithheld && !hasFailed && lesson !== null ? <IncidentDialog id={lesson} /> : <MomentDialog />;
}

/** The session and its exports contain the commands that caused the fault, so an unsolved incident is shared by its id. */
function IncidentDialog({ id }: { id: string }) {
  return (
    <Dialog title={t`Share this incident`} onClose={closeDialog} width="w-[620px]">
      <p className="mb-3 text-t2">
        {t`Anyone who opens this link gets the same incident from its start. Once you have named the cause, you can share the session itself.`}
      </p>
      <LinkLine address={urlWithLesson(id, location.href)} label={t`Link to this incident`} />
    </Dialog>
  );
}

function MomentDialog() {
  const failure = useOpening((state) => state.sessionFailure);
  const [shared, setShared] = useState<Shared | string | null>(null);
  useEffect(() => {
    shareMoment().then(setShared, (error: Error) => setShared(error.message));
  }, []);
  const close = () => {
    closeDialog();
    useOpening.setState({ sessionFailure: '' });
  };
  // The dialog waits for the link, which would otherwise push the buttons away under the pointer.
  if (!failure && shared === null) return null;
  return (
    <Dialog
      title={failure ? t`The session could not be opened` : t`Share this moment`}
      onClose={close}
      width="w-[620px]"
    >
      {failure && (
        <p role="alert" className="mb-4 border-l-2 border-danger pl-3 font-semibold">
          {failure}
        </p>
      )}
      {failure && (
        <p className="text-t2">
          {t`A different cluster is running instead. Close this dialog to use it, or open the session from a file.`}
        </p>
      )}
      {failure && <RescuedFiles />}
      {!failure && typeof shared === 'string' && <p role="alert">{t`This cluster cannot be shared: ${shared}.`}</p>}
      {!failure && shared !== null && typeof shared !== 'string' && <Moment shared={shared} />}
      {!failure && <Exports />}
      <OpenFile onOpened={close} />
    </Dialog>
  );
}

function Moment({ shared }: { shared: Shared }) {
  const { address, file, at } = shared;
  const isLong = address.length > longestLink;
  const time = timeText(at, 1);
  const thousands = Math.round(address.length / 1000);
  return (
    <>
      <p className="mb-3 text-t2">
        <Trans>
          Anyone who opens this sees the cluster at <b className="font-mono text-t1">{time}</b>, and can rewind or
          continue from there. The link contains the whole session with its branches and the files in its terminals;
          nothing is uploaded.
        </Trans>
      </p>
      {isLong ? (
        <p className="mb-3">
          {t`The link would have about ${thousands},000 characters, which is too long for chat or email. Share the file instead.`}
        </p>
      ) : (
        <LinkLine address={address} label={t`Link to this moment`}>
          <Frame address={address} />
        </LinkLine>
      )}
      <Button
        variant={isLong ? 'primary' : 'default'}
        icon={Download}
        onClick={() => downloadText(`swarmscope-${Math.round(at / 1e6)}s.json`, file, 'application/json')}
      >
        {t`Download as a file`}
      </Button>
    </>
  );
}

function LinkLine({ address, label, children }: { address: string; label: string; children?: ReactNode }) {
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  const length = address.length;
  const copy = () => {
    // The clipboard needs permission and HTTPS; without them the user copies by hand.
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
          aria-label={label}
          value={address}
          onFocus={(event) => event.target.select()}
          className="h-9 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 font-mono text-small text-t1 phone:h-11"
        />
        <Button variant="primary" size="large" icon={copied === 'yes' ? Check : Copy} onClick={copy}>
          {t`Copy`}
        </Button>
      </div>
      <p role="status" className="mt-1 min-h-[18px] text-small text-t2">
        {copied === 'yes' && t`Link copied.`}
        {copied === 'failed' && t`The browser blocked copying. Select the link and press Ctrl-C.`}
        {copied === 'no' && plural(length, { one: '# character', other: '# characters' })}
      </p>
      <QrCode address={address} />
      {children}
    </div>
  );
}

/** A longer link makes modules too small to scan from the back of a classroom. */
const longestScan = 1200;

/** The code is large and black on white in both themes, so that it can be scanned. */
function QrCode({ address }: { address: string }) {
  const [shown, setShown] = useState(false);
  const code = shown ? qrCode(address) : null;
  return (
    <details className="mt-2" onToggle={(event) => setShown(event.currentTarget.open)}>
      <summary className="cursor-pointer py-0.5 text-t2">{t`QR code`}</summary>
      {code && (
        <img
          alt={t`QR code of the link`}
          src={`data:image/svg+xml,${encodeURIComponent(qrSvg(code))}`}
          className="mx-auto mt-2 w-[min(100%,440px)] bg-white"
        />
      )}
      {shown && !code && (
        <p className="mt-1">{t`The link is too long for a QR code. Share the link or the file instead.`}</p>
      )}
      {code && address.length > longestScan && (
        <p className="mt-1 text-small text-t2">{t`This code is dense, so scan it from close up.`}</p>
      )}
    </details>
  );
}

/** Offers the HTML that embeds this moment in a slide or an article. */
function Frame({ address }: { address: string }) {
  const source = address.replace('#', '?embed=time#').replaceAll('&', '&amp;');
  const code = `<iframe src="${source}" title="A Docker Swarm" width="960" height="600" style="border:0"></iframe>`;
  return (
    <details className="mt-2">
      <summary className="cursor-pointer py-0.5 text-t2">{t`Embed in a slide or web page`}</summary>
      <textarea
        readOnly
        aria-label={t`Embed code`}
        value={code}
        rows={3}
        onFocus={(event) => event.target.select()}
        className="mt-2 w-full rounded-control border border-line2 bg-stage p-2 font-mono text-small break-all text-t1"
      />
      <p className="text-small text-t2">
        <Trans>
          <code>embed=</code> accepts any of <code>lenses</code> (the view tabs), <code>time</code>,{' '}
          <code>terminal</code> and <code>inspector</code>, separated by commas, or <code>stage</code> for the picture
          alone.
        </Trans>
      </p>
    </details>
  );
}

function OpenFile({ onOpened }: { onOpened: () => void }) {
  const open = async (event: ChangeEvent<HTMLInputElement>) => {
    const { target } = event;
    const file = target.files?.[0];
    if (!file) return;
    useOpening.setState({ sessionFailure: '' });
    const text = await file.text();
    target.value = '';
    const cast = readCast(text);
    if (cast) (await import('./asciicast/cast-player.tsx')).playCast(cast);
    else if (await openSession({ file: text })) onOpened();
  };
  return (
    <div className="mt-5 border-t border-line pt-4">
      <label className="block">
        <span className="mb-1 block text-t2">{t`Open a session or an asciicast file`}</span>
        <input
          type="file"
          accept="application/json,.json,.cast"
          onChange={(event) => void open(event)}
          className="block w-full text-small text-t2 file:mr-3 file:h-9 file:rounded-control file:border file:border-solid file:border-line2 file:bg-transparent file:px-3 file:text-t1 phone:file:h-11"
        />
      </label>
    </div>
  );
}
