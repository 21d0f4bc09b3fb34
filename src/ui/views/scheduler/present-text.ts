/** Says what the scheduler is doing while there is no decision to explain. */
import { plural, t } from '@lingui/core/macro';
import { listOf } from '../../../diagnosis/words/wording.ts';
import type { Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { machineNamed, serviceWithId } from '../../state/rows.ts';
import { dispatcherOf } from '../canvas/dispatcher-of.ts';
import { hostCondition } from '../canvas/node-condition.ts';
import { nodeProblems } from '../canvas/node-problems.ts';
import { blockOf } from './columns.ts';
import type { TasksByHost } from './counted-tasks.ts';

export interface PresentText {
  heading: string;
  lines: string[];
}

export function presentText(
  snapshot: Snapshot,
  counted: TasksByHost,
  waiting: readonly TaskView[],
  isWatched: boolean,
): PresentText {
  const names = (tasks: readonly TaskView[]): string => listOf(tasks.map((task) => blockOf(task, snapshot).label));
  const error = waiting.find(({ err }) => err)?.err;
  const errors = error ? [t`Error: ${error}`] : [];
  if (isWatched)
    return {
      heading: t`Where the tasks are`,
      lines: [t`A real swarm reports where its tasks run, but not how the scheduler chose those nodes.`, ...errors],
    };
  if (dispatcherOf(snapshot) === null)
    return {
      heading: t`Without a leader, nothing is scheduled`,
      lines: [
        t`The scheduler runs only on the leader, which needs a majority of the managers.`,
        t`Until there is one, no task is placed or replaced.`,
      ],
    };
  const silent = snapshot.nodes.filter(({ machine: host, state, silence }) => {
    const machine = machineNamed(snapshot, host);
    if (state === 'down' || !machine) return false;
    // An agent whose manager has failed is overdue too, until it has found another.
    const isLost = silence && (snapshot.story?.nodes.includes(host) || nodeProblems(snapshot, machine).length > 0);
    return isLost || machine.daemon === 'stopped' || hostCondition(snapshot, machine) !== null;
  });
  if (silent.length > 0 && waiting.every(({ err }) => err)) {
    const count = silent.length;
    const nodes = listOf(silent.map(({ machine }) => machine));
    const replicas = silent
      .flatMap(({ machine }) => counted.get(machine) ?? [])
      .filter(({ serviceId }) => serviceWithId(snapshot, serviceId)?.mode === 'replicated');
    const tasks = names(replicas);
    const listed = plural(count, {
      one: `${nodes} is silent, but not marked Down yet.`,
      other: `${nodes} are silent, but not marked Down yet.`,
    });
    return replicas.length > 0
      ? {
          heading: plural(count, {
            one: `Nothing to reschedule until ${nodes} is Down`,
            other: `Nothing to reschedule until ${nodes} are Down`,
          }),
          lines: [listed, t`After that, the orchestrator replaces ${tasks}, and the scheduler chooses where.`],
        }
      : {
          heading: t`Nothing to reschedule`,
          lines: [listed, t`There is no replica that another node would take over.`],
        };
  }
  const rule = t`A new task goes to the eligible node with the fewest tasks of its service, and then with the fewest in total.`;
  if (waiting.length > 0)
    return {
      heading: plural(waiting.length, {
        one: 'One task waits for the scheduler',
        other: '# tasks wait for the scheduler',
      }),
      lines: error
        ? errors
        : [
            waiting.every(({ nodeId }) => nodeId)
              ? t`A global task is created for one node, so there is nothing to rank.`
              : rule,
          ],
    };
  const phase = snapshot.story?.phase;
  if ((phase?.is === 'down' || phase?.is === 'draining') && phase.tasks.length > 0 && counted.has(phase.node)) {
    const { node } = phase;
    return {
      heading: t`The replicas on ${node} need replacing`,
      lines: [t`The orchestrator creates new tasks first. Then the scheduler chooses their nodes.`, rule],
    };
  }
  const isGrowing =
    (phase?.is === 'stored' || phase?.is === 'storing') &&
    phase.services.some(({ from, to }) => to === null || to > (from ?? 0));
  if (isGrowing || phase?.is === 'update-started')
    return {
      heading: t`No new task has reached the scheduler yet`,
      lines: [t`The orchestrator creates new tasks first. Then the scheduler chooses their nodes.`, rule],
    };
  return {
    heading: t`No task is waiting for a node`,
    lines: [t`The scheduler only places new tasks. It never moves or stops one.`, rule],
  };
}
