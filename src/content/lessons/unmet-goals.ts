/**
 * Works out what the cluster still lacks for a check to hold, in a form that can be drawn: tasks, managers, and
 * required states of a node, a service or the swarm. It reads the same checks that decide the goal, so no lesson states
 * a goal twice. Checks on events, typed commands and durations cannot be drawn and are left to the text.
 */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type Check, type Count, fits, type StateCheck } from './check.ts';
import { stateHolds } from './step-watch.ts';
import type { UnmetGoal } from './unmet-goal-text.ts';

/** Returns the unmet parts of these checks, without duplicates. */
export function unmetGoals(checks: readonly Check[], snapshot: Snapshot): UnmetGoal[] {
  const found = new Map<string, UnmetGoal>();
  for (const missing of checks.flatMap((check) => missingOf(check, snapshot))) {
    const key = `${missing.kind} ${missing.on} ${missing.service} ${missing.kind === 'wish' ? missing.words : ''}`;
    if (missing.count > (found.get(key)?.count ?? 0)) found.set(key, missing);
  }
  return withoutThosePlaced([...found.values()]);
}

/** A task that is missing on a particular node is not counted again among the service's missing tasks. */
function withoutThosePlaced(all: readonly UnmetGoal[]): UnmetGoal[] {
  return all.flatMap((missing) => {
    if (missing.kind === 'wish' || missing.on !== null) return [missing];
    const placed = all.filter(({ kind, service, on }) => kind === missing.kind && service === missing.service && on);
    const count = missing.count - placed.reduce((sum, one) => sum + one.count, 0);
    return count > 0 ? [{ ...missing, count }] : [];
  });
}

function missingOf(check: Check, snapshot: Snapshot): UnmetGoal[] {
  if ('all' in check) return check.all.flatMap((part) => missingOf(part, snapshot));
  if ('any' in check) return missingOf(check.any[0]!, snapshot);
  if ('held' in check) return missingOf(check.held, snapshot);
  if ('ever' in check) return missingOf(check.ever, snapshot);
  if ('not' in check || isOfHistory(check) || stateHolds(check, snapshot)) return [];
  return ofState(check, snapshot);
}

const isOfHistory = (check: Check): check is Exclude<Check, StateCheck> =>
  ['happened', 'asked', 'typed', 'printed', 'answerers', 'available', 'failedRequests'].some((key) => key in check);

function ofState(check: StateCheck, snapshot: Snapshot): UnmetGoal[] {
  if ('service' in check) return ofService(check, snapshot);
  if ('tasks' in check) return ofTasks(check, snapshot);
  if ('spread' in check) return ofSpread(check, snapshot);
  if ('node' in check) return nodeRequirements(check, snapshot).map((words) => requirement(words, check.node));
  if ('nodes' in check) return ofNodes(check, snapshot);
  if ('machine' in check) return machineRequirements(check, snapshot).map((words) => requirement(words, check.machine));
  if ('leader' in check) {
    if (check.leader === 'nobody') return [requirement(t`no leader`)];
    return [requirement(t`Leader`, check.leader === 'somebody' ? null : check.leader)];
  }
  if ('managers' in check) return ofManagers(check.managers, snapshot);
  if ('volume' in check) return [requirement(`volume ${check.volume}`, check.on)];
  const { overlay } = check;
  return [requirement(t`network ${overlay}`)];
}

const requirement = (words: string, on: string | null = null, service: string | null = null): UnmetGoal => ({
  kind: 'wish',
  count: 1,
  on,
  service,
  words,
});

const task = (service: string, count: number, on: string | null): UnmetGoal => ({
  kind: 'task',
  count,
  on,
  service,
  words: '',
});

/** Returns the smallest number that satisfies the count. */
const leastOf = (count: Count | undefined): number => (typeof count === 'number' ? count : (count?.min ?? 0));

const wantedTasks = ({ tasks }: Snapshot, service: string) =>
  tasks.filter(({ serviceName, desiredState }) => serviceName === service && /^(running|ready)$/.test(desiredState));

function ofService(check: Extract<StateCheck, { service: string }>, snapshot: Snapshot): UnmetGoal[] {
  const name = check.service;
  const service = snapshot.services.find((one) => one.name === name);
  const needed = Math.max(leastOf(check.running), leastOf(check.desired), service ? 0 : check.desired === 0 ? 0 : 1);
  const there = wantedTasks(snapshot, name).length;
  const wishes: string[] = [];
  if (service && !fits(check.desired ?? check.running, service.desired) && service.desired > needed)
    wishes.push(`${service.desired} → ${needed}`);
  if (check.image !== undefined && service && !service.image.startsWith(check.image)) wishes.push(check.image);
  if (check.mode !== undefined && service && service.mode !== check.mode) wishes.push(check.mode);
  if (check.port !== undefined && !service?.ports.some(({ published }) => published === check.port))
    wishes.push(`port ${check.port}`);
  if (check.update !== undefined && service?.updateStatus?.state !== check.update)
    wishes.push(check.update.replaceAll('_', ' '));
  return [
    ...(needed > there ? [task(name, needed - there, null)] : []),
    ...wishes.map((one) => requirement(one, null, name)),
  ];
}

