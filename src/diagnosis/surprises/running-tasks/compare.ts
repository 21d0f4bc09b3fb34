/**
 * Compares the tasks that really run with the desired ones, to find surprises (unexpected side effects) for the
 * caption: a task that runs twice, one that dies while no leader can replace it, and a lasting shortage. A shortage
 * that the leader is dealing with is no surprise.
 */
import type { ContainerView, MachineView } from '../../../protocol/snapshot.ts';
import type { DifferentTasksSurprise, MissingTasksSurprise, RunningTasksSurprise } from '../../../protocol/surprise.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { FindingSet } from '../../findings/rule.ts';
import { canAnswer } from '../requests/outage.ts';

interface Difference {
  service: string;
  task: string;
  node: string;
  since: number;
  event: number;
}

export const compareRunningTasks = (situation: Situation, found: FindingSet): RunningTasksSurprise[] => [
  ...surpriseOf('twice', runningTwice(situation)),
  ...surpriseOf('unreplaced', unreplaced(situation, found)),
  ...tooFew(situation, found),
];

/** Returns one surprise for all these differences, named after the first, or none if there are none. */
function surpriseOf(
  difference: DifferentTasksSurprise['difference'],
  all: readonly Difference[],
): RunningTasksSurprise[] {
  return all.slice(0, 1).map(({ task, since, event }) => ({
    is: 'running-tasks',
    id: `running-tasks:${difference}`,
    since,
    event,
    services: [...new Set(all.map(({ service }) => service))],
    difference,
    task,
    hasOthers: all.length > 1,
    nodes: [...new Set(all.map(({ node }) => node))].sort(),
  }));
}

/** Finds old tasks that still run on a Down node beside their replacement. Those that hold data come first. */
function runningTwice(situation: Situation): Difference[] {
  const { absent, history } = situation;
  const copies = absent.flatMap(({ id, name, node, machine }) => {
    const down = node?.state === 'down' && history.node(id)?.down;
    if (!down || !machine?.power || machine.troubles?.paused) return [];
    return machine.containers.flatMap((container) => {
      const old = container.state === 'running' ? history.task(container.taskId) : undefined;
      // A host that has joined again runs the tasks of its new entry.
      const service = old?.nodeId === id && situation.serviceWithId(old.serviceId)?.name;
      const replacement = old?.slot.find(
        (one) => one !== old && one.nodeId !== id && one.running && canAnswer(one, situation),
      );
      if (!old || !service || !replacement) return [];
      const task = nameOf({ serviceName: service, slot: old.slotNumber });
      return {
        service,
        task,
        node: name,
        since: Math.max(replacement.running!.at, down.at),
        event: down.id,
        weight: dataRankOf(container, machine),
      };
    });
  });
  return copies.sort((a, b) => b.weight - a.weight || a.task.localeCompare(b.task, 'en', { numeric: true }));
}

/** Ranks a container by its data: a named volume counts more than a running database or queue (`holds`). */
function dataRankOf({ id, holds }: ContainerView, { volumes = [] }: MachineView): number {
  const hasVolume = volumes.some(({ anonymous, containers }) => !anonymous && containers.includes(id));
  return 2 * Number(hasVolume) + Number(holds !== undefined);
}

/** Finds the tasks that died after the quorum was lost. Those that died with it belong to the quorum's story. */
function unreplaced({ deadTasks }: Situation, found: FindingSet): Difference[] {
  const { leaderOutage } = found;
  if (leaderOutage?.severity !== 'problem') return [];
  return deadTasks.flatMap(({ task, since }) =>
    since && since.at > leaderOutage.since.at
      ? { service: task.serviceName, task: nameOf(task), node: task.machine ?? '', since: since.at, event: since.id }
      : [],
  );
}

/** Finds lasting shortages. Crash loops are left out, and a service without any task counts as an outage. */
function tooFew(situation: Situation, found: FindingSet): MissingTasksSurprise[] {
  return [...found.withCode('unschedulable'), ...found.withCode('task-rejected')].flatMap(
    ({ code, subject, severity, since }) => {
      const service = situation.serviceWithId(subject.id);
      const running = service?.mode === 'replicated' ? situation.runningCount(service) : 0;
      if (!service || severity !== 'problem' || since.id === 0 || running <= 0 || running >= service.desired) return [];
      const obstacle = code === 'unschedulable' ? 'no-node' : 'rejected';
      const common = {
        id: `running-tasks:${code}:${subject.id}`,
        since: since.at,
        event: since.id,
        services: [subject.name],
      };
      return { ...common, is: 'running-tasks', difference: 'too-few', running, desired: service.desired, obstacle };
    },
  );
}
