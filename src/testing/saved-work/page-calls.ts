/** A session without a page or a wall clock, driven by the page's calls. */

import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { PageCall, PageCallResult } from '../../protocol/worker-messages.ts';
import * as commands from '../../worker/commands.ts';
import { Session } from '../../worker/session/session.ts';

await commands.fetchTools();

export type Call = <Kind extends PageCall['call']>(
  call: Extract<PageCall, { call: Kind }> & { call: Kind },
) => Promise<Extract<PageCallResult, { call: Kind }>>;

/** A session that is given a clock spaces its checkpoints and pauses as the page's worker does. */
export function connect(wallNow = (): number => 0): Call {
  const waiting = new Map<number, { resolve(result: never): void; reject(error: Error): void }>();
  const page = new Session({
    wallNow,
    later: () => {},
    turn: () => new Promise((resolve) => void setImmediate(resolve)),
    createWorld: (start) => createCluster(start),
    startNamed: scenarioNamed,
    loadCommands: async () => commands,
  }).attach((message) => {
    if (message.type === 'result') waiting.get(message.id)?.resolve(message.result as never);
    if (message.type === 'failed') waiting.get(message.id)?.reject(new Error(message.message));
  });
  return (call) =>
    new Promise((resolve, reject) => {
      const id = waiting.size + 1;
      waiting.set(id, { resolve, reject });
      page.receive({ type: 'call', id, call });
    });
}
