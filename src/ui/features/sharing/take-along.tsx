/** The moment, the terminals and the events in other forms: pictures, a video, a cast, JSON, commands for real machines, a handout. */
import { t } from '@lingui/core/macro';
import {
  Bookmark,
  Circle,
  FileCode,
  FileJson,
  Image,
  Play,
  Printer,
  Square,
  SquareTerminal,
  Trash2,
} from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import {
  addBookmark,
  bookmarksOf,
  removeBookmark,
  renameBookmark,
  useBookmarks,
  usualName,
} from '../../actions/bookmarks.ts';
import { downloadBlob, downloadText } from '../../components/download.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { timeText } from '../../narration/time-text.ts';
import { terminalSize } from '../../state/terminal-sessions.ts';
import { fetchEvents } from '../../state/worker-client.ts';
import { useWorld } from '../../state/world.ts';
import { castHosts, castOf } from './cast.ts';
import { canFilm, filmStage, stagePng, stageSvg } from './pictures.ts';
import { readCast } from './read-cast.ts';
import { realSwarmScript } from './real-swarm.ts';
import { handout } from './storyboard.ts';

const button =
  'inline-flex h-9 items-center gap-2 rounded-control border border-line2 px-3 hover:bg-raise disabled:text-t3 max-[720px]:h-11';

/** A film that nobody ends. */
const LONGEST_FILM_MS = 120_000;

