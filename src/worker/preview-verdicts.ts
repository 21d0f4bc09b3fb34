/** What would be different after a command, in sentences: who leads and whether anything can be decided, nodes, services, what is lost for good. */
import { t } from '@lingui/core/macro';
import type { PreviewVerdict } from '../protocol/preview.ts';
import type { QuorumView, ServiceView, Snapshot } from '../protocol/snapshot.ts';

interface Trial {
  /** For how long it was tried. */
  seconds: number;
  least: ReadonlyMap<string, { running: number; noneFor: number }>;
}

/** The command itself would be refused: its first line says why. */
export function failureVerdict(screen: readonly string[]): PreviewVerdict {
  const [why = t`it ends with an error`] = screen.map((line) => line.trim()).filter((line) => line !== '');
  return { text: t`It would fail: ${why}`, grave: true };
}

/** Gravest first; one sentence if nothing would change. */
export function verdictsOf(before: Snapshot, after: Snapshot, trial: Trial): PreviewVerdict[] {
  const verdicts = [
    ...ofQuorum(before.quorum, after.quorum),
    ...ofNodes(before, after),
    ...ofServices(before, after, trial),
    ...ofContainers(before, after),
    ...ofVolumes(before, after),
  ];
  if (verdicts.length === 0) return [{ text: t`Nothing would change in ${trial.seconds} s.`, grave: false }];
  return verdicts.sort((a, b) => Number(b.grave) - Number(a.grave));
}

const calm = (text: string): PreviewVerdict => ({ text, grave: false });
const grave = (text: string): PreviewVerdict => ({ text, grave: true });

function ofQuorum(before: QuorumView | null, after: QuorumView | null): PreviewVerdict[] {
  if (!before) return [];
  if (!after) return [grave(t`The swarm would be gone.`)];
  const reachable = after.members.filter((member) => member.reachable).length;
  const managers = t`${reachable} of ${after.members.length} managers`;
  if (reachable < after.needed)
    return [grave(t`Quorum would be lost: ${managers}. Nothing could be changed; containers would run on.`)];
  const verdicts: PreviewVerdict[] = [];
  if (!after.leader) verdicts.push(grave(t`There would be no leader yet: ${managers} vote.`));
  else if (before.leader && after.leader !== before.leader) verdicts.push(calm(t`${after.leader} would lead.`));
  const spare = reachable - after.needed;
  if (spare < before.members.filter((member) => member.reachable).length - before.needed)
    verdicts.push(
      spare === 0
        ? grave(t`${managers} would be left: none more may fail.`)
        : calm(t`${managers} would be left: ${spare} more may fail.`),
    );
  return verdicts;
}

function ofNodes(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const then = new Map(after.nodes.map((node) => [node.id, node]));
  return before.nodes.flatMap((was): PreviewVerdict[] => {
    const is = then.get(was.id);
    const name = was.machine;
    if (!is) return [calm(t`${name} would be off the list of nodes.`)];
    const said: PreviewVerdict[] = [];
    if (was.state !== 'down' && is.state === 'down') said.push(grave(t`${name} would be Down.`));
    if (was.availability !== is.availability) said.push(calm(t`${name} would be ${availabilities[is.availability]}.`));
    if (was.role !== is.role) said.push(calm(t`${name} would be a ${is.role}.`));
    return said;
  });
}

const availabilities = { active: 'Active', pause: t`Paused`, drain: t`Drained` } as const;

function ofServices(before: Snapshot, after: Snapshot, { seconds, least }: Trial): PreviewVerdict[] {
  const then = new Map(after.services.map((service) => [service.id, service]));
  const verdicts = before.services.flatMap((was): PreviewVerdict[] => {
    const is = then.get(was.id);
    if (!is) return [grave(t`${was.name} would be gone, with its ${count(was.running, t`task`)}.`)];
    return ofService(was, is, after, seconds, least.get(was.id));
  });
  const known = new Set(before.services.map(({ id }) => id));
  for (const { id, name, running, desired } of after.services)
    if (!known.has(id))
      verdicts.push(calm(t`${name} would be new: ${running} of ${desired} would run after ${seconds} s.`));
  return verdicts;
}

function ofService(
  was: ServiceView,
  is: ServiceView,
  after: Snapshot,
  seconds: number,
  least: { running: number; noneFor: number } | undefined,
): PreviewVerdict[] {
  const { name } = is;
  if (is.mode.endsWith('job')) return [];
  const verdicts: PreviewVerdict[] = [];
  if (is.running < is.desired && is.running < was.running) {
    const why = after.tasks.find((task) => task.serviceId === is.id && task.state === 'pending')?.err;
    const reason = why ? ` (${why})` : '';
    verdicts.push(grave(t`${name}: ${is.running} of ${is.desired} would run after ${seconds} s${reason}.`));
  } else if (was.desired !== is.desired) verdicts.push(calm(t`${name}: ${is.running} of ${is.desired} would run.`));
  if (was.image !== is.image) verdicts.push(calm(t`${name} would run ${is.image}.`));
  if (!least || is.running < is.desired || is.desired === 0) return verdicts;
  if (least.running === 0 && was.running > 0)
    verdicts.push(grave(t`${name} would be away for about ${Math.max(1, Math.round(least.noneFor))} s.`));
  else if (least.running < Math.min(was.running, is.desired))
    verdicts.push(calm(t`${name} would never run fewer than ${least.running} of ${is.desired}.`));
  return verdicts;
}

/** Containers of nobody's tasks. */
function ofContainers(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const then = new Map(
    after.machines.flatMap(({ containers, power }) => containers.map((one) => [one.id, { ...one, power }] as const)),
  );
  return before.machines.flatMap(({ name: machine, containers }) =>
    containers.flatMap((was): PreviewVerdict[] => {
      if (was.taskId !== null) return [];
      const is = then.get(was.id);
      const name = was.name.replace(/^\//, '');
      if (!is) return [grave(t`Container ${name} on ${machine} would be gone.`)];
      const stops = was.state === 'running' && (is.state !== 'running' || !is.power);
      return stops ? [calm(t`Container ${name} on ${machine} would stop.`)] : [];
    }),
  );
}

function ofVolumes(before: Snapshot, after: Snapshot): PreviewVerdict[] {
  const then = new Map(after.machines.map(({ name, volumes }) => [name, new Set(volumes?.map((one) => one.name))]));
  return before.machines.flatMap(({ name: machine, volumes = [] }) =>
    volumes
      .filter(({ name }) => !then.get(machine)?.has(name))
      .map(({ name, empty }) =>
        empty
          ? calm(t`Volume ${short(name)} on ${machine} would be gone.`)
          : grave(t`Volume ${short(name)} on ${machine} would be gone, and what is in it.`),
      ),
  );
}

const short = (name: string): string => (/^[0-9a-f]{64}$/.test(name) ? name.slice(0, 12) : name);

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;
