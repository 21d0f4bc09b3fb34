/** Describes what a command would change: quorum and leadership, nodes, services, containers and volumes. */
import { plural, t } from '@lingui/core/macro';
import type { PreviewVerdict } from '../../protocol/preview.ts';
import { reachabilityOf } from '../../protocol/reachability.ts';
import type { NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { type Low, runningByService, type Trial } from './trial.ts';

const MOST_ERROR_LINES = 4;

const isNoHelpHint = (paragraph: string): boolean => !/^(Usage:|Run '|See ')/.test(paragraph);

/** The command would fail. The last paragraph of its errors is quoted, because warnings come before the cause. */
export function failureVerdict(errors: readonly string[]): PreviewVerdict {
  const paragraph = errors.join('\n').trim().split('\n\n').findLast(isNoHelpHint) ?? '';
  const output = paragraph.split('\n').slice(-MOST_ERROR_LINES).join(' ');
  return grave(output ? t`The command would fail: ${output}` : t`The command would fail.`);
}

/** The verdicts leave out networks, images, settings and more, so this one does not say that nothing would change. */
export const harmlessVerdict = (seconds: number): PreviewVerdict =>
  calm(t`No node, service or volume would be lost within ${seconds} s.`);

/** Returns the grave verdicts first. */
export function verdictsOf(trial: Trial): PreviewVerdict[] {
  const { before, after } = trial;
  // Only a running manager knows the nodes and the services.
  const isKnown = before.quorum !== null && after.quorum !== null;
  return [
    ...ofQuorum(before, after),
    ...(isKnown ? [...ofNodes(before, after), ...ofServices(trial)] : []),
    ...ofContainers(before, after),
    ...ofVolumes(before, after),
  ].sort((a, b) => Number(b.grave) - Number(a.grave));
}

const calm = (text: string): PreviewVerdict => ({ text, grave: false });
const grave = (text: string): PreviewVerdict => ({ text, grave: true });

function ofQuorum(earlier: Snapshot, later: Snapshot): PreviewVerdict[] {
  const [before, after] = [reachabilityOf(earlier), reachabilityOf(later)];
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

function ofNodes(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const then = new Map(after.nodes.map((node) => [node.id, node]));
  return before.nodes.flatMap((was): PreviewVerdict[] => {
    const is = then.get(was.id);
    const name = was.machine;
    if (!is) return [calm(t`${name} would be removed from the swarm.`)];
    const said: PreviewVerdict[] = [];
    if (was.state !== 'down' && is.state === 'down') said.push(grave(t`${name} would be marked Down.`));
    if (was.availability !== is.availability) said.push(calm(availabilityText(name, is.availability)));
    if (was.role !== is.role)
      said.push(calm(is.role === 'manager' ? t`${name} would become a manager.` : t`${name} would become a worker.`));
    return said;
  });
}

function availabilityText(name: string, availability: NodeView['availability']): string {
  if (availability === 'active') return t`${name} would accept tasks again.`;
  return availability === 'drain' ? t`${name} would be drained.` : t`${name} would accept no new tasks.`;
}

/** Returns the services with the count of tasks that really run. */
function servicesOf(snapshot: Snapshot): ServiceView[] {
  const counts = runningByService(snapshot);
  return snapshot.services.map((service) => ({ ...service, running: counts.get(service.id) ?? 0 }));
}

function ofServices({ before, after, seconds, lows }: Trial): PreviewVerdict[] {
  const then = new Map(servicesOf(after).map((service) => [service.id, service]));
  const verdicts = servicesOf(before).flatMap((was): PreviewVerdict[] => {
    const is = then.get(was.id);
    const { name, running } = was;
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
    return ofService(was, is, after, seconds, lows.get(was.id));
  });
  const known = new Set(before.services.map(({ id }) => id));
  for (const { id, name, running, desired } of then.values())
    if (!known.has(id))
      verdicts.push(calm(t`The new service ${name} would have ${running}/${desired} replicas after ${seconds} s.`));
  return verdicts;
}

function ofService(
  was: ServiceView,
  is: ServiceView,
  after: Snapshot,
  seconds: number,
  least: Low | undefined,
): PreviewVerdict[] {
  const { name, running, desired } = is;
  if (is.mode.endsWith('job')) return [];
  const verdicts: PreviewVerdict[] = [];
  if (is.running < is.desired && is.running < was.running) {
    const why = after.tasks.find((task) => task.serviceId === is.id && task.state === 'pending')?.err;
    const shortfall = t`${name} would have only ${running}/${desired} replicas after ${seconds} s.`;
    verdicts.push(grave(why ? `${shortfall} ${t`Error: ${{ error: why }}`}` : shortfall));
  } else if (was.desired !== is.desired) verdicts.push(calm(t`${name} would have ${running}/${desired} replicas.`));
  const { image } = is;
  const runsIt = after.tasks.some(
    (task) => task.serviceId === is.id && task.image === image && task.state === 'running',
  );
  if (was.image !== image && runsIt && is.running >= is.desired) verdicts.push(calm(t`${name} would run ${image}.`));
  if (!least || is.running < is.desired || is.desired === 0) return verdicts;
  const [fewest, downtime] = [least.running, Math.max(1, Math.round(least.noneFor))];
  if (least.running === 0 && was.running > 0)
    verdicts.push(grave(t`${name} would be unavailable for about ${downtime} s.`));
  else if (least.running < Math.min(was.running, is.desired))
    verdicts.push(calm(t`${name} would temporarily drop to ${fewest}/${desired} replicas.`));
  return verdicts;
}

/** The containers of tasks are counted with their service, unless they are only paused. */
function ofContainers(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const then = new Map(
    after.machines.flatMap(({ containers, power }) => containers.map((one) => [one.id, { ...one, power }] as const)),
  );
  return before.machines.flatMap(({ name: machine, containers }) =>
    containers.flatMap((was): PreviewVerdict[] => {
      const is = then.get(was.id);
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

function ofVolumes(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const then = new Map(after.machines.map(({ name, volumes }) => [name, new Set(volumes?.map((one) => one.name))]));
  return before.machines.flatMap(({ name: machine, volumes = [] }) =>
    volumes
      .filter(({ name }) => !then.get(machine)?.has(name))
      .map(({ name, empty, mounts }) => ({ volume: short(name), empty: empty || mounts !== undefined }))
      .map(({ volume, empty }) =>
        empty
          ? calm(t`The volume ${volume} on ${machine} would be removed.`)
          : grave(t`The volume ${volume} on ${machine} would be removed, with its data.`),
      ),
  );
}

const short = (name: string): string => (/^[0-9a-f]{64}$/.test(name) ? name.slice(0, 12) : name);
