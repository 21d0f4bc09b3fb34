/**
 * The worker's entry: puts a session on the platform. The only file that knows a real clock and a real timer.
 */

import { scenarioNamed } from '../content/scenarios/scenarios.ts';
import type { Checkpoint } from '../engine/checkpoint.ts';
import { Cluster } from '../engine/cluster.ts';
import { retrying } from '../lib/retry.ts';
import type { ComparisonMessage, PageMessage, PingMessage } from '../protocol/worker-messages.ts';
import { Session } from './session/session.ts';
import { createMessageTurn } from './simulation/message-turn.ts';

const loadCommands = () => retrying(() => import('./commands.ts'));

const session = new Session({
  wallNow: () => performance.now(),
  later: (callback, ms) => void setTimeout(callback, ms),
  turn: createMessageTurn(),
  createWorld: (start, onFormed) => Cluster.create(start, onFormed),
  restoreWorld: (checkpoint) => Cluster.restore(checkpoint as Checkpoint),
  startNamed: scenarioNamed,
  loadCommands,
  loadAutosave: () => retrying(() => import('./persistence/autosave/autosave.ts')),
  unixTime: () => Date.now(),
});

const page = session.attach((message) => {
  self.postMessage(message);
  if (message.type !== 'terminal-output' || hasPrompt) return;
  hasPrompt = true;
  // While somebody reads the prompt. What does not come now is asked for again by the first command that needs it.
  loadCommands()
    .then(({ fetchTools }) => retrying(fetchTools))
    .catch((error: unknown) => console.warn(error));
});

let hasPrompt = false;

let hasDrawn = false;

self.onmessage = (event: MessageEvent<PageMessage | ComparisonMessage | PingMessage>) => {
  if (event.data.type === 'ping') return self.postMessage(event.data);
  if (event.data.type === 'drawn' && !hasDrawn) {
    hasDrawn = true;
    // While the page makes its first terminal. What does not come now is asked for again when a command is typed.
    loadCommands().catch((error: unknown) => console.warn(error));
  }
  if (event.data.type !== 'beside') return page.receive(event.data);
  for (const port of event.ports) {
    const beside = session.attachToFollower((message) => port.postMessage(message));
    port.onmessage = ({ data }: MessageEvent<PageMessage>) => beside?.receive(data);
  }
};
self.onerror = (event) => session.crash(event);
self.onunhandledrejection = (event) => session.crash(event.reason);
