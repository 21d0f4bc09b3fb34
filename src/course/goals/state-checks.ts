/** Evaluates the checks that need only one snapshot. A verdict's `saw` describes the actual state to the learner. */

import { plural, t } from '@lingui/core/macro';
import { assess, assessTasks, countsOf } from '../../diagnosis/assessment/assess.ts';
import { shortList } from '../../diagnosis/words/wording.ts';
import { withoutDigest } from '../../docker/image-reference.ts';
import type { ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { TaskLoad } from '../../protocol/task-load.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import { type LogCheck, matchesCount, type RoleCheck, type StateCheck } from '../format/check.ts';
import { logVerdict } from './raft-checks.ts';
import { roleVerdict } from './role-checks.ts';

type CheckWith<Field extends string> = Extract<StateCheck, Record<Field, unknown>>;

/**
 * The result for one field of a check, such as `running` in `{ service: 'web', running: 3 }`: whether it holds, and a
 * description. False if the check lacks the field.
 */
type FieldResult = false | readonly [holds: boolean, saw: () => string];

/** These checks read the managers' store. */
const STORE_CHECKS = ['service', 'tasks', 'queued', 'spread', 'node', 'nodes', 'managers'];

/** Returns false while there is a swarm, but no manager can show its store. */
export const isStoreVisible = ({ nodes, machines }: Snapshot): boolean =>
  nodes.length > 0 || machines.every(({ swarm }) => swarm === 'inactive');

export function stateVerdict(check: StateCheck, snapshot: Snapshot): Verdict {
  if ('log' in check) return logVerdict(check, snapshot);
  if ('raft' in check) return roleVerdict(check, snapshot);
  const results = fieldResultsOf(check, snapshot).filter((result) => result !== false);
  // If all hold, the last is the most specific, which is what a `not` around the check objects to.
  const [holds, saw] = results.find(([isMet]) => !isMet) ?? results.at(-1)!;
  const isUnlisted = !snapshot.quorum && ['node', 'nodes', 'managers'].some((field) => field in check);
  const isUnknown = STORE_CHECKS.some((field) => field in check) && !isStoreVisible(snapshot);
  return { holds, saw: isUnlisted ? t`No manager is running.` : saw(), ...(isUnknown && { isUnknown }) };
}

/** The leader of a goal. One that has lost its majority counts until it steps down. */
export function actingLeader(snapshot: Snapshot): string | null {
  const { leader, staleLeader } = assess(snapshot).quorum;
  return leader ?? staleLeader;
}

function leaderText(leader: string | null, snapshot: Snapshot): string {
  if (!leader) return t`There is no leader.`;
  return assess(snapshot).quorum.staleLeader === leader
    ? t`${leader} still acts as leader, but cannot commit anything.`
    : t`${leader} is the leader.`;
}

function fieldResultsOf(check: Exclude<StateCheck, LogCheck | RoleCheck>, snapshot: Snapshot): FieldResult[] {
  if ('service' in check) return serviceResults(check, snapshot);
  if ('tasks' in check)
    return [[matchesCount(check.count, tasksOf(check, snapshot).length), () => tasksText(check, snapshot)]];
  if ('queued' in check) return [queueResult(check, snapshot)];
  if ('spread' in check) {
    const machines = new Set(runningTasks(check.spread, snapshot).map(({ machine }) => machine));
    return [[matchesCount(check.machines, machines.size), () => placementText(check.spread, snapshot)]];
  }
  if ('node' in check) return nodeResults(check, snapshot);
  if ('nodes' in check) return [nodeCountResult(check, snapshot)];
  if ('machine' in check) return machineResults(check, snapshot);
  if ('leader' in check) {
    const leader = actingLeader(snapshot);
    const holds = check.leader === 'somebody' ? leader !== null : check.leader === (leader ?? 'nobody');
    return [[holds, () => leaderText(leader, snapshot)]];
  }
  if ('managers' in check) {
    const count = assess(snapshot).quorum.members.length;
    const saw = (): string => plural(count, { one: 'The swarm has # manager.', other: 'The swarm has # managers.' });
    return [[matchesCount(check.managers, count), saw]];
  }
  return 'volume' in check ? volumeResults(check, snapshot) : [overlayResult(check, snapshot)];
}

const matchesIfGiven = (wanted: string | undefined, is: string): boolean => wanted === undefined || wanted === is;
const shouldRun = ({ desiredState }: TaskView): boolean => desiredState === 'running' || desiredState === 'ready';
const capitalized = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Returns the tasks that really run, and that the managers know of and want. */
const runningTasks = (service: string, snapshot: Snapshot): TaskView[] =>
  [...assessTasks(snapshot).values()].flatMap(({ task, isConfirmed, actual, runsOn }) =>
    task?.serviceName === service && (actual === 'unknown' ? runsOn !== null : isConfirmed) ? task : [],
  );

/** Matches an image: `nginx` stands for all its tags, and `nginx:1.26` also for `1.26.2` and `1.26-alpine`. */
function matchesImage(wanted: string, image: string): boolean {
  if (!image.startsWith(wanted)) return false;
  const hasTag = /:[^/]+$/.test(wanted);
  const boundary = hasTag ? /^($|[-.@])/ : /^($|[:@/])/;
  return /(^|[:/])$/.test(wanted) || boundary.test(image.slice(wanted.length));
}

/** Explains why a service is not listed. Without a manager, a snapshot has no services, although they exist. */
export function missingServiceText(name: string, { quorum }: Snapshot): string {
  return quorum ? t`There is no service named ${name}.` : t`No manager is running.`;
}

function serviceResults(check: CheckWith<'service'>, snapshot: Snapshot): FieldResult[] {
  const name = check.service;
  const service = snapshot.services.find((one) => one.name === name);
  if (!service) return [[check.desired === 0 && check.running === undefined, () => missingServiceText(name, snapshot)]];
  const { desired, mode, stack, completed = 0 } = service;
  const running = countsOf(snapshot, service).believed;
  const image = withoutDigest(service.image);
  const wanted = check.image;
  const update = service.updateStatus?.state;
  const hasImage = wanted !== undefined && matchesImage(wanted, service.image);
  const replicas = (): string => t`The managers count ${running} of ${desired} tasks of ${name} as running.`;
  return [
    [true, () => t`The service ${name} exists.`],
    check.stack !== undefined && [
      check.stack === stack,
      () => (stack ? t`${name} belongs to the stack ${stack}.` : t`${name} was not deployed as part of a stack.`),
    ],
    wanted !== undefined && [
      hasImage,
      () => (hasImage ? t`The image of ${name} is ${image}.` : t`The image of ${name} is ${image}, not ${wanted}.`),
    ],
    check.mode !== undefined && [check.mode === mode, () => t`The mode of ${name} is ${mode}.`],
    portResult(check, service),
    networkResult(check, service, snapshot),
    mountResult(check, service),
    check.desired !== undefined && [matchesCount(check.desired, desired), replicas],
    check.running !== undefined && [matchesCount(check.running, running), replicas],
    check.completed !== undefined && [
      matchesCount(check.completed, completed),
      () => t`${name} has completed ${completed} of ${desired} tasks.`,
    ],
    check.update !== undefined && [
      check.update === update,
      () => (update ? t`The update status of ${name} is “${update}”.` : t`${name} has no update status.`),
    ],
  ];
}

function portResult({ port }: CheckWith<'service'>, { name, ports }: ServiceView): FieldResult {
  if (port === undefined) return false;
  const saw = (): string => {
    const list = shortList(ports.map(({ published, target }) => `${published}:${target}`));
    return ports.length > 0 ? t`${name} publishes ${list}.` : t`${name} publishes no port.`;
  };
  // A port that the node chooses is published too, although the service does not know its number.
  return [ports.some(({ published }) => matchesCount(port, published || Number.MAX_SAFE_INTEGER)), saw];
}

function networkResult(
  { network }: CheckWith<'service'>,
  service: ServiceView,
  { networks = [] }: Snapshot,
): FieldResult {
  if (network === undefined) return false;
  const names = networks.filter(({ id }) => service.networks?.some((one) => one.id === id)).map(({ name }) => name);
  const saw = (): string => {
    const [name, list] = [service.name, shortList(names)];
    return names.length > 0 ? t`${name} is attached to ${list}.` : t`${name} is attached to no network of its own.`;
  };
  return [names.includes(network), saw];
}

function mountResult({ mount, target }: CheckWith<'service'>, { name, mounts = [] }: ServiceView): FieldResult {
  if (mount === undefined && target === undefined) return false;
  const saw = (): string => {
    const list = shortList(mounts.map((one) => (one.source ? `${one.source}:${one.target}` : one.target)));
    return mounts.length > 0 ? t`${name} mounts ${list}.` : t`${name} mounts nothing.`;
  };
  const withoutEndSlash = (path: string): string => path.replace(/(.)\/+$/, '$1');
  return [
    mounts.some((one) => matchesIfGiven(mount, one.source) && matchesIfGiven(target, withoutEndSlash(one.target))),
    saw,
  ];
}

function tasksOf(check: CheckWith<'tasks'>, { tasks }: Snapshot): TaskView[] {
  return tasks.filter(
    (task) =>
      task.serviceName === check.tasks &&
      (check.on === undefined || task.machine === check.on) &&
      matchesIfGiven(check.state, task.state) &&
      (check.desired === undefined
        ? shouldRun(task) || check.err !== undefined
        : task.desiredState === check.desired) &&
      (check.err === undefined || task.err.includes(check.err)) &&
      (check.image === undefined || task.image.includes(check.image)),
  );
}

function tasksText(check: CheckWith<'tasks'>, snapshot: Snapshot): string {
  const name = check.tasks;
  if (check.err !== undefined || (check.desired ?? 'running') !== 'running') return '';
  const images = new Set(runningTasks(name, snapshot).map(({ image }) => withoutDigest(image)));
  const list = shortList([...images].sort());
  const [count, wanted] = [tasksOf(check, snapshot).length, check.count];
  // If all tasks have the image, only their number can be wrong.
  const hasAll = check.image !== undefined && count > 0 && count === runningTasks(name, snapshot).length;
  if (hasAll && images.size === 1 && typeof wanted === 'number' && wanted > 0 && wanted !== count)
    return plural(count, {
      one: `# task of ${name} runs ${list}, and the goal is ${wanted}.`,
      other: `# tasks of ${name} run ${list}, and the goal is ${wanted}.`,
    });
  return check.image !== undefined && images.size > 0
    ? t`The tasks of ${name} run ${list}.`
    : placementText(name, snapshot);
}

/** Says where the tasks of a service run. */
function placementText(name: string, snapshot: Snapshot): string {
  if (!snapshot.services.some((service) => service.name === name)) return missingServiceText(name, snapshot);
  const machines = runningTasks(name, snapshot).flatMap(({ machine }) => machine ?? []);
  if (machines.length === 0) return t`No task of ${name} is running.`;
  const list = shortList(
    [...new Set(machines)].sort().map((machine) => `${machine} (${machines.filter((one) => one === machine).length})`),
  );
  return t`The tasks of ${name} run on ${list}.`;
}

function nodeResults(check: CheckWith<'node'>, { nodes }: Snapshot): FieldResult[] {
  const name = check.node;
  // A host that has left and joined again has two nodes. Either may match, and one that is not down is described.
  const candidates = nodes
    .filter(({ machine }) => machine === name)
    .sort((a, b) => Number(a.state === 'down') - Number(b.state === 'down'))
    .map(({ role, state, availability, labels, manager }): FieldResult[] => {
      const [key = '', wanted] = check.label ?? [];
      const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
      const [status, setting] = [capitalized(state), capitalized(availability)];
      const reachability = capitalized(manager?.reachability ?? '');
      const roleText = (): string => (role === 'manager' ? t`${name} is a manager.` : t`${name} is a worker.`);
      return [
        [true, () => t`${name} is listed as a node of the swarm.`],
        check.role !== undefined && [check.role === role, roleText],
        check.state !== undefined && [check.state === state, () => t`The status of ${name} is ${status}.`],
        check.availability !== undefined && [
          check.availability === availability,
          () => t`The availability of ${name} is ${setting}.`,
        ],
        check.label !== undefined && [
          value === wanted,
          () => (value === undefined ? t`${name} has no label ${key}.` : t`${name} has the label ${key}=${value}.`),
        ],
        check.reachability !== undefined && [
          check.reachability === manager?.reachability,
          () => (manager ? t`The manager status of ${name} is ${reachability}.` : roleText()),
        ],
      ];
    });
  const match = candidates.find((results) => results.every((result) => result === false || result[0]));
  return match ?? candidates[0] ?? [[false, () => t`${name} is not listed as a node of the swarm.`]];
}

function nodeTotalText(role: string | undefined, all: number): string {
  if (role === undefined) return plural(all, { one: 'The swarm has # node.', other: 'The swarm has # nodes.' });
  if (role === 'manager') return plural(all, { one: 'The swarm has # manager.', other: 'The swarm has # managers.' });
  return plural(all, { one: 'The swarm has # worker.', other: 'The swarm has # workers.' });
}

function nodeCountResult({ nodes: wanted, role, state }: CheckWith<'nodes'>, { nodes }: Snapshot): FieldResult {
  // A node that is changing its role (`becomes`) counts as neither a manager nor a worker.
  const listed = nodes.filter((node) => matchesIfGiven(role, node.role) && (role === undefined || !node.becomes));
  const all = listed.length;
  const count = listed.filter((node) => matchesIfGiven(state, node.state)).length;
  const saw = (): string => {
    const total = nodeTotalText(role, all);
    if (state === undefined || all === 0) return total;
    const status = capitalized(state);
    return `${total} ${t`With the status ${status}: ${count}.`}`;
  };
  return [matchesCount(wanted, count), saw];
}

function machineResults(check: CheckWith<'machine'>, { machines }: Snapshot): FieldResult[] {
  const { machine: name, container } = check;
  const machine = machines.find((one) => one.name === name);
  if (!machine) return [[false, () => t`There is no host named ${name}.`]];
  const { power, cable, swarm, closedPorts, containers, mtu = 1500 } = machine;
  const hasDaemon = power && machine.daemon === 'running' && !machine.troubles?.paused;
  const runs = containers.some((one) => one.state === 'running' && one.name.startsWith(container ?? ''));
  return [
    [true, () => t`The host ${name} exists.`],
    check.power !== undefined && [check.power === power, () => (power ? t`${name} is on.` : t`${name} is off.`)],
    check.daemon !== undefined && [
      check.daemon === hasDaemon,
      () => (hasDaemon ? t`Docker runs on ${name}.` : t`Docker does not run on ${name}.`),
    ],
    check.cable !== undefined && [
      check.cable === cable,
      () => (cable ? t`${name} is connected.` : t`${name} is disconnected.`),
    ],
    check.swarm !== undefined && [check.swarm === swarm, () => t`${name} reports “Swarm: ${swarm}”.`],
    check.ports !== undefined && [
      closedPorts.length === 0,
      () => (closedPorts.length > 0 ? t`A port is closed on ${name}.` : t`No port is closed on ${name}.`),
    ],
    check.mtu !== undefined && [matchesCount(check.mtu, mtu), () => t`The MTU of ${name} is ${mtu}.`],
    container !== undefined && [
      runs,
      () => (runs ? t`A container ${container} runs on ${name}.` : t`No container ${container} runs on ${name}.`),
    ],
  ];
}

function volumeResults({ volume, on, empty }: CheckWith<'volume'>, { machines }: Snapshot): FieldResult[] {
  const copies = machines
    .filter(({ name }) => matchesIfGiven(on, name))
    .flatMap(({ name: host, volumes = [] }) => volumes.flatMap((one) => (one.name === volume ? { ...one, host } : [])));
  const match = copies.find((one) => one.empty === (empty ?? one.empty));
  const shown = match ?? copies[0];
  if (!shown) return [[false, () => (on ? t`${on} has no volume ${volume}.` : t`There is no volume ${volume}.`)]];
  const { host } = shown;
  const saw = (): string =>
    shown.empty ? t`The volume ${volume} on ${host} is empty.` : t`The volume ${volume} on ${host} has data.`;
  return [[match !== undefined, saw]];
}

function overlayResult({ overlay, machines, encrypted }: CheckWith<'overlay'>, { network }: Snapshot): FieldResult {
  const named = network?.overlays.filter(({ name }) => name === overlay) ?? [];
  const count = named.filter((one) => one.encrypted === (encrypted ?? one.encrypted)).length;
  const saw = (): string => {
    if (named.length > 0 && count === 0)
      return encrypted ? t`The network ${overlay} is not encrypted.` : t`The network ${overlay} is encrypted.`;
    return plural(count, {
      one: `The network ${overlay} is present on # node.`,
      other: `The network ${overlay} is present on # nodes.`,
    });
  };
  return [matchesCount(machines, count), saw];
}

export function taskLoadsOf(name: string, { services, taskLoads = [] }: Snapshot): TaskLoad[] {
  const id = services.find((service) => service.name === name)?.id;
  return taskLoads.filter(({ service }) => service === id);
}

function queueResult(check: CheckWith<'queued'>, snapshot: Snapshot): FieldResult {
  const { queued: name } = check;
  if (!snapshot.services.some((service) => service.name === name))
    return [false, () => missingServiceText(name, snapshot)];
  const count = taskLoadsOf(name, snapshot).reduce((sum, { waiting }) => sum + waiting, 0);
  const saw = (): string => plural(count, { one: `# request waits at ${name}.`, other: `# requests wait at ${name}.` });
  return [matchesCount(check.count, count), saw];
}
