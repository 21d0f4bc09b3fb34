/**
 * Runs trials: the checks of a lesson that need an experiment, such as a request or a crash. Each gets its own copy of
 * the cluster, so the learner's stays as it is. A verdict's `saw` is the feedback for the learner.
 */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { CallError } from '../../protocol/call-error.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import { copySandbox, type Sandbox } from '../../sandbox/copy/sandbox.ts';
import { placeOf } from '../../sandbox/observer/standing.ts';
import { isTrial, type TrialCheck } from '../format/check.ts';
import { faultLabel } from '../format/fault-text.ts';
import { checkSchema } from '../format/lesson-schema.ts';
import { type Move, parseMove, resolveHostPlaceholders } from '../format/move.ts';
import type { StepState } from '../goals/step-watch.ts';
import { callDaemon, liveTasks, requireTasks, TrialError, TrialFailure } from './calls.ts';
import { tryFailures } from './failure-trial.ts';
import { tryInspect } from './inspect-trial.ts';
import { tryLoad } from './load-trial.ts';
import { ImpossibleMove, MovePlayer } from './move-player.ts';
import { tryConnection, tryIsolation, tryRequest } from './network-trials.ts';

/** A task that has been ended gets this long to be replaced. */
const REPLACEMENT_SECONDS = 90;
/** The feedback names at most this many actions. More are a script, which means nothing to the learner. */
const MAX_NAMED_ACTIONS = 2;
const MARKER_FILE = '.swarmscope-marker';

/** Validates a check that was sent to the worker. Throws `CallError`. */
export function readTrial(check: unknown): TrialCheck {
  if (v.is(checkSchema, check) && isTrial(check)) return check;
  throw new CallError(t`This is not a check that runs on a copy of the cluster.`);
}

/** Runs one trial. The cluster is copied synchronously, so the caller may change it afterwards. */
export async function runTrial(check: TrialCheck, original: Sandbox): Promise<Verdict> {
  const sandbox = copySandbox(original);
  try {
    if ('connects' in check) return await tryConnection(check, sandbox);
    if ('isolated' in check) return await tryIsolation(check, sandbox);
    if ('request' in check) return await tryRequest(check, sandbox);
    if ('inspect' in check) return await tryInspect(check, sandbox);
    if ('serves' in check) return await tryLoad(check, sandbox);
    if ('keepsData' in check) return await tryDataSurvival(check, sandbox);
    return await ('after' in check ? tryActions(check, sandbox) : tryFailures(sandbox));
  } catch (error) {
    if (error instanceof TrialFailure) return { holds: false, saw: error.message };
    const isExpected = error instanceof TrialError || error instanceof ImpossibleMove || error instanceof CallError;
    if (isExpected) return { holds: false, saw: error.message, isUnknown: true };
    throw error;
  }
}

export class TrialPlayer extends MovePlayer {
  /** Plays the actions, and returns a description of them. Throws `TrialFailure` if a command fails. */
  async playAll(actions: readonly string[]): Promise<string> {
    const start = this.world.snapshot();
    for (const [, service] of actions.join().matchAll(/\{\{host:([\w.-]+)\}\}/g)) requireTasks(service!, start);
    const moves = actions.map((text) => resolveHostPlaceholders(parseMove(text), start));
    for (const move of moves) {
      const result = await this.play(move);
      if (!result || result.exit === 0) continue;
      const command = actionText(move);
      const message = result.screen.findLast(isMessage) ?? '';
      throw new TrialFailure(t`Tried on a copy: ${command} fails. ${message}`);
    }
    const texts = moves.flatMap((move) => actionText(move) || []);
    return [...new Set(texts.length > MAX_NAMED_ACTIONS ? [texts[0], t`and further steps`] : texts)].join(', ');
  }

  async evaluateGoals(): Promise<StepState> {
    this.observe();
    return this.stepWatch!.runTrials((check) => runTrial(check, this.sandbox));
  }
}

/** Returns false for a blank line, and for the pointer to `--help` with which Docker ends some errors. */
export const isMessage = (line: string): boolean => line.trim() !== '' && !/^(Run|See) '.* --help'/.test(line);

/** A longer command line is not quoted, because neither all of it nor a part would help the learner. */
const MAX_QUOTED_LENGTH = 100;

function actionText(move: Move): string {
  if (move.kind === 'fault') return faultLabel(move.fault);
  if (move.kind !== 'command') return '';
  const { host, command } = move;
  return command.length > MAX_QUOTED_LENGTH ? t`a script on ${host}` : `“${command}”`;
}

const triedOnCopyText = (actions: string, saw: string): string =>
  actions ? t`Tried on a copy: ${actions}. ${saw}` : t`Tried on a copy, a little later: ${saw}`;

/** Plays the `after` actions on the copy, such as powering off a node, and then evaluates the `then` check there. */
async function tryActions({ after, then }: Extract<TrialCheck, { then: unknown }>, sandbox: Sandbox): Promise<Verdict> {
  const player = new TrialPlayer(sandbox);
  player.watch({ title: '', text: [], goals: [{ say: '', check: then }], solution: after });
  const actions = await player.playAll(after);
  const { done, seen } = await player.evaluateGoals();
  const wanted = 'printed' in then && after.length <= MAX_NAMED_ACTIONS ? then.printed : null;
  const otherwise = wanted === null ? t`The goal is not met there.` : t`The output does not contain “${wanted}”.`;
  return { holds: done, saw: done ? '' : triedOnCopyText(actions, seen?.[0] || otherwise) };
}

/**
 * Writes a marker file into a task, plays the actions (by default a crash), and looks for it in the slot's next task.
 */
async function tryDataSurvival(check: Extract<TrialCheck, { keepsData: string }>, sandbox: Sandbox): Promise<Verdict> {
  const { keepsData: name, path } = check;
  const [first] = requireTasks(name, sandbox.world.snapshot());
  const archiveOf = ({ container }: typeof first): string => `/containers/${container.id}/archive`;
  // The folder is created along with the marker, because a simulated image lacks most folders of the real one.
  const folder = path.slice(1);
  const entries = [
    { path: folder, text: null, mode: 0o755 },
    { path: `${folder}/${MARKER_FILE}`, text: '', mode: 0o644 },
  ];
  const written = await callDaemon(sandbox, first.machine, {
    method: 'PUT',
    path: archiveOf(first),
    query: { path: '/' },
    body: { entries },
  });
  if (written.status >= 400) return { holds: false, saw: t`${name} cannot write to a folder ${path}.` };
  const player = new TrialPlayer(sandbox);
  const crash = `!container-crash ${first.machine} ${name}.${first.task.slot || first.task.nodeId} 137`;
  const actions = await player.playAll(check.after ?? [crash]);
  const successor = (): typeof first | undefined =>
    liveTasks(name, sandbox.world.snapshot()).find((live) => placeOf(live) === placeOf(first));
  for (let left = REPLACEMENT_SECONDS; left > 0 && !successor(); left--) await player.pass(1);
  const next = successor();
  if (!next) return { holds: false, saw: triedOnCopyText(actions, t`${name} does not come back.`) };
  const { machine } = next;
  const read = await callDaemon(sandbox, machine, {
    method: 'HEAD',
    path: archiveOf(next),
    query: { path: `${path}/${MARKER_FILE}` },
  });
  if (read.status === 200)
    return { holds: true, saw: triedOnCopyText(actions, t`${name} keeps its files in ${path}.`) };
  return {
    holds: false,
    saw: triedOnCopyText(actions, t`${name} comes back on ${machine} without its files in ${path}.`),
  };
}
