/** Derives goals from two snapshots: one for each change in the services, nodes, hosts and the Raft group. */

import { plural, t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import { withoutDigest } from '../../docker/image-reference.ts';
import type { MachineView, NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import type { StateCheck } from '../format/check.ts';
import type { Goal } from '../format/lesson.ts';
import { actingLeader, stateVerdict } from './state-checks.ts';

export function proposeGoals(before: Snapshot, now: Snapshot): Goal[] {
  return [
    ...before.services
      .filter(({ name }) => !now.services.some((service) => service.name === name))
      .map(removedServiceGoal),
    ...now.services.flatMap((service) => serviceGoals(service, before)),
    ...swarmGoals(before, now),
    ...raftGoals(before, now),
    ...now.nodes.flatMap((node) => nodeGoals(node, before)),
    ...machineGoals(before, now),
    ...volumeGoals(before, now),
  ];
}

function removedServiceGoal({ name }: ServiceView): Goal {
  return { say: t`The ${name} service is gone`, check: { service: name, desired: 0 } };
}

function serviceGoals(service: ServiceView, before: Snapshot): Goal[] {
  const { name, desired, running } = service;
  const image = withoutDigest(service.image);
  const previous = before.services.find((other) => other.name === name);
  const goals: Goal[] = [];
  if (previous?.desired !== desired || previous.running !== running)
    goals.push(
      running === desired
        ? { say: t`Running ${name} tasks: ${running}`, check: { service: name, desired, running } }
        : { say: t`Desired replicas of ${name}: ${desired}`, check: { service: name, desired } },
    );
  if (previous?.image !== service.image)
    goals.push({ say: t`${name} uses the image ${image}`, check: { service: name, image } });
  if (previous && previous.image !== service.image && service.updateStatus?.state.endsWith('completed') && running > 0)
    goals.push({
      say: plural(running, { one: `# task of ${name} runs ${image}`, other: `# tasks of ${name} run ${image}` }),
      check: { tasks: name, count: running, state: 'running', image },
    });
  // A count that held before is not a goal: the tasks have only moved or been replaced.
  return goals.filter(({ check }) => !stateVerdict(check as StateCheck, before).holds);
}

function swarmGoals(before: Snapshot, now: Snapshot): Goal[] {
  const goals: Goal[] = [];
  const oldLeader = actingLeader(before);
  const newLeader = actingLeader(now);
  if (newLeader === null && oldLeader !== null)
    goals.push({ say: t`The swarm has no leader`, check: { leader: 'nobody' } });
  else if (oldLeader === null && newLeader !== null)
    goals.push({ say: t`The swarm has a leader`, check: { leader: 'somebody' } });
  else if (oldLeader !== null && newLeader !== oldLeader)
    goals.push({
      say: t`A manager other than ${oldLeader} is the leader`,
      check: { all: [{ leader: 'somebody' }, { not: { leader: oldLeader } }] },
    });
  const managers = assess(now).quorum.members.length;
  if (managers !== assess(before).quorum.members.length)
    goals.push({ say: t`Managers in the swarm: ${managers}`, check: { managers } });
  const nodes = now.nodes.length;
  if (nodes !== before.nodes.length) goals.push({ say: t`Nodes in the swarm: ${nodes}`, check: { nodes } });
  return goals;
}

/** Proposes roles and log entries, but only while messages are held, since only then does the learner decide them. */
function raftGoals(before: Snapshot, now: Snapshot): Goal[] {
  if (!now.raftHold) return [];
  const goals = now.machines.flatMap(({ name, raft }): { say: string; check: StateCheck }[] => {
    if (!raft) return [];
    const { role, entries } = raft;
    const roles = {
      leader: t`${name} is a leader`,
      candidate: t`${name} is a candidate`,
      follower: t`${name} is a follower`,
    };
    return [
      { say: roles[role], check: { raft: name, role } },
      ...entries.flatMap(({ label: entry }) =>
        entry ? { say: t`${name} stores ${entry}`, check: { log: name, entry } } : [],
      ),
    ];
  });
  return goals.filter(({ check }) => !stateVerdict(check, before).holds);
}

const availabilities = { active: 'Active', pause: 'Pause', drain: 'Drain' } as const;

function nodeGoals(node: NodeView, before: Snapshot): Goal[] {
  const { machine, state, availability, role, labels } = node;
  // Which hosts join, and in which role, is left to the student. The counts cover that.
  const previous = before.nodes.findLast((other) => other.machine === machine) ?? {
    ...node,
    availability: 'active',
    labels: {} as NodeView['labels'],
  };
  const goals: Goal[] = [];
  if (previous.state !== state && (state === 'down' || state === 'ready'))
    goals.push({
      say: state === 'down' ? t`${machine} is Down` : t`${machine} is Ready`,
      check: { node: machine, state },
    });
  if (previous.availability !== availability)
    goals.push({
      say: t`${machine} is set to ${availabilities[availability]}`,
      check: { node: machine, availability },
    });
  if (previous.role !== role)
    goals.push({
      say: role === 'manager' ? t`${machine} is a manager` : t`${machine} is a worker`,
      check: { node: machine, role },
    });
  for (const [key, value] of Object.entries(labels))
    if (previous.labels[key] !== value)
      goals.push({ say: t`${machine} has the label ${key}=${value}`, check: { node: machine, label: [key, value] } });
  for (const [key, value] of Object.entries(previous.labels))
    if (!(key in labels))
      goals.push({ say: t`${machine} has no label ${key}`, check: { not: { node: machine, label: [key, value] } } });
  return goals;
}

function machineGoals(before: Snapshot, now: Snapshot): Goal[] {
  return now.machines.flatMap((machine): Goal[] => {
    const { name, power, cable } = machine;
    const previous = before.machines.find((other) => other.name === name);
    if (!previous) return [{ say: t`The host ${name} exists`, check: { machine: name, power } }];
    const goals = power && previous.power ? runningHostGoals(machine, previous) : [];
    if (previous.power !== power)
      goals.push({
        say: power ? t`${name} is powered on` : t`${name} is powered off`,
        check: { machine: name, power },
      });
    if (previous.cable !== cable)
      goals.push({
        say: cable ? t`${name} is connected` : t`${name} is disconnected`,
        check: { machine: name, cable },
      });
    return goals;
  });
}

function runningHostGoals(machine: MachineView, previous: MachineView): Goal[] {
  const { name } = machine;
  const goals: Goal[] = [];
  const daemon = machine.daemon === 'running';
  if (daemon !== (previous.daemon === 'running'))
    goals.push({
      say: daemon ? t`The daemon on ${name} runs` : t`The daemon on ${name} does not run`,
      check: { machine: name, daemon },
    });
  const isOpen = ({ closedPorts = [] }: MachineView): boolean => closedPorts.length === 0;
  const open = { machine: name, ports: 'open' } as const;
  if (isOpen(machine) !== isOpen(previous))
    goals.push(
      isOpen(machine)
        ? { say: t`All ports of ${name} are open`, check: open }
        : { say: t`A port of ${name} is closed`, check: { not: open } },
    );
  if (machine.swarm === 'inactive' && previous.swarm !== 'inactive')
    goals.push({ say: t`${name} has left the swarm`, check: { machine: name, swarm: 'inactive' } });
  const [had, has] = [ownContainers(previous), ownContainers(machine)];
  for (const container of has.filter((one) => !had.includes(one)))
    goals.push({ say: t`The container ${container} runs on ${name}`, check: { machine: name, container } });
  for (const container of had.filter((one) => !has.includes(one)))
    goals.push({
      say: t`The container ${container} no longer runs on ${name}`,
      check: { not: { machine: name, container } },
    });
  return goals;
}

/** The running containers that belong to no task. */
export const ownContainers = ({ containers = [] }: MachineView): string[] =>
  containers.filter(({ taskId, state }) => taskId === null && state === 'running').map(({ name }) => name);

/** Leaves out the volumes that a service mounts, because its own goal names them, and placement decides where they are. */
function volumeGoals(before: Snapshot, now: Snapshot): Goal[] {
  const namesIn = ({ machines }: Snapshot): string[] =>
    machines
      .flatMap(({ volumes = [] }) => volumes.map(({ name }) => name))
      .filter((name) => !/^[0-9a-f]{64}$/.test(name));
  const [had, has] = [new Set(namesIn(before)), new Set(namesIn(now))];
  const mounted = now.services.flatMap(({ mounts = [] }) => mounts.map(({ source }) => source));
  return [
    ...[...has]
      .filter((volume) => !had.has(volume) && !mounted.includes(volume))
      .map((volume) => ({ say: t`The volume ${volume} exists`, check: { volume } })),
    ...[...had]
      .filter((volume) => !has.has(volume))
      .map((volume) => ({ say: t`The volume ${volume} is gone`, check: { not: { volume } } })),
  ];
}
