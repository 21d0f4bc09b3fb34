/**
 * Describes what a command would change, by comparing snapshots from before and after it ran on a copy of the cluster.
 * Each verdict is a short text. It is `grave` if something is lost or fails, and otherwise `calm`.
 */

import { plural, t } from '@lingui/core/macro';
import { assess, countsOf } from '../../diagnosis/assessment/assess.ts';
import { dataHarmText } from '../../diagnosis/what-if/data-words.ts';
import { shortList } from '../../diagnosis/words/wording.ts';
import type { Outcome } from '../../protocol/outcome.ts';
import type { PreviewVerdict } from '../../protocol/preview.ts';
import type { NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import type { Count } from '../observer/condition.ts';
import type { Low } from '../observer/observer.ts';
import { standingsOf } from '../observer/standing.ts';

/** What the observer has seen on the copy. */
export interface Forecast {
  before: Snapshot;
  after: Snapshot;
  seconds: number;
  outcome: Outcome;
  countsBefore: readonly Count[];
  counts: readonly Count[];
  lows: ReadonlyMap<string, Low>;
}

const MOST_ERROR_LINES = 4;

const isNoHelpHint = (paragraph: string): boolean => !/^(Usage:|Run '|See ')/.test(paragraph);

/** The command would fail. The last paragraph of its errors is quoted, because warnings come before the cause. */
export function failureVerdict(errors: readonly string[], hasEffects: boolean): PreviewVerdict {
  const paragraph = errors.join('\n').trim().split('\n\n').findLast(isNoHelpHint) ?? '';
  const output = paragraph.split('\n').slice(-MOST_ERROR_LINES).join(' ');
  if (hasEffects && output) return grave(t`The command would end with an error: ${output}`);
  return grave(output ? t`The command would fail: ${output}` : t`The command would fail.`);
}

/** The verdicts leave out networks, images, settings and more, so this one does not say that nothing would change. */
export const harmlessVerdict = (seconds: number): PreviewVerdict =>
  calm(t`No node, service or volume would be lost within ${seconds} s.`);

export const unfinishedVerdict = (seconds: number): PreviewVerdict =>
  calm(t`The command would not have finished after ${seconds} s, and may still change something later.`);

/**
 * Lists the hosts that would lose power, and says that `tasks` task containers would stop. This is the fallback for
 * changes that the shown swarm's managers would not notice, because they do not run or another swarm is concerned.
 */
export function stopVerdicts({ before, after }: Forecast, tasks: number): PreviewVerdict[] {
  const off = new Set(after.machines.filter(({ power }) => !power).map(({ name }) => name));
  const texts = before.machines
    .filter(({ name, power }) => power && off.has(name))
    .map(({ name }) => t`${name} would be powered off.`);
  if (tasks > 0)
    texts.push(
      plural(tasks, { one: 'The container of # task would stop.', other: 'The containers of # tasks would stop.' }),
    );
  return texts.map(grave);
}

/** Returns the grave verdicts first. */
export function verdictsOf(forecast: Forecast): PreviewVerdict[] {
  const { before, after } = forecast;
  // Only a running manager knows the nodes and the services.
  const isKnown = before.quorum !== null && after.quorum !== null;
  // A snapshot shows only one swarm. If the two share no node, they show different swarms and cannot be compared.
  const isOtherSwarm = isKnown && !after.nodes.some(({ id }) => before.nodes.some((was) => was.id === id));
  return [
    ...dataVerdicts(forecast),
    ...(isOtherSwarm ? [] : quorumVerdicts(before, after)),
    ...(isKnown && !isOtherSwarm
      ? [...nodeVerdicts(before, after), ...raftMemberVerdicts(before, after), ...serviceVerdicts(forecast)]
      : []),
    ...hostVerdicts(before, after),
    ...containerVerdicts(before, after),
    ...volumeVerdicts(before, after),
  ].sort((a, b) => Number(b.grave) - Number(a.grave));
}

const calm = (text: string): PreviewVerdict => ({ text, grave: false });
const grave = (text: string): PreviewVerdict => ({ text, grave: true });

/** The command is not to blame for replicas that had separate data before. */
function dataVerdicts({ before, outcome }: Forecast): PreviewVerdict[] {
  const wasSplit = (service: string): boolean =>
    before.services.some(({ name, unreplicatedData }) => name === service && unreplicatedData);
  const harms = outcome.data.filter(({ is, service }) => is !== 'split' || !wasSplit(service));
  return [...new Set(harms.map(dataHarmText))].map(grave);
}

function quorumVerdicts(earlier: Snapshot, later: Snapshot): PreviewVerdict[] {
  const [before, after] = [assess(earlier).quorum, assess(later).quorum];
  if (before.total === 0) return [];
  const { total, leader } = after;
  if (total === 0) return [grave(t`The swarm would no longer exist, and its services would be lost.`)];
  if (earlier.quorum && !later.quorum)
    return [grave(t`No manager would be running. The swarm would accept no changes, and replace no task.`)];
  if (!before.hasQuorum) return after.hasQuorum ? [calm(t`The swarm would have a quorum again.`)] : [];
  const reachable = after.group.length;
  if (!after.hasQuorum)
    return [
      grave(
        t`Quorum would be lost, with ${reachable} of ${total} managers reachable. The swarm would accept no changes, and replace no task.`,
      ),
    ];
  const verdicts: PreviewVerdict[] = [];
  if (!leader) verdicts.push(grave(t`The managers would still be electing a leader.`));
  else if (before.leader && leader !== before.leader) verdicts.push(calm(t`${leader} would become the leader.`));
  const spare = reachable - after.needed;
  if (spare < before.group.length - before.needed)
    verdicts.push(
      spare === 0
        ? grave(t`The swarm could not tolerate another manager failure (${reachable} of ${total} reachable).`)
        : calm(
            plural(spare, {
              one: 'The swarm could tolerate # more manager failure.',
              other: 'The swarm could tolerate # more manager failures.',
            }),
          ),
    );
  return verdicts;
}

function nodeVerdicts(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const nodesAfter = new Map(after.nodes.map((node) => [node.id, node]));
  return before.nodes.flatMap((was): PreviewVerdict[] => {
    const is = nodesAfter.get(was.id);
    const name = was.machine;
    if (!is) return [calm(t`${name} would be removed from the swarm.`)];
    const lines: PreviewVerdict[] = [];
    if (was.state !== 'down' && is.state === 'down') lines.push(grave(t`${name} would be marked Down.`));
    if (was.availability !== is.availability) lines.push(calm(availabilityText(name, is)));
    if (was.role !== is.role)
      lines.push(calm(is.role === 'manager' ? t`${name} would become a manager.` : t`${name} would become a worker.`));
    return lines;
  });
}

/** A forced new cluster drops managers from Raft without demoting them. */
function raftMemberVerdicts(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const members = (snapshot: Snapshot): string[] => snapshot.quorum?.members.map(({ machine }) => machine) ?? [];
  const dropped = members(before).filter(
    (name) =>
      !members(after).includes(name) && after.nodes.some(({ machine, role }) => machine === name && role === 'manager'),
  );
  const names = shortList(dropped);
  return names ? [grave(t`${names} would be dropped from the Raft group.`)] : [];
}

function hostVerdicts(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const afterByKey = new Map(after.machines.map((machine) => [machine.name, machine]));
  return before.machines.flatMap(({ name, swarm }) => {
    const is = afterByKey.get(name);
    if (!is) return grave(t`The host ${name} would be deleted, with its disk.`);
    const leaves = swarm !== 'inactive' && is.swarm === 'inactive' && is.daemon === 'running';
    return leaves ? calm(t`${name} would leave its swarm.`) : [];
  });
}

function availabilityText(name: string, { availability, state }: NodeView): string {
  if (availability === 'active')
    return state === 'ready' ? t`${name} would accept tasks again.` : t`${name} would accept tasks once it is Ready.`;
  return availability === 'drain' ? t`${name} would be drained.` : t`${name} would accept no new tasks.`;
}

const countOf = ({ id }: ServiceView, counts: readonly Count[]): Count => counts.find((one) => one.id === id)!;

function serviceVerdicts(forecast: Forecast): PreviewVerdict[] {
  const { before, after, seconds, outcome, countsBefore, counts } = forecast;
  const verdicts = before.services.flatMap((was): PreviewVerdict[] => {
    const is = after.services.find(({ id }) => id === was.id);
    const { name } = was;
    const running = countOf(was, countsBefore).running - (was.completed ?? 0);
    if (!is)
      return [
        grave(
          plural(running, {
            0: `The service ${name} would be removed.`,
            one: `The service ${name} would be removed, with its # task.`,
            other: `The service ${name} would be removed, with its # tasks.`,
          }),
        ),
      ];
    if (is.mode.endsWith('job')) return [];
    const hasFailed = outcome.decisions.some((one) => one.outcome === 'rolled-back' && one.subject.id === is.id);
    return [...updateVerdicts(was, is, seconds, hasFailed), ...replicaVerdicts(was, is, forecast)];
  });
  const known = new Set(before.services.map(({ id }) => id));
  for (const service of after.services.filter(({ id }) => !known.has(id))) {
    const [{ name, desired, completed }, { running }] = [service, countOf(service, counts)];
    verdicts.push(
      calm(
        completed === undefined
          ? t`The new service ${name} would have ${running}/${desired} replicas after ${seconds} s.`
          : t`The new job ${name} would have completed ${completed} of ${desired} tasks after ${seconds} s.`,
      ),
    );
  }
  return verdicts;
}

function replicaVerdicts(was: ServiceView, is: ServiceView, forecast: Forecast): PreviewVerdict[] {
  const { after, seconds } = forecast;
  const { name, desired, image } = is;
  const { running, isShort } = countOf(is, forecast.counts);
  const ranBefore = countOf(was, forecast.countsBefore).running;
  const verdicts: PreviewVerdict[] = [];
  // A pause has a verdict of its own.
  if (isShort && running + countsOf(after, is).paused < Math.min(ranBefore, desired)) {
    const error = after.tasks.find((task) => task.serviceId === is.id && task.state === 'pending')?.err;
    const shortfall = t`${name} would have only ${running}/${desired} replicas after ${seconds} s.`;
    verdicts.push(grave(error ? `${shortfall} ${t`Error: ${error}`}` : shortfall));
  } else if (was.desired !== desired) verdicts.push(calm(t`${name} would have ${running}/${desired} replicas.`));
  if (isShort || desired === 0) return verdicts;
  // Reports a new image only once all replicas run it.
  const live = standingsOf(after).get(is.id)?.live ?? [];
  if (was.image !== image && live.length > 0 && live.every(({ task }) => task.image === image))
    verdicts.push(calm(t`${name} would run ${image}.`));
  // Reports a dip from which the service has recovered.
  const { fewest, outage } = forecast.lows.get(is.id)!;
  const downtime = Math.max(1, Math.round((outage ?? 0) / 1e6));
  if (outage !== null && ranBefore > 0) verdicts.push(grave(t`${name} would be unavailable for about ${downtime} s.`));
  else if (fewest < Math.min(ranBefore, desired))
    verdicts.push(calm(t`${name} would temporarily drop to ${fewest}/${desired} replicas.`));
  return verdicts;
}

function updateVerdicts(
  { updateStatus: earlier }: ServiceView,
  { name, updateStatus }: ServiceView,
  seconds: number,
  hasFailed: boolean,
): PreviewVerdict[] {
  if (JSON.stringify(earlier) === JSON.stringify(updateStatus)) return [];
  const failed = hasFailed ? [grave(t`The update of ${name} would fail and be rolled back.`)] : [];
  switch (updateStatus?.state) {
    case 'updating':
      return [calm(t`The update of ${name} would still be under way after ${seconds} s.`)];
    case 'paused':
      return [grave(t`The update of ${name} would fail and pause.`)];
    case 'rollback_paused':
      return [grave(t`The rollback of ${name} would fail and pause.`)];
    case 'rollback_started':
      return [...failed, calm(t`The rollback of ${name} would still be under way after ${seconds} s.`)];
    case 'rollback_completed':
      return hasFailed ? failed : [calm(t`${name} would be rolled back to its previous spec.`)];
    default:
      return [];
  }
}

/** The containers of tasks are counted with their service, unless they are only paused. */
function containerVerdicts(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const afterByKey = new Map(
    after.machines.flatMap(({ containers, power }) => containers.map((one) => [one.id, { ...one, power }] as const)),
  );
  return before.machines.flatMap(({ name: machine, containers }) =>
    containers.flatMap((was): PreviewVerdict[] => {
      const is = afterByKey.get(was.id);
      const name = was.name.replace(/^\//, '');
      if (was.state === 'running' && is?.state === 'paused')
        return [calm(t`The container ${name} on ${machine} would be paused.`)];
      if (was.taskId !== null) return [];
      if (!is) return [grave(t`The container ${name} on ${machine} would be removed.`)];
      const stops = was.state === 'running' && (is.state !== 'running' || !is.power);
      return stops ? [calm(t`The container ${name} on ${machine} would stop.`)] : [];
    }),
  );
}

function volumeVerdicts(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const afterByKey = new Map(
    after.machines.map(({ name, volumes }) => [name, new Set(volumes?.map((one) => one.name))]),
  );
  return before.machines.flatMap(({ name: machine, volumes = [] }) =>
    volumes
      .filter(({ name }) => !afterByKey.get(machine)?.has(name))
      .map(({ name, empty, mounts }) => ({ volume: shortenId(name), empty: empty || mounts !== undefined }))
      .map(({ volume, empty }) =>
        empty
          ? calm(t`The volume ${volume} on ${machine} would be removed.`)
          : grave(t`The volume ${volume} on ${machine} would be removed, with its data.`),
      ),
  );
}

const shortenId = (name: string): string => (/^[0-9a-f]{64}$/.test(name) ? name.slice(0, 12) : name);
