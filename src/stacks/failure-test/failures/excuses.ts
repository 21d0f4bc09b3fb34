/** Finds out whether the simulator, and not the user's program, may be why that program fails. */
import { t } from '@lingui/core/macro';
import { executionOf } from '../../../diagnosis/assessment/execution.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { gapIn } from '../../../lib/gap-sentence.ts';
import { replacesOwnCode } from '../../../protocol/execution.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Trial } from '../../../sandbox/copy/trial.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import { isSuppliedRegistry } from '../../clients/service-roles.ts';
import type { Attempt } from '../attempts.ts';
import type { Baseline } from '../baseline.ts';
import { mayBeSilent } from '../code-lines.ts';
import type { Subject } from '../subjects.ts';
import { lastExit } from './exits.ts';
import { logsOf } from './own-errors.ts';

/** An older note may be about something that the program has got over. */
const LAST_LINES = 30;

/** `trial` is as the failure has left it. */
export function excuseFor(
  subject: Subject,
  trial: Trial,
  baseline: Baseline,
  attempt?: Attempt,
): Pick<Failure, 'excuse'> {
  const { id, name } = subject;
  const snapshot = trial.world.snapshot();
  const exit = lastExit(trial.world, id);
  const execution = executionOf(snapshot, id);
  if (execution && subject.live.length > 0 && !baseline.broken.has(id) && replacesOwnCode(execution))
    return { excuse: t`Requests to ${name} fail, but its real program does not run here.` };
  if (execution?.kind !== 'code') return {};
  const called = (snapshot.network?.connections ?? []).flatMap(({ from, to }) => (from?.id === id && to ? to.id : []));
  const standIn = [...baseline.subjects.values()].find(
    (one) => (attempt ? attempt.reaches.has(one.id) : called.includes(one.id)) && one.live[0]?.container.standIn,
  )?.name;
  if (standIn) return { excuse: t`${name} fails, but it calls ${standIn}, for which only a stand-in runs.` };
  const lines = [
    ...(exit?.log ?? []),
    ...logsOf(trial, id)
      .slice(-LAST_LINES)
      .map(({ text }) => text),
  ];
  const gap = lines.map((line) => gapIn(line) ?? /swarmscope: (.*) is not simulated/.exec(line)?.[1]).findLast(Boolean);
  if (gap) return { excuse: t`${name} fails, but it needs something that is not simulated: ${gap}.` };
  if (attempt?.status === null && !exit && mayBeSilent(baseline))
    return { excuse: t`${name} gives no complete HTTP answer.` };
  return {};
}

/** A shorter value may be in an error by chance. */
const TELLING_LENGTH = 8;

/** The import makes up the variables, files and secrets that a project lacks. */
export function guessExcuse(
  { problem, symptom, cause, restsOn }: Failure,
  { start }: Baseline,
): Pick<Failure, 'excuse'> {
  const isQuoted = start.imported?.assumptions.some(
    ({ value }) => value.length >= TELLING_LENGTH && cause.includes(value),
  );
  return restsOn.length > 0 && (problem === 'unconfirmed' || isQuoted)
    ? { excuse: sentences(symptom, cause, t`That may be due to a value that the import has made up.`) }
    : {};
}

/** Without a file server, the supplied registry stays on one node. The user's stack is not to blame for its absence. */
export function registryExcuse({ name }: Subject, { finding }: Failure, snapshot: Snapshot): Pick<Failure, 'excuse'> {
  const isAway = [...standingsOf(snapshot).values()].some(
    ({ service, live }) => isSuppliedRegistry(service) && live.length === 0,
  );
  return isAway && finding === 'task-rejected'
    ? {
        excuse: t`One case could not be tried: without the registry's node, no other node can pull the image of ${name}.`,
      }
    : {};
}
