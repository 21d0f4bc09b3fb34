/**
 * A command waits for something that cannot happen now. An example is `docker service logs` for a Down node. A
 * wait that is merely slow is no finding.
 */
import type { CommandWait } from '../../../protocol/command-report.ts';
import type { Obstacle } from '../../../protocol/finding.ts';
import type { MachineView, ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import { isInOtherSwarm } from '../command-refused/rule.ts';
import { type FindingEntry, type FindingSet, machineSubject, type Rule } from '../rule.ts';

type Blocked = { obstacle: Obstacle; cause: FindingEntry | undefined } | null;

export const commandWaiting: Rule<'command-waiting'> = (situation, found) =>
  (situation.snapshot.commands?.waiting ?? []).flatMap(({ key, host, command, wait, at }) => {
    const machine = situation.machineNamed(host);
    // A daemon that does not run answers nothing, whatever the swarm does.
    if (!machine?.power || machine.daemon !== 'running' || machine.troubles?.paused) return [];
    if (isInOtherSwarm(machine, situation, found)) return [];
    const blocked = blockedBy(wait, machine, situation, found);
    if (!blocked) return [];
    return {
      severity: 'note',
      subject: machineSubject(machine),
      key: String(key),
      since: Math.max(at, blocked.cause?.origin.at ?? 0),
      causes: [blocked.cause],
      figures: { command, obstacle: blocked.obstacle },
    };
  });

/** Returns what blocks a command that waits for the leader's answer, for logs or for tasks. Null if nothing does. */
function blockedBy(wait: CommandWait, machine: MachineView, situation: Situation, found: FindingSet): Blocked {
  const { hasLeader, reach, snapshot } = situation;
  const isInMajority = reach.group.includes(machine);
  const reachesLeader = hasLeader && isInMajority;
  if (wait.for === 'answer') {
    // No leader would help a node that has been demoted meanwhile.
    if (machine.role !== 'manager') return null;
    // A manager that has stopped is not cut off, and has a finding of its own.
    if ((!machine.raft || machine.troubles?.diskFull) && reach.hasQuorum) return null;
    // The winner of the election is about to take over.
    if (isInMajority && reach.elected) return null;
    const despiteQuorum = isInMajority ? 'election' : 'cut-off';
    const is = reach.hasQuorum ? despiteQuorum : 'quorum';
    return reachesLeader ? null : { obstacle: { is }, cause: found.leaderOutage };
  }
  const service =
    snapshot.services.find((one) => one.name === wait.service) ??
    snapshot.services.find(({ id }) => id.startsWith(wait.service));
  if (!service || !reachesLeader) return null;
  return wait.for === 'logs' ? missingLogs(service, situation, found) : missingTasks(service, situation, found);
}

/** The leader asks every node that has a task in the store that once ran, even if it has ended. */
function missingLogs({ id, name: service }: ServiceView, situation: Situation, found: FindingSet): Blocked {
  for (const absent of situation.absent) {
    const cause = found.get(absent.id, 'node-down', 'node-silent');
    const hasLogs = situation.history.services
      .tasksOn(absent.id)
      .some((task) => task.serviceId === id && task.running && situation.tasks.get(task.id));
    if (cause && hasLogs) return { obstacle: { is: 'logs', service, node: cause.subject.name }, cause };
  }
  return null;
}

function missingTasks({ id, name: service }: ServiceView, { absent, tasks }: Situation, found: FindingSet): Blocked {
  const stuck = found.obstacleOf(id);
  if (stuck?.severity === 'problem') return { obstacle: { is: 'tasks', service }, cause: stuck };
  // The client waits for tasks that are never created, or that have finished.
  const idle = found.get(id, 'no-eligible-node', 'service-finished');
  if (idle) return { obstacle: { is: 'tasks', service }, cause: idle };
  // A replacement waits until its predecessor is reported to have stopped.
  const holdsUp = (task: TaskView): boolean =>
    isWanted(task)
      ? task.state !== 'running'
      : task.slot > 0 &&
        tasks.waiting(id).some(({ slot, desiredState }) => slot === task.slot && desiredState === 'ready');
  for (const node of absent) {
    const cause = found.get(node.id, 'node-silent');
    if (cause && tasks.on(node.id).some((task) => task.serviceId === id && holdsUp(task)))
      return { obstacle: { is: 'node', service, node: cause.subject.name }, cause };
  }
  return null;
}
