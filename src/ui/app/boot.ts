/**
 * What runs first, as a script of its own and small enough to run at once. The usual world has its first picture in this script: the engine
 * is fetched when all is there that draws it. For any other one the worker is asked at once, so that it is fetched and made while the page is still
 * being read; or the page is connected to the cluster of the server that it came from. What is said meanwhile is kept.
 */
import { t } from '@lingui/core/macro';
import type { FirstWorld } from '../../protocol/first-world.ts';
import type { PageMessage, WorkerMessage } from '../../protocol/worker-messages.ts';
import { worldsToGoOnWith } from '../features/sharing/autosave/this-tab.ts';
import { isBeside } from '../state/is-beside.ts';
import { sessionInAddress } from '../state/requested-session.ts';
import { requestedStart } from '../state/requested-start.ts';
import { connectServed, servedSession } from '../state/served-link.ts';
import type { WorldLink } from '../state/worker-client.ts';
import { firstWorld } from './first-world.ts';

/** What the page finds when it begins. */
interface Booted {
  /** The line to the world. Where a first picture is there already, the engine is fetched when this is called. */
  connect(): WorldLink;
  /** What can be drawn before there is a line; null: the world has to be waited for. */
  first: FirstWorld | null;
  /** What the worker has said so far. */
  early: WorkerMessage[];
  /** Says so when the worker cannot be started. */
  onBroken(listener: (message: string) => void): void;
  /** What is wrong with the start that the address asks for; empty when nothing is. */
  startFailure: string;
  /** The world that this tab had before is being made again. */
  wasHere: boolean;
}

function boot(): Booted {
  const early: WorkerMessage[] = [];
  let broken: string | null = null;
  let tell = (message: string): void => {
    broken = message;
  };
  const listening = (link: WorldLink): WorldLink => {
    link.onmessage = (event) => early.push(event.data);
    return link;
  };
  const beside = isBeside() ? window.parent.swarmscopeBeside : undefined;
  if (beside) {
    const link = listening(beside.port as unknown as WorldLink);
    return { connect: () => link, first: null, early, onBroken: () => {}, startFailure: '', wasHere: false };
  }
  const served = servedSession();
  const { start, failure } = served === null ? requestedStart(location.search) : { start: null, failure: '' };
  const session = sessionInAddress(location.hash);
  const kept = served === null ? worldsToGoOnWith() : [];
  const from = kept.length > 0 ? { kept } : session !== null ? { link: session } : null;
  const load: PageMessage | null = start && {
    type: 'call',
    id: 0,
    call: from
      ? { call: 'open', moment: from, otherwise: start, clients: true }
      : { call: 'load', start, clients: true },
  };
  const open = (): WorldLink => {
    const onBroken = (message: string): void => tell(message);
    const link = listening(served === null ? startWorker(onBroken) : connectServed(served, onBroken));
    if (load) link.postMessage(load);
    return link;
  };
  // A lesson brings its own world.
  const isUsual = from === null && !/[?&]lesson=/.test(location.search);
  const first = isUsual && firstWorld && isSame(start, firstWorld.world.start) ? firstWorld : null;
  const link = first ? null : open();
  return {
    connect: () => link ?? open(),
    first,
    early,
    onBroken(listener) {
      tell = listener;
      if (broken !== null) listener(broken);
    },
    startFailure: failure,
    wasHere: kept.length > 0,
  };
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function startWorker(onBroken: (message: string) => void): WorldLink {
  const worker = new Worker(new URL('../../worker/worker.ts', import.meta.url), { type: 'module' });
  worker.onerror = (event) => onBroken(event.message || t`The worker that runs the world could not be started.`);
  return worker as WorldLink;
}

export const booted = boot();
