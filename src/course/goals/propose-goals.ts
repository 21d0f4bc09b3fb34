/** Proposes goals to the lesson editor: one for each change since the step began, and one per read-only command. */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import type { NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import type { Check, StateCheck } from '../format/check.ts';
import type { Goal } from '../format/lesson.ts';
import { actingLeader, stateVerdict } from './state-checks.ts';

/** `commands` are those that were run since the step began. */
export function proposeGoals(before: Snapshot, now: Snapshot, commands: readonly string[]): Goal[] {
  return [
    ...before.services
      .filter(({ name }) => !now.services.some((service) => service.name === name))
      .map(removedServiceGoal),
    ...now.services.flatMap((service) => serviceGoals(service, before)),
    ...swarmGoals(before, now),
    ...raftGoals(before, now),
    ...now.nodes.flatMap((node) => nodeGoals(node, before)),
    ...machineGoals(before, now),
    ...readOnlyGoals(commands),
  ];
}

function removedServiceGoal({ name }: ServiceView): Goal {
  return { say: t`The ${name} service is gone`, check: { service: name, desired: 0 } };
}

function serviceGoals(service: ServiceView, before: Snapshot): Goal[] {
  const { name, desired, running, image } = service;
  const previous = before.services.find((other) => other.name === name);
  const goals: Goal[] = [];
  if (previous?.desired !== desired || previous.running !== running)
    goals.push(
      running === desired
        ? { say: t`Running ${name} tasks: ${running}`, check: { service: name, desired, running } }
        : { say: t`Desired replicas of ${name}: ${desired}`, check: { service: name, desired } },
    );
  if (previous && previous.image !== image)
    goals.push({ say: t`${name} uses the image ${image}`, check: { service: name, image } });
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
  const previous = before.nodes.find((other) => other.machine === machine);
  if (!previous) return [];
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
  return goals;
}

function machineGoals(before: Snapshot, now: Snapshot): Goal[] {
  return now.machines.flatMap((machine): Goal[] => {
    const { name, power, cable } = machine;
    const previous = before.machines.find((other) => other.name === name);
    if (!previous) return [];
    const goals: Goal[] = [];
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

const readOnlyCommand =
  /\bdocker (?:(?:service|node|stack|container|image|network|volume|secret|config) )?(?:ls|ps|inspect|logs|info)\b/;

function readOnlyGoals(commands: readonly string[]): Goal[] {
  const typed = new Set(commands.flatMap((command) => readOnlyCommand.exec(command.replace(/\s+/g, ' '))?.[0] ?? []));
  return [...typed].map((words) => ({ say: t`You have run ${words}`, check: { typed: words } satisfies Check }));
}