export function TakeAlong() {
  const [said, setSaid] = useState('');
  const [host, setHost] = useState(() => castHosts()[0] ?? '');
  const name = nameOfMoment();
  const doing = (what: string, act: () => Promise<void> | void) => () => {
    setSaid('');
    Promise.resolve()
      .then(act)
      .then(
        () => setSaid(what),
        (error: Error) => setSaid(t`That could not be made: ${error.message}.`),
      );
  };
  return (
    <section aria-labelledby="take-along" className="mt-5 border-t border-line pt-4">
      <h3 id="take-along" className="mb-2 font-[650]">
        {t`In other forms`}
      </h3>
      <div className="flex flex-wrap gap-2">
        <Act
          icon={<Image size={16} aria-hidden="true" />}
          onClick={doing(t`The picture is saved.`, async () => downloadBlob(`${name}.png`, await stagePng()))}
        >
          {t`Stage as PNG`}
        </Act>
        <Act
          icon={<Image size={16} aria-hidden="true" />}
          onClick={doing(t`The picture is saved.`, async () =>
            downloadText(`${name}.svg`, await stageSvg(), 'image/svg+xml'),
          )}
        >
          {t`Stage as SVG`}
        </Act>
        <Film name={name} onSaid={setSaid} />
        <Act
          icon={<FileJson size={16} aria-hidden="true" />}
          onClick={doing(t`The events are saved.`, async () =>
            downloadText(`${name}-events.json`, await eventLog(), 'application/json'),
          )}
        >
          {t`Events as JSON`}
        </Act>
        <Act
          icon={<FileCode size={16} aria-hidden="true" />}
          onClick={doing(t`The commands are saved.`, async () => downloadText(`${name}.sh`, await realSwarmScript()))}
        >
          {t`docker commands for real machines`}
        </Act>
        {host !== '' && (
          <span className="inline-flex flex-wrap gap-2">
            <Act
              icon={<SquareTerminal size={16} aria-hidden="true" />}
              onClick={doing(t`The cast is saved.`, () => {
                const { columns, rows } = terminalSize(host);
                downloadText(`${name}-${host}.cast`, castOf(host, columns, rows), 'application/x-asciicast');
              })}
            >
              {t`Terminal as asciicast`}
            </Act>
            <Act icon={<Play size={16} aria-hidden="true" />} onClick={doing('', () => playTerminal(host))}>
              {t`Play it`}
            </Act>
            <select
              aria-label={t`Which terminal`}
              value={host}
              onChange={(event) => setHost(event.target.value)}
              className="h-9 rounded-control border border-line2 bg-stage px-2 max-[720px]:h-11"
            >
              {castHosts().map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </span>
        )}
      </div>
      <p role="status" className="mt-1 min-h-[18px] text-small text-t2">
        {said}
      </p>
      <Storyboard onSaid={setSaid} />
    </section>
  );
}

async function playTerminal(host: string): Promise<void> {
  const { columns, rows } = terminalSize(host);
  const cast = readCast(castOf(host, columns, rows));
  const { playCast } = await import('./cast-player.tsx');
  if (cast) playCast(cast);
}

function Act(props: { icon: ReactNode; onClick: () => void; children: ReactNode }) {
  return (
    <button type="button" className={button} onClick={props.onClick}>
      {props.icon}
      {props.children}
    </button>
  );
}

function Film({ name, onSaid }: { name: string; onSaid: (text: string) => void }) {
  const film = useRef<ReturnType<typeof filmStage> | null>(null);
  const [isFilming, setFilming] = useState(false);
  if (!canFilm()) return null;
  const end = async () => {
    const running = film.current;
    if (!running) return;
    film.current = null;
    setFilming(false);
    downloadBlob(`${name}.webm`, await running.stop());
    onSaid(t`The film is saved.`);
  };
  const begin = () => {
    film.current = filmStage();
    setFilming(true);
    onSaid(t`The stage is being filmed behind this window.`);
    setTimeout(() => void end(), LONGEST_FILM_MS);
  };
  return (
    <Act
      icon={isFilming ? <Square size={16} aria-hidden="true" /> : <Circle size={16} aria-hidden="true" />}
      onClick={() => (isFilming ? void end() : begin())}
    >
      {isFilming ? t`End the film` : t`Film the stage (WebM)`}
    </Act>
  );
}

/** The bookmarks of the world, as they will be on the handout. */
function Storyboard({ onSaid }: { onSaid: (text: string) => void }) {
  const worldNumber = useWorld((state) => state.worldNumber);
  const marks = useBookmarks((state) => bookmarksOf(state, worldNumber));
  const [isMaking, setMaking] = useState(false);
  const make = async () => {
    setMaking(true);
    onSaid(t`Each moment is shown once more for its picture.`);
    try {
      downloadText('swarmscope-handout.html', await handout(), 'text/html');
      onSaid(t`The handout is saved: open it and print it.`);
    } catch (error) {
      onSaid(t`That could not be made: ${(error as Error).message}.`);
    }
    setMaking(false);
  };
  return (
    <section aria-labelledby="handout" className="mt-2 border-t border-line pt-4">
      <h3 id="handout" className="font-[650]">
        {t`Handout`}
      </h3>
      <p className="mb-2 text-t2">{t`A page to print, with a picture of each bookmarked moment and what happens there.`}</p>
      <ul aria-label={t`Bookmarked moments`}>
        {marks.map((mark, index) => (
          <li key={mark.id} className="mb-2 flex items-center gap-2">
            <span className="w-14 flex-none text-right font-mono text-small text-t2">{timeText(mark.at, 1)}</span>
            <input
              aria-label={t`Caption of moment ${index + 1}`}
              placeholder={t`What the narrator says`}
              value={mark.name === usualName(mark.at) ? '' : mark.name}
              onChange={(event) => renameBookmark(mark.id, event.target.value || usualName(mark.at))}
              className="h-9 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 max-[720px]:h-11"
            />
            <IconButton
              icon={Trash2}
              name={t`Let moment ${index + 1} go`}
              onClick={() => removeBookmark(mark.id)}
              className="size-9 max-[720px]:size-11"
            />
          </li>
        ))}
      </ul>
      <div className="flex flex-wrap gap-2">
        <Act icon={<Bookmark size={16} aria-hidden="true" />} onClick={() => addBookmark()}>
          {t`Bookmark this moment`}
        </Act>
        {marks.length > 0 && (
          <Act icon={<Printer size={16} aria-hidden="true" />} onClick={() => !isMaking && void make()}>
            {t`Handout of`} {marks.length} {marks.length === 1 ? t`moment` : t`moments`}
          </Act>
        )}
      </div>
    </section>
  );
}

function nameOfMoment(): string {
  const { start, snapshot } = useWorld.getState();
  return `swarmscope-${start?.name.replace(/[^\w-]+/g, '-') ?? 'world'}-${Math.round((snapshot?.now ?? 0) / 1e6)}s`;
}

const MOST_EVENTS = 50_000;

/** What the worker remembers of the trace up to the moment that is shown. */
async function eventLog(): Promise<string> {
  const { start, snapshot } = useWorld.getState();
  const events = await fetchEvents({ limit: MOST_EVENTS });
  const lines = events.map((event) => JSON.stringify(event)).join(',\n');
  return `{"world": ${JSON.stringify(start?.title)}, "seed": ${snapshot?.seed}, "times": "microseconds of virtual time", "events": [\n${lines}\n]}\n`;
}
