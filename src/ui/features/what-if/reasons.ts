/** Says why a harm happens, from what the engine has waited for and decided. A reason that the runs lack is empty. */
import { plural, t } from '@lingui/core/macro';
import type { Difference } from '../../../diagnosis/what-if/differences.ts';
import { decisionText } from '../../../diagnosis/words/decision-text.ts';
import { waitText } from '../../../diagnosis/words/wait-text.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { DataLoss } from '../../../protocol/outcome.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import { optionText } from '../../../protocol/settings.ts';
import type { WaitReason } from '../../../protocol/wait.ts';
import type { Run } from '../../../protocol/what-if.ts';
import { nodesIn, roughly } from './answer-words.ts';
import { isUsual, medianOf } from './contrast.ts';

export const splitReason = (sets: number): string =>
  sets > 1
    ? t`Each replica keeps its own data, so what is written to one is missing from the others.`
    : t`A database needs its files to itself, so the second server fails to start or corrupts them.`;

export function lossReason({ reason, from: node }: DataLoss): string {
  switch (reason) {
    case 'stayed':
      return t`A local volume does not follow its task to another node.`;
    case 'memory':
      return t`That data is only in the container's memory.`;
    case 'ignored':
      return t`Redis ignores its snapshot once appendonly is on, and then overwrites it.`;
    case 'wiped':
      return t`The only copy is on the disk of ${node}.`;
    case 'removed':
      return t`The volume that holds it is removed.`;
    case 'unmounted':
      return t`The new task does not mount the volume that holds it.`;
    default:
      return t`No named volume holds that data, so it ends with its container.`;
  }
}

export function leaderlessReason({ managers: { reachable, total } }: Run): string {
  if (reachable === 0) return t`No manager is left, so no task is replaced.`;
  return reachable < majorityOf(total)
    ? t`A leader needs a majority, and only ${reachable} of ${total} managers can vote.`
    : t`The managers time out together, and split the vote again and again.`;
}

export function shortageReason({ figures }: Run, { obstacle }: Run['short'][number]): string {
  if (figures.leaderless === null) return t`Without a leader, no task is replaced.`;
  if (!obstacle) return '';
  const option = obstacle.setting && optionText(obstacle.setting.name, obstacle.setting.value);
  if ('reason' in obstacle && obstacle.reason === 'eligible-node')
    return option
      ? t`No working node can take a new task, because of ${option}.`
      : t`No working node can take a new task.`;
  const { symptom, reason } = 'reason' in obstacle ? waitText(obstacle) : decisionText(obstacle);
  return `${symptom} ${reason}.`;
}

export function endlessRequestsReason(run: Run): string {
  const [short] = run.short;
  if (short?.running === 0) return shortageReason(run, short);
  const nodes = shortList(run.requestsLostAt.filter(Boolean));
  return nodes && t`They are lost at ${nodes}.`;
}

type Shift = Pick<Difference, 'measure' | 'isLess'>;

/** Explains a difference in failed requests or in time. */
export function lesserReason(shift: Shift, usual: readonly Run[], changed: readonly Run[]): string {
  if (shift.measure === 'leaderless' || shift.measure === 'falseAlarms') return '';
  return (
    otherOrder(usual, changed) ||
    (shift.measure === 'failedRequests' && otherOutage(shift, usual, changed)) ||
    otherNodes(usual, changed) ||
    otherWait(shift, usual, changed) ||
    calledInVain(changed)
  );
}

function otherOrder(usual: readonly Run[], changed: readonly Run[]): string {
  const isDecidedIn = (runs: readonly Run[], wanted: string): boolean =>
    isUsual(runs, ({ decisions }) => decisions.some(({ outcome }) => outcome === wanted));
  const isSwitched = (from: string, to: string): boolean =>
    isDecidedIn(usual, from) && !isDecidedIn(usual, to) && isDecidedIn(changed, to);
  if (isSwitched('stopped-first', 'started-first')) return t`Each old task keeps serving until its successor runs.`;
  return isSwitched('started-first', 'stopped-first') ? t`Each old task stops before its successor runs.` : '';
}

