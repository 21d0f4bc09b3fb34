/**
 * The first script, small enough to run at once. It starts the worker, or connects to the server that the page came
 * from, and buffers the messages that arrive meanwhile.
 */

import { t } from '@lingui/core/macro';
import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { NoEngineMessage, PageMessage, WorkerMessage } from '../../protocol/worker-messages.ts';
import { initialOpening } from '../state/activity/first-record.ts';
import { type Activity, FREE_PLAY } from '../state/activity/record.ts';
import type { Opening } from '../state/activity/what-opens.ts';
import { frameHost } from '../state/is-comparison-frame.ts';
import { requestedClients, requestedScenario } from '../state/requested-scenario.ts';
import { sheetInUrl } from '../state/requested-session.ts';
import { startSavedPage } from '../state/saved-page.ts';
import { connectServed, servedSession } from '../state/server-connection.ts';
import type { WorkerConnection } from '../state/worker-client.ts';

/** The state that the page starts from. */
interface Booted {
  link: WorkerConnection;
  /**
   * `recorded`: the default scenario, which the page can draw without the engine. `linked`: a lesson, sheet or talk
   * loads its own. `requested`: the worker has been asked for the cluster already.
   */
  cluster: 'recorded' | 'linked' | 'requested';
  /** Starts the recorded cluster, or the fallback for a linked one. */
  loadCluster(): void;
  /** The messages that the worker has sent so far. */
  earlyMessages: WorkerMessage[];
  /** Registers a listener for a worker that fails to start. */
  onWorkerError(listener: (message: string) => void): void;
  /** The error in the scenario that the URL asks for; empty if there is none. */
  scenarioFailure: string;
  /** The activity to begin with. */
  firstActivity: Opening;
}

function boot(): Booted {
  const earlyMessages: WorkerMessage[] = [];
  let startError: string | null = null;
  let notifyBroken = (message: string): void => {
    startError = message;
  };
  const bufferMessages = (link: WorkerConnection): WorkerConnection => {
    link.onmessage = (event) => earlyMessages.push(event.data);
    return link;
  };
  // The iframe of a comparison starts no worker. It gets a port from the outer page.
  const comparisonHost = frameHost();
  if (comparisonHost) {
    const link = bufferMessages(comparisonHost.port as unknown as WorkerConnection);
    return {
      link,
      cluster: 'requested',
      loadCluster: () => {},
      earlyMessages,
      onWorkerError: () => {},
      scenarioFailure: '',
      firstActivity: { record: FREE_PLAY, from: null, followsAutosave: false },
    };
  }
  if (import.meta.env.SWARMSCOPE_SINGLE) startSavedPage();
  const served = servedSession();
  const { start, failure } = served === null ? requestedScenario(location.search) : { start: null, failure: '' };
  const firstActivity = initialOpening();
  const { from } = firstActivity;
  // The worker would otherwise play for as long as the page takes to load.
  const paused = new URLSearchParams(location.search).has('paused');
  const clients = requestedClients(location.search);
  // `from` names saved work to open. The scenario `start` is the fallback for that.
  const load: PageMessage | null = start && {
    type: 'call',
    id: 0,
    call: from ? { call: 'open', moment: from, otherwise: start, clients } : { call: 'load', start, paused, clients },
  };
  const onBroken = (message: string): void => notifyBroken(message);
  const link = bufferMessages(served === null ? startWorker(onBroken) : connectServed(served, onBroken));
  const loadCluster = (): void => {
    if (load) link.postMessage(load);
  };
  const isNew = start !== null && from === null;
  const isDefault = isNew && clients !== 'visitors' && isSame(start, scenarioNamed(defaultScenario));
  const cluster =
    isNew && loadsOwnCluster(firstActivity.record.activity) ? 'linked' : isDefault ? 'recorded' : 'requested';
  if (cluster === 'requested') loadCluster();
  return {
    link,
    cluster,
    loadCluster,
    earlyMessages,
    onWorkerError(listener) {
      notifyBroken = listener;
      if (startError !== null) listener(startError);
    },
    scenarioFailure: failure,
    firstActivity,
  };
}

/** Returns true if the activity brings its own cluster, so that the URL's scenario need not be loaded first. */
function loadsOwnCluster(activity: Activity): boolean {
  // `?play` starts time in the first cluster. That must not be a scene's, which has to stand still while it is built.
  if (new URLSearchParams(location.search).has('play')) return false;
  if (activity.kind === 'sheet') return activity.address !== '' || sheetInUrl(location.hash) !== null;
  return activity.kind === 'lesson' || (activity.kind === 'talk' && activity.source !== null);
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function startWorker(onBroken: (message: string) => void): WorkerConnection {
  const worker = new Worker(new URL('../../worker/worker.ts', import.meta.url), { type: 'module' });
  const notStarted = t`The simulator's worker could not be started.`;
  worker.onerror = (event) => onBroken(event.message || notStarted);
  worker.addEventListener('message', ({ data }: MessageEvent<WorkerMessage | NoEngineMessage>) => {
    if (data.type === 'no-engine') onBroken(`${notStarted}\n${data.reason}`);
  });
  return worker as WorkerConnection;
}

export const booted = boot();
