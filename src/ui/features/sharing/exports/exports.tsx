/** The exports of the share dialog: images, a video, events, a script for real hosts, terminal recordings and a handout. */

import { plural, t } from '@lingui/core/macro';
import { Bookmark, FileCode, FileJson, Image, Printer, SquareTerminal, Trash2 } from 'lucide-react';
import { useState } from 'react';
import {
  addBookmark,
  bookmarksOf,
  defaultName,
  removeBookmark,
  renameBookmark,
  useBookmarks,
} from '../../../actions/bookmarks.ts';
import { masked } from '../../../actions/masked.ts';
import { Button } from '../../../components/button.tsx';
import { downloadBlob, downloadText } from '../../../components/download.ts';
import { timeText } from '../../../narration/time-text.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { terminalSize } from '../../../state/terminal-sessions.ts';
import { fetchEvents } from '../../../state/worker-client.ts';
import { readCast } from '../asciicast/read-cast.ts';
import { castHosts, castOf } from '../asciicast/record-cast.ts';
import { handout } from './handout.ts';
import { realSwarmScript } from './real-swarm-script.ts';
import { VideoButton } from './video-button.tsx';
import { viewAsPng, viewAsSvg } from './view-export.ts';

const MAX_EVENTS = 50_000;

/** Wraps an export as a click handler that reports its progress, and `done` or the error. */
type Run = (done: string, work: () => Promise<void> | void) => () => void;

type Mask = <Value>(value: Value, as?: 'export' | 'terminal') => Promise<Value>;

const unmasked: Mask = async (value) => value;

export function Exports({ hasPlaceholders }: { hasPlaceholders: boolean }) {
  const mask: Mask = hasPlaceholders ? (value, as = 'export') => masked(value, as) : unmasked;
  const [status, setStatus] = useState({ text: '', isBusy: false });
  const [host, setHost] = useState(() => castHosts()[0] ?? '');
  const name = fileName();
  const run: Run = (done, work) => async () => {
    if (status.isBusy) return;
    setStatus({ text: t`Exporting…`, isBusy: true });
    try {
      await work();
      setStatus({ text: done, isBusy: false });
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      setStatus({ text: t`The export failed. ${reason}`, isBusy: false });
    }
  };
  const saveCast = async () =>
    downloadText(`${name}-${host}.cast`, await terminalCast(host, mask), 'application/x-asciicast');
  return (
    <section aria-labelledby="exports" className="mt-5 border-t border-line pt-4">
      <h3 id="exports" className="mb-2 font-[650]">
        {t`Export`}
      </h3>
      <div className="flex flex-wrap gap-2">
        <Button icon={Image} onClick={run(t`Image saved.`, async () => downloadBlob(`${name}.png`, await viewAsPng()))}>
          {t`PNG image`}
        </Button>
        <Button
          icon={Image}
          onClick={run(t`Image saved.`, async () => downloadText(`${name}.svg`, await viewAsSvg(), 'image/svg+xml'))}
        >
          {t`SVG image`}
        </Button>
        <VideoButton name={name} />
        <Button
          icon={FileJson}
          onClick={run(t`Events saved.`, async () =>
            downloadText(`${name}-events.json`, await eventLog(mask), 'application/json'),
          )}
        >
          {t`Events as JSON`}
        </Button>
        <Button
          icon={FileCode}
          onClick={run(t`Script saved.`, async () => downloadText(`${name}.sh`, await realSwarmScript(mask)))}
        >
          {t`Script for real Docker hosts`}
        </Button>
      </div>
      {host !== '' && (
        <div className="mt-2 flex flex-wrap gap-2">
          <select
            aria-label={t`Terminal to export`}
            value={host}
            onChange={(event) => setHost(event.target.value)}
            className="h-8 rounded-control border border-line2 bg-stage px-2 phone:h-11"
          >
            {castHosts().map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
          <Button icon={SquareTerminal} onClick={run(t`Recording saved.`, saveCast)}>
            {t`Terminal as asciicast`}
          </Button>
          <Button onClick={run('', () => playTerminal(host))}>{t`Replay the terminal`}</Button>
        </div>
      )}
      <p role="status" className="mt-1 min-h-[18px] text-small text-t2">
        {status.text}
      </p>
      <Handout run={run} />
    </section>
  );
}

function terminalCast(host: string, mask: Mask): Promise<string> {
  const { columns, rows } = terminalSize(host);
  return castOf(host, columns, rows, (texts) => mask(texts, 'terminal'));
}

async function playTerminal(host: string): Promise<void> {
  const cast = readCast(await terminalCast(host, unmasked));
  const { playCast } = await import('../asciicast/cast-player.tsx');
  if (cast) playCast(cast);
}

/** Lists the bookmarks as they will appear on the handout. */
function Handout({ run }: { run: Run }) {
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const bookmarks = useBookmarks((state) => bookmarksOf(state, sessionNumber));
  const count = bookmarks.length;
  const save = async () => downloadText('swarmscope-handout.html', await handout(), 'text/html');
  return (
    <section aria-labelledby="handout" className="mt-2 border-t border-line pt-4">
      <h3 id="handout" className="font-[650]">
        {t`Handout`}
      </h3>
      <p className="mb-2 text-t2">{t`A printable page with a picture and a caption for each bookmark.`}</p>
      <ul aria-label={t`Bookmarks`}>
        {bookmarks.map(({ id, at, name }, index) => {
          const number = index + 1;
          return (
            <li key={id} className="mb-2 flex items-center gap-2">
              <span className="w-14 flex-none text-right font-mono text-small text-t2">{timeText(at, 1)}</span>
              <input
                aria-label={t`Caption of bookmark ${number}`}
                placeholder={t`Leave empty to use the page's caption`}
                value={name === defaultName(at) ? '' : name}
                onChange={(event) => renameBookmark(id, event.target.value || defaultName(at))}
                className="h-8 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 phone:h-11"
              />
              <Button
                variant="quiet"
                icon={Trash2}
                aria-label={t`Delete bookmark ${number}`}
                onClick={() => removeBookmark(id)}
              />
            </li>
          );
        })}
      </ul>
      <div className="flex flex-wrap gap-2">
        <Button icon={Bookmark} onClick={() => addBookmark()}>
          {t`Bookmark this moment`}
        </Button>
        {count > 0 && (
          <Button icon={Printer} onClick={run(t`Handout saved. Open the file to print it.`, save)}>
            {plural(count, { one: 'Save a handout of # bookmark', other: 'Save a handout of # bookmarks' })}
          </Button>
        )}
      </div>
    </section>
  );
}

function fileName(): string {
  const { start, snapshot } = useCluster.getState();
  return `swarmscope-${start?.name.replace(/[^\w-]+/g, '-') ?? 'cluster'}-${Math.round((snapshot?.now ?? 0) / 1e6)}s`;
}

/** Returns the events that the worker still has, up to the moment shown. */
async function eventLog(mask: Mask): Promise<string> {
  const { start, snapshot } = useCluster.getState();
  const events = await mask(await fetchEvents({ limit: MAX_EVENTS }));
  const lines = events.map((event) => JSON.stringify(event)).join(',\n');
  return `{"world": ${JSON.stringify(start?.title)}, "seed": ${snapshot?.seed}, "times": "microseconds of virtual time", "events": [\n${lines}\n]}\n`;
}
