/**
 * `window.swarmscope`: the scripting interface for tests, measurements and the browser console. Times are virtual
 * seconds. It is documented in docs/scripting.md.
 */

import { limitExceededBy, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Start } from '../../protocol/start.ts';
import { createScripting, type Scripting } from '../../scripting/scripting.ts';
import { isSolvingExercise } from '../actions/can-ask-what-if.ts';
import { type ScriptShared, type ShareOptions, shareForScript } from '../actions/share-link.ts';
import { seekTo, setBreakpoints, setHidden, showBranch } from '../actions/time-control.ts';
import { clusterShown } from '../state/cluster-shown.ts';
import { requestedPlayback, useCluster } from '../state/cluster-store.ts';
import { waitForClusterState } from '../state/first-paint.ts';
import { afterSetup } from '../state/setup-hold.ts';
import { virtualNow } from '../state/virtual-now.ts';
import { call, causeFault, loadScenario, requestPlayback } from '../state/worker-client.ts';
import { untilPainted } from '../views/shared/painted.ts';
import { noteScript } from './unattended.ts';

export interface Swarmscope extends Scripting {
  /** Lists the branches of the history. Acting at an earlier time starts a new one. */
  branches(): { id: number; from: { branch: number; at: number } | null; end: number }[];
  /** Shows the end of a branch. */
  branch(id: number): Promise<void>;
  /** Returns the state that is shown in shareable form. `hash` covers every event so far. */
  share(options?: ShareOptions): Promise<ScriptShared>;
  /** Loads another cluster: a scenario name, `MACHINESxTASKS`, or a scenario object. */
  load(start: string | Start): Promise<void>;
  /** Resolves after the first complete paint, and after the setup of a linked lesson or scene. */
  ready: Promise<void>;
  /** Resolves after the frame that shows everything the engine has reported so far. */
  painted(): Promise<void>;
}

/** Changes the playback, and resolves when the worker has confirmed the change. */
async function setTime(change: { playing?: boolean; speed?: number }): Promise<void> {
  noteScript();
  // A script may wait for time to pass in an embed that nobody sees.
  if (change.playing) setHidden(false);
  requestPlayback(change);
  const matches = ({ playing, speed }: { playing: boolean; speed: number }): boolean =>
    (change.playing ?? playing) === playing && (change.speed ?? speed) === speed;
  // A lesson that starts meanwhile overrides the request. It is repeated after the lesson's own has been sent.
  const repeat = (): void => {
    if (!matches(requestedPlayback(useCluster.getState()))) requestPlayback(change);
  };
  await waitForClusterState(() => {
    if (matches(useCluster.getState().time)) return true;
    queueMicrotask(repeat);
    return false;
  });
}

/** These calls let time pass, so they wait for the end of a lesson's setup. */
const TIMED_CALLS: readonly string[] = ['advance', 'wait-for', 'step', 'run', 'request'];

const callInTurn: typeof call = (request) => {
  noteScript();
  if (request.call === 'what-if' && isSolvingExercise())
    return Promise.reject(
      new Error('It is not available in a lesson or an exercise, whose answer it could give away.'),
    );
  return TIMED_CALLS.includes(request.call) ? afterSetup(() => call(request)) : call(request);
};

async function load(start: Start): Promise<void> {
  await loadScenario(start);
  await untilPainted();
}

export function createSwarmscope(): Swarmscope {
  return {
    ...createScripting({
      call: callInTurn,
      causeFault: (fault) => {
        noteScript();
        return causeFault(fault);
      },
      load,
      virtualNow,
      setTime: (request) => (request.playing ? afterSetup(() => setTime(request)) : setTime(request)),
      lookAt: seekTo,
      stopAt: setBreakpoints,
    }),
    branches() {
      const { branches, branch, snapshot, time } = useCluster.getState();
      const newest = (time.newest ?? snapshot?.now ?? 0) / 1e6;
      if (branches.length === 0) return [{ id: 1, from: null, end: newest }];
      return branches.map(({ id, from, end }) => ({
        id,
        from: from && { branch: from.branch, at: from.at / 1e6 },
        end: id === branch ? newest : end / 1e6,
      }));
    },
    branch: showBranch,
    share: shareForScript,
    async load(start) {
      const known = typeof start === 'string' ? scenarioNamed(start) : start;
      if (!known) throw new Error(limitExceededBy(String(start)) ?? `There is no start named "${String(start)}".`);
      await load(known);
    },
    ready: clusterShown,
    painted: untilPainted,
  };
}