function otherOutage({ isLess }: Shift, usual: readonly Run[], changed: readonly Run[]): string {
  const [worse, better] = isLess ? [usual, changed] : [changed, usual];
  const stops = (runs: readonly Run[], name: string): boolean =>
    isUsual(runs, (run) => Object.hasOwn(run.outages, name));
  const service = Object.keys(worse[0]?.outages ?? {}).find((name) => stops(worse, name) && !stops(better, name));
  if (service === undefined) return '';
  return isLess
    ? t`${service} always has a task that can answer.`
    : t`For a while, ${service} has no task that could answer.`;
}

/** Names the nodes that are marked Down in every run, unless they are the same as without the change. */
function otherNodes(usual: readonly Run[], runs: readonly Run[]): string {
  const [before, down] = [
    nodesIn(usual, ({ markedDown }) => markedDown),
    nodesIn(runs, ({ markedDown }) => markedDown),
  ];
  const count = down.length;
  const failed = shortList(nodesIn(runs, ({ failedNodes }) => failedNodes));
  if (count === 0 && before.length > 0 && failed && runs.every(({ figures }) => !('noticed' in figures)))
    return t`${failed} is back before it is marked Down.`;
  if (count <= before.length || runs.some(({ markedDown }) => markedDown.length < count)) return '';
  const nodes = shortList(down);
  return plural(count, { one: `${nodes} would be marked Down.`, other: `${nodes} would be marked Down.` });
}

/** A shorter shift explains nothing that a user would notice. */
const LEAST_SHIFT = 0.5;

/** Names the wait that has changed the most, in the same direction as the harm. */
function otherWait({ isLess }: Shift, usual: readonly Run[], changed: readonly Run[]): string {
  const nodes = shortList(nodesIn(changed, ({ markedDown }) => markedDown));
  const waited =
    (...reasons: WaitReason[]) =>
    (run: Run): number =>
      reasons.reduce((sum, reason) => sum + (run.waited[reason] ?? 0), 0);
  const waits: [seconds: (run: Run) => number, words: (before: string, after: string) => string][] = [
    [
      ({ figures }) => figures.leaderless ?? 0,
      (before, after) => t`The swarm has no leader for ${after} instead of ${before}, and replaces no task meanwhile.`,
    ],
    [
      ({ figures, markedDown }) =>
        markedDown.length > 0 ? (figures.noticed ?? Number.NaN) - (figures.leaderless ?? 0) : Number.NaN,
      (before, after) => t`The leader gives up on ${nodes} after ${after} instead of ${before}.`,
    ],
    [
      waited('restart-delay'),
      (before, after) => t`New tasks wait ${after} for the restart delay, instead of ${before}.`,
    ],
    [waited('update-delay'), (before, after) => t`The update pauses for ${after} in all, instead of ${before}.`],
    [waited('stop-grace'), (before, after) => t`Old tasks take ${after} to stop, instead of ${before}.`],
    [waited('image-pull'), (before, after) => t`Pulling the image takes ${after} instead of ${before}.`],
    [
      waited('first-check', 'start-period'),
      (before, after) => t`New tasks wait ${after} for their health check, instead of ${before}.`,
    ],
  ];
  const [greatest] = waits
    .map(([seconds, words]) => {
      const [before, after] = [medianOf(usual, seconds), medianOf(changed, seconds)];
      return { shift: isLess ? before - after : after - before, text: words(roughly(before), roughly(after)) };
    })
    .filter(({ shift }) => shift >= LEAST_SHIFT)
    .sort((a, b) => b.shift - a.shift);
  return greatest?.text ?? '';
}

/** Explains why requests fail although the fault hits no task. It holds for every run in which some do. */
export function calledInVain(runs: readonly Run[]): string {
  const failing = runs.filter(({ figures }) => 'failedRequests' in figures && figures.failedRequests !== 0);
  const isInVain = ({ hit, figures, failedNodes, requestsLostAt }: Run): boolean =>
    hit.length === 0 &&
    figures.failedRequests !== null &&
    typeof figures.noticed === 'number' &&
    requestsLostAt.length > 0 &&
    requestsLostAt.every((host) => failedNodes.includes(host));
  if (failing.length === 0 || !failing.every(isInVain)) return '';
  const called = nodesIn(failing, ({ requestsLostAt }) => requestsLostAt);
  const [count, nodes] = [called.length, shortList(called)];
  return plural(count, {
    one: `The clients keep calling ${nodes} until it is marked Down, and those requests fail.`,
    other: `The clients keep calling ${nodes} until they are marked Down, and those requests fail.`,
  });
}
