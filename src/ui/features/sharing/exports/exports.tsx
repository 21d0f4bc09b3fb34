/** The export buttons of the Share dialog: session file, picture and video, with rarer formats in a collapsed part. */

import { t } from '@lingui/core/macro';
import { Download, Image, Video } from 'lucide-react';
import { type JSX, useState } from 'react';
import { maskPrivateValues } from '../../../actions/mask-private-values.ts';
import { MAX_LINK_LENGTH, type Shared } from '../../../actions/share-link.ts';
import { Button } from '../../../components/button.tsx';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { downloadBlob } from '../../../components/download.ts';
import { Select } from '../../../components/fields.tsx';
import { lazyWithRetry } from '../../../components/lazy.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { useComparison } from '../../../state/comparison.ts';
import { terminalSize } from '../../../state/terminal-sessions.ts';
import { fetchEvents } from '../../../state/worker-client.ts';
import { pictureOfSides } from '../../../views/shared/export/both-sides.ts';
import { pngOf } from '../../../views/shared/export/still.ts';
import { CastDialog } from '../asciicast/cast-dialog.tsx';
import { readCast } from '../asciicast/read-cast.ts';
import { castHosts, castOf } from '../asciicast/record-cast.ts';
import { baseFileName } from './base-file-name.ts';
import { EmbedCode } from './embed-code.tsx';
import { realSwarmScript } from './real-swarm-script.ts';
import { viewAsSvg } from './view-svg.ts';

/** The video encoders load with this dialog. */
const VideoDialog = lazyWithRetry(() => import('./video-dialog.tsx'));

const MAX_EVENTS = 50_000;

/** Replaces the private values in exported data with placeholders. */
type Mask = <Value>(value: Value, as?: 'export' | 'terminal' | 'work') => Promise<Value>;

/** `shared` is null if the cluster itself cannot be shared. `included` has the ids of the user's texts that leave. */
export function Exports({ shared, included }: { shared: Shared | null; included: string[] }): JSX.Element {
  const mask: Mask = (value, as = 'export') => maskPrivateValues(value, as, included);
  const [status, setStatus] = useState({ text: '', isBusy: false });
  const [host, setHost] = useState(() => castHosts()[0] ?? '');
  const link = shared && shared.address.length <= MAX_LINK_LENGTH ? shared.address : null;
  const baseName = baseFileName();
  /** Runs one export at a time. `work` returns the status message. */
  const run = async (work: () => Promise<string>): Promise<void> => {
    if (status.isBusy) return;
    setStatus({ text: t`Exporting…`, isBusy: true });
    try {
      setStatus({ text: await work(), isBusy: false });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      setStatus({ text: t`The export failed. ${reason}`, isBusy: false });
    }
  };
  const download = (name: string, type: string, make: () => Promise<Blob | string> | string): Promise<void> =>
    run(async () => {
      downloadBlob(name, new Blob([await make()], { type }));
      return t`Saved as ${name}.`;
    });
  const saveSession = ({ file }: Shared) => download(`${baseName}.json`, 'application/json', () => file);
  const savePicture = () =>
    download(`${baseName}.png`, 'image/png', () =>
      pictureOfSides((side) => side.viewCanvas(undefined, mask)).then(pngOf),
    );
  const saveSvg = () => download(`${baseName}.svg`, 'image/svg+xml', () => viewAsSvg(mask));
  const saveEvents = () => download(`${baseName}-events.json`, 'application/json', () => eventLog(mask));
  const saveScript = () =>
    download(`${baseName}.sh`, 'text/plain', () => realSwarmScript((objects) => mask(objects, 'work')));
  const castDialog = (close: () => void) => (
    <CastDialog
      host={host}
      name={`${baseName}-${host}.cast`}
      mask={(texts) => mask(texts, 'terminal')}
      onClose={close}
    />
  );
  const hosts = castHosts().map((one) => [one, one] as const);
  return (
    <>
      <div className="flex flex-wrap gap-2 border-t border-line pt-4">
        {shared && (
          <Button variant={link ? 'default' : 'primary'} icon={Download} onClick={() => saveSession(shared)}>
            {t`Download as a file`}
          </Button>
        )}
        <Button icon={Image} onClick={savePicture}>{t`Save a picture`}</Button>
        <DialogButton icon={Video} dialog={(close) => <VideoDialog name={baseName} mask={mask} onClose={close} />}>
          {t`Save a video`}
        </DialogButton>
      </div>
      <details className="mt-3">
        <summary className="cursor-pointer py-0.5 text-t2">{t`Other formats: SVG, script, embed…`}</summary>
        <div className="mt-2 flex flex-wrap gap-2">
          <Button onClick={saveSvg}>{t`SVG image`}</Button>
          <Button onClick={saveEvents}>{t`Events as JSON`}</Button>
          <Button onClick={saveScript}>{t`Script for real Docker hosts`}</Button>
        </div>
        {host !== '' && (
          <div className="mt-2 flex flex-wrap gap-2">
            <Select aria-label={t`Terminal to export`} value={host} options={hosts} onChange={setHost} />
            <DialogButton dialog={castDialog}>{t`Terminal as asciicast`}</DialogButton>
            <Button onClick={() => run(() => playTerminal(host).then(() => ''))}>{t`Replay the terminal`}</Button>
          </div>
        )}
        {link && <EmbedCode address={link} />}
      </details>
      <p role="status" className="mt-1 min-h-[18px] text-small text-t2 wrap-anywhere">
        {status.text}
      </p>
    </>
  );
}

async function playTerminal(host: string): Promise<void> {
  const cast = readCast((await castOf(host, terminalSize(host), async (texts) => texts)).file);
  const { playCast } = await import('../asciicast/cast-player.tsx');
  if (cast) playCast(cast);
}

/** Returns, as JSON, the events that the worker still has, up to the time shown. */
async function eventLog(mask: Mask): Promise<string> {
  const { start: scenario, snapshot } = useCluster.getState();
  const events = await mask(await fetchEvents({ limit: MAX_EVENTS }));
  const linesOf = (list: readonly unknown[]): string => list.map((event) => JSON.stringify(event)).join(',\n');
  const lines = linesOf(events);
  const other = await useComparison.getState().rightControls?.call({ call: 'events', limit: MAX_EVENTS });
  const beside = other ? `, "otherSide": [\n${linesOf(await mask(other.events))}\n]` : '';
  return `{"world": ${JSON.stringify(scenario?.title)}, "seed": ${snapshot?.seed}, "times": "microseconds of virtual time", "events": [\n${lines}\n]${beside}}\n`;
}
