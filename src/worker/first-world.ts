/**
 * Computes the default scenario's first snapshot, which the page draws before the engine has loaded. The engine is
 * deterministic, so the worker later starts from exactly this state.
 */

import { defaultScenario, scenarioNamed } from '../content/scenarios/scenarios.ts';
import { createCluster } from '../images/clusters.ts';
import { type FirstWorld, packEvents } from '../protocol/first-world.ts';
import { Session } from './session/session.ts';

/** Called when the page is built. */
export function makeFirstWorld(): Promise<FirstWorld> {
  return new Promise((resolve, reject) => {
    let world: FirstWorld['world'] | null = null;
    const page = firstMomentOnly().attach((message) => {
      if (message.type === 'world') world = message;
      else if (message.type === 'failed' || message.type === 'crashed') reject(new Error(message.message));
      else if (message.type !== 'result') return;
      else if (message.result.call === 'events' && world) resolve({ world, events: packEvents(message.result.events) });
      else page.receive({ type: 'call', id: 2, call: { call: 'events', from: 0, limit: ALL } });
    });
    page.receive({ type: 'call', id: 1, call: { call: 'load', start: defaultScenario, clients: true } });
  });
}

/** More events than a small cluster has at its start. */
const ALL = 100_000;

/** Creates a session whose time never advances. */
function firstMomentOnly(): Session {
  const notHere = (): never => {
    throw new Error('only the first moment is wanted');
  };
  return new Session({
    wallNow: () => 0,
    later: () => {},
    turn: () => Promise.resolve(),
    createWorld: (start) => createCluster(start),
    loadCommands: notHere,
    startNamed: scenarioNamed,
  });
}
