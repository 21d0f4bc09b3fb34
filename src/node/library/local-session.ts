/** A session in this process, reached with the messages that the page sends to its worker. */

import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Checklist } from '../../protocol/checklist.ts';
import type { FailureTestProgress } from '../../protocol/failure-test.ts';
import type { Start } from '../../protocol/start.ts';
import type { PageCallResult, WorkerMessage } from '../../protocol/worker-messages.ts';
import { checkCall } from '../../scripting/check-call.ts';
import type { ScriptingPort } from '../../scripting/scripting.ts';
import type { SessionPlatform } from '../../worker/platform.ts';
import { Session } from '../../worker/session/session.ts';

interface Pending {
  resolve(result: PageCallResult): void;
  reject(error: Error): void;
}

/** Without `unixNow`, so that the hosts' clocks do not depend on the day of the run. */
export const localPlatform: SessionPlatform = {
  wallNow: () => performance.now(),
  later: (callback, ms) => void setTimeout(callback, ms),
  turn: () => new Promise((resolve) => void setImmediate(resolve)),
  createWorld: (start) => createCluster(start),
  startNamed: scenarioNamed,
  loadCommands: () => import('../../worker/commands.ts'),
};

/** Loads `start` with time paused. Calls and results are copied, as they are for a worker, so scripts share no state with the engine. */
export async function openLocalSession(
  start: Start,
  onProgress?: (progress: FailureTestProgress) => void,
  onChecklist?: (checklist: Checklist) => void,
): Promise<ScriptingPort> {
  const session = new Session({ ...localPlatform, hasTimeBar: false });
  const pending = new Map<number, Pending>();
  let lastId = 0;

  // Snapshots are never confirmed as drawn, so the session stops computing them.
  const link = session.attach((message: WorkerMessage) => {
    if (message.type === 'result') pending.get(message.id)?.resolve(structuredClone(message.result));
    else if (message.type === 'failed') pending.get(message.id)?.reject(new Error(message.message));
    else if (message.type === 'failure-test-progress') onProgress?.(message.progress);
    else if (message.type === 'checklist-progress') onChecklist?.(message.checklist);
    else if (message.type === 'crashed') for (const { reject } of pending.values()) reject(new Error(message.message));
  });

  const call: ScriptingPort['call'] = (request) => {
    const checked = checkCall(request);
    if (!checked.ok) return Promise.reject(new TypeError(checked.message));
    const id = ++lastId;
    return new Promise<PageCallResult>((resolve, reject) => {
      pending.set(id, { resolve, reject });
      link.receive({ type: 'call', id, call: structuredClone(checked.call) });
    }).finally(() => pending.delete(id)) as Promise<never>;
  };

  const load = async (scenario: Start): Promise<void> => {
    await call({ call: 'load', start: scenario, paused: true });
  };

  await load(start);
  // Nobody watches, so playing time need not slow down for elections.
  link.receive({ type: 'time', autoSlow: false });
  return {
    call,
    load,
    causeFault: async (fault) => (await call({ call: 'fault', fault })).result,
    virtualNow: () => session.now,
    async setTime(change) {
      link.receive({ type: 'time', ...change });
    },
    lookAt: async (target) => (await call({ call: 'look', target })).at,
    async stopAt(conditions) {
      await call({ call: 'stop-at', conditions });
    },
  };
}
