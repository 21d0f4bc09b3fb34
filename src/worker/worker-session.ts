/** The worker's session, on the browser's platform with the real clock and timers. */

import { scenarioNamed } from '../content/scenarios/scenarios.ts';
import { Cluster } from '../engine/cluster.ts';
import { imageLibrary } from '../images/partial-library.ts';
import { hasAllPrograms } from '../images/program-registry.ts';
import { requiredCode, waitForRequiredCode } from '../lib/required-code.ts';
import { retrying } from '../lib/retry.ts';
import type { ComparisonMessage, PageMessage, PingMessage, WorkerMessage } from '../protocol/worker-messages.ts';
import { createMessageTurn } from '../sandbox/simulation/message-turn.ts';
import { Autosaver } from './autosave/autosave.ts';
import { IndexedStore } from './autosave/autosave-store.ts';
import { needsPrograms } from './needs-programs.ts';
import { Session } from './session/session.ts';

waitForRequiredCode((isWaiting) => self.postMessage({ type: 'waiting-for-code', isWaiting } satisfies WorkerMessage));

const loadCommands = () => requiredCode(() => import('./commands.ts'));
const fetchPrograms = (): Promise<unknown> => import('../images/further-programs.ts');
const loadPrograms = (): Promise<unknown> | null => (hasAllPrograms() ? null : requiredCode(fetchPrograms));

// The shell downloads while the cluster forms.
void loadCommands();

/** A command that is typed at once has the line to itself. */
const PREFETCH_DELAY_MS = 2000;

const session = new Session({
  wallNow: () => performance.now(),
  later: (callback, ms) => void setTimeout(callback, ms),
  turn: createMessageTurn(),
  createWorld: (start) => Cluster.create(start, imageLibrary),
  formWorld: (start) => Cluster.forming(start, imageLibrary),
  startNamed: scenarioNamed,
  loadCommands,
  loadPrograms,
  // It comes with the engine, because the first input waits for it.
  createAutosave: (host) => new Autosaver(new IndexedStore(), Date.now, host, navigator.locks),
});

const page = session.attach((message) => {
  self.postMessage(message);
  if (message.type !== 'terminal-output' || hasPrompt) return;
  hasPrompt = true;
  // Prefetches while the user reads the prompt. After a failure, the first command that needs the code loads it again.
  const prefetch = () =>
    Promise.all([retrying(fetchPrograms), loadCommands().then(({ fetchTools }) => retrying(fetchTools))]);
  setTimeout(() => prefetch().catch((error: unknown) => console.warn(error)), PREFETCH_DELAY_MS);
});

let hasPrompt = false;

type Message = MessageEvent<PageMessage | ComparisonMessage | PingMessage>;

/** Returns a promise if the message has to wait for code. The next one must not be passed before it has settled. */
export function receive(event: Message): Promise<void> | void {
  const { data } = event;
  const loading = data.type === 'call' && needsPrograms(data.call) && loadPrograms();
  return loading ? loading.then(() => dispatch(event)) : dispatch(event);
}

function dispatch(event: Message): void {
  if (event.data.type === 'ping') return self.postMessage(event.data);
  if (event.data.type !== 'beside') return page.receive(event.data);
  const { watched } = event.data;
  for (const port of event.ports) {
    const beside = session.attachToFollower((message) => port.postMessage(message), watched);
    port.onmessage = ({ data }: MessageEvent<PageMessage>) => beside?.receive(data);
  }
}

self.onerror = (event) => session.crash(event);
self.onunhandledrejection = (event) => session.crash(event.reason);