function ofTasks(check: Extract<StateCheck, { tasks: string }>, snapshot: Snapshot): UnmetGoal[] {
  // Tasks that are meant to fail or stop cannot be drawn as missing.
  if (check.err !== undefined || (check.desired !== undefined && check.desired !== 'running')) return [];
  const { on = null, tasks: service } = check;
  const there = wantedTasks(snapshot, service).filter(({ machine }) => on === null || machine === on).length;
  const needed = leastOf(check.count);
  if (needed > there) return [task(service, needed - there, on)];
  return fits(check.count, there) ? [] : [requirement(`${there} → ${needed}`, on, service)];
}

/** Any node without a task of the service can take one. If there are more such nodes than needed, none is named. */
function ofSpread(check: Extract<StateCheck, { spread: string }>, snapshot: Snapshot): UnmetGoal[] {
  const taken = new Set(wantedTasks(snapshot, check.spread).map(({ machine }) => machine));
  const free = snapshot.nodes.filter(({ machine, state }) => state === 'ready' && !taken.has(machine));
  const needed = leastOf(check.machines) - taken.size;
  if (needed <= 0) return [];
  return needed === free.length
    ? free.map(({ machine }) => task(check.spread, 1, machine))
    : [task(check.spread, needed, null)];
}

const availabilities = { active: t`Active`, pause: t`Pause`, drain: t`Drain` } as const;

function nodeRequirements(check: Extract<StateCheck, { node: string }>, { nodes }: Snapshot): string[] {
  const node = nodes.find(({ machine }) => machine === check.node);
  const { role, state, availability, label, reachability } = check;
  const wishes: string[] = [];
  if (role && node?.role !== role) wishes.push(role);
  if (state && node?.state !== state) wishes.push(state === 'down' ? t`Down` : t`Ready`);
  if (availability && node?.availability !== availability) wishes.push(availabilities[availability]);
  if (label && node?.labels[label[0]] !== label[1]) wishes.push(label.join('='));
  if (reachability && node?.manager?.reachability !== reachability)
    wishes.push(reachability === 'reachable' ? t`Reachable` : t`Unreachable`);
  return wishes;
}

/** Names the nodes only if all remaining candidates are needed. */
function ofNodes(check: Extract<StateCheck, { nodes: Count }>, { nodes, machines }: Snapshot): UnmetGoal[] {
  const { role, state } = check;
  const fit = nodes.filter((node) => (!role || node.role === role) && (!state || node.state === state));
  const others = machines.filter(({ name }) => !fit.some(({ machine }) => machine === name));
  const needed = leastOf(check.nodes) - fit.length;
  const change = `${fit.length} → ${leastOf(check.nodes)}`;
  if (needed <= 0) return [requirement(t`nodes: ${change}`)];
  const words = role ?? (state === 'down' ? t`Down` : t`Ready`);
  if (needed === others.length) return others.map(({ name }) => requirement(words, name));
  return [requirement(role === 'worker' ? t`workers: ${change}` : t`nodes: ${change}`)];
}

function ofManagers(count: Count, { quorum, machines }: Snapshot): UnmetGoal[] {
  const members = quorum?.members ?? [];
  const needed = leastOf(count) - members.length;
  if (needed <= 0) return [requirement(`managers: ${members.length} → ${leastOf(count)}`)];
  const others = machines.filter(({ name }) => !members.some(({ machine }) => machine === name));
  const manager = (on: string | null, many: number): UnmetGoal => ({
    kind: 'manager',
    count: many,
    on,
    service: null,
    words: '',
  });
  return needed === others.length ? others.map(({ name }) => manager(name, 1)) : [manager(null, needed)];
}

function machineRequirements(check: Extract<StateCheck, { machine: string }>, { machines }: Snapshot): string[] {
  const machine = machines.find(({ name }) => name === check.machine);
  if (!machine) return [];
  const { power, cable, swarm, container, ports } = check;
  const wishes: string[] = [];
  if (power !== undefined && machine.power !== power) wishes.push(power ? t`powered on` : t`powered off`);
  if (cable !== undefined && machine.cable !== cable) wishes.push(cable ? t`connected` : t`disconnected`);
  if (swarm !== undefined && machine.swarm !== swarm) wishes.push(swarm === 'active' ? t`in the swarm` : swarm);
  if (ports !== undefined && machine.closedPorts.length > 0) wishes.push(t`all ports open`);
  if (
    container !== undefined &&
    !machine.containers.some(({ name, state }) => isUp(state) && name.startsWith(container))
  )
    wishes.push(`container ${container}`);
  return wishes;
}

const isUp = (state: string): boolean => state === 'running';
