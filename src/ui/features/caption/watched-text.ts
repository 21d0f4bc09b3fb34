/** Sums up what is wrong with a watched swarm now, or why its state is unknown. */
import { plural, t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import { reachabilityOf } from '../../../protocol/reachability.ts';
import type { NodeView, ServiceView, StaleView } from '../../../protocol/snapshot.ts';
import { spanText, timeText } from '../../narration/time-text.ts';
import type { ViewId } from '../../state/cluster-store.ts';
import { type Cluster, describeCluster, describeServiceProblem, tolerance } from './idle-caption.ts';
import { type CaptionText, listOf, say } from './wording.ts';

/** `nodes` are the last known ones. */
export function describeStale(
  { cause, reason, manager, lastGoodAt }: StaleView,
  nodes: readonly NodeView[],
): CaptionText {
  const unreachable = namesOf(nodes.filter(isUnreachable));
  switch (cause) {
    case 'lost-quorum':
      return say(
        t`The swarm has lost its quorum.`,
        unreachable
          ? t`Last reported unreachable: ${unreachable}.`
          : t`${manager} reports that too few managers are in contact.`,
        t`Containers on working nodes keep running, but nothing is changed or replaced until a majority of the managers is back.`,
      );
    case 'stalled':
      return say(
        t`The swarm does not respond.`,
        t`The daemon at ${manager} answers, but requests about the swarm hang.`,
        t`The managers may be electing a leader, or may have lost their quorum.`,
      );
    case 'unreachable':
      return say(
        t`No response from ${manager}.`,
        lastGoodAt === null ? '' : t`The swarm itself may still be running.`,
        reason,
      );
    case 'refused':
      return say(t`The swarm cannot be read from ${manager}.`, reason);
  }
}

/** Says how old the picture is. */
export function ageText({ lastGoodAt }: StaleView, now: Micros): string {
  if (lastGoodAt === null) return t`The swarm has not been read yet.`;
  const time = timeText(lastGoodAt, 0);
  const seconds = Math.max(0, Math.floor((now - lastGoodAt) / 1e6));
  const age = seconds < 60 ? `${seconds} s` : spanText(seconds * 1e6);
  return t`Last known state from ${time}, ${age} ago`;
}

const liveCount = ({ live, running }: ServiceView): number => live ?? running;

/** Returns the cluster with only the tasks on live nodes counted as running. */
const withLiveCounts = (cluster: Cluster): Cluster => ({
  ...cluster,
  services: cluster.services.map((service) => ({ ...service, running: liveCount(service) })),
});

/** Returns null if nothing is wrong. */
export function describeProblems(cluster: Cluster): CaptionText | null {
  const { nodes, services } = cluster;
  const short = services
    .filter((service) => service.completed === undefined && liveCount(service) < service.desired)
    .sort((a, b) => liveCount(a) / a.desired - liveCount(b) / b.desired);
  const paused = services.filter(({ updateStatus }) => updateStatus?.state.endsWith('paused'));
  const lost = nodes.filter((node) => node.state === 'down' || isUnreachable(node));
  const silent = nodes.filter((node) => node.state !== 'ready' && !lost.includes(node));
  const reach = reachabilityOf(cluster);
  const problems = [
    reach.total > 0 && reach.leader === null
      ? reach.hasQuorum
        ? t`The swarm has no leader.`
        : t`The swarm has no quorum.`
      : '',
    ...lostNodeTexts(lost),
    shortageText(short),
    pausedText(paused),
    silentText(silent),
  ].filter(Boolean);
  if (problems.length === 0) return null;
  const worst = short[0] ?? paused[0];
  const explained = worst && describeServiceProblem(withLiveCounts({ ...cluster, services: [worst] }));
  const name = worst?.name ?? '';
  const detail = explained?.rest ?? '';
  const isOneService = new Set([...short, ...paused]).size === 1;
  const text = say(
    problems.join(' '),
    overcountText(services),
    worst?.updateStatus?.state === 'updating' ? t`${name} is being updated, slot by slot.` : '',
    worst?.updateStatus?.state === 'rollback_started' ? t`${name} is being rolled back.` : '',
    isOneService || !detail ? detail : `${name}: ${detail}`,
    !worst && lost.length > 0 && services.length > 0 ? t`Every service has all its tasks.` : '',
    reach.hasQuorum && reach.group.length < reach.total ? tolerance(reach) : '',
  );
  const node = (lost[0] ?? silent[0])?.machine;
  return { ...text, why: explained?.why ?? (node ? `machine:${node}` : 'swarm:quorum') };
}

/** Describes a swarm in which `describeProblems` finds nothing. */
export function describeHealthy(cluster: Cluster, view: ViewId): CaptionText {
  const { nodes, services } = cluster;
  const text = describeCluster(withLiveCounts(cluster), view, false);
  const isServing = services.length > 0 && describeServiceProblem(withLiveCounts(cluster)) === null;
  if (view !== 'cluster' || !isServing || nodes.length === 0) return text;
  return say(t`All nodes are Ready, and every service has all its tasks.`, text.lead, text.rest);
}

const isUnreachable = ({ manager }: NodeView): boolean => manager?.reachability === 'unreachable';
const namesOf = (nodes: readonly NodeView[]): string => listOf(nodes.map(({ machine }) => machine));

function lostNodeTexts(lost: readonly NodeView[]): string[] {
  const down = lost.filter(({ state }) => state === 'down');
  const unreachable = lost.filter(({ state }) => state !== 'down');
  const [names, managers] = [namesOf(down), namesOf(unreachable)];
  return [
    down.length > 0 ? plural(down.length, { one: `${names} is Down.`, other: `${names} are Down.` }) : '',
    unreachable.length > 0
      ? plural(unreachable.length, {
          one: `The manager ${managers} is unreachable.`,
          other: `The managers ${managers} are unreachable.`,
        })
      : '',
  ];
}

function silentText(silent: readonly NodeView[]): string {
  if (silent.length === 0) return '';
  const names = namesOf(silent);
  return plural(silent.length, {
    one: `${names} has not reported to the leader yet.`,
    other: `${names} have not reported to the leader yet.`,
  });
}

function shortageText(short: readonly ServiceView[]): string {
  const [first] = short;
  if (!first) return '';
  if (short.length === 1) {
    const [service, running, desired] = [first.name, liveCount(first), first.desired];
    return t`${service} has ${running} of ${desired} tasks running.`;
  }
  const counts = listOf(short.map((service) => `${service.name}\u00a0${liveCount(service)}/${service.desired}`));
  return t`Tasks are missing: ${counts}.`;
}

function pausedText(paused: readonly ServiceView[]): string {
  if (paused.length === 0) return '';
  const names = listOf(paused.map(({ name }) => name));
  return plural(paused.length, {
    one: `The update of ${names} is paused.`,
    other: `The updates of ${names} are paused.`,
  });
}

/** Only where Docker's count hides a shortage. The list of services has every count. */
function overcountText(services: readonly ServiceView[]): string {
  const hidden = services.filter((service) => liveCount(service) < Math.min(service.running, service.desired));
  if (hidden.length === 0) return '';
  const counts = listOf(hidden.map(({ name, running, desired }) => `${name}\u00a0${running}/${desired}`));
  return t`Docker still lists ${counts}, because it counts tasks on lost nodes.`;
}
