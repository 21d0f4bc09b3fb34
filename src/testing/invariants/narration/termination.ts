/** E5: in a cluster at rest no story is in progress, and a healthy one has nothing but notes. */

import { type Service, TaskState } from '../../../engine/store/objects.ts';
import type { Finding } from '../../../protocol/finding.ts';
import { isBehind } from '../../../protocol/finding.ts';
import { Violation } from '../violation.ts';
import { type Observation, SECOND } from './observation.ts';
import { isWanted, raftOf, type TrueState } from './true-state.ts';

const INVARIANT = 'E5 narration ends';
/** The last phases of a story, and the wait to see whether a new task stays up, fit into this time. */
const TOLD_WITHIN = 12 * SECOND;
/** A failed request is news for 15 s. */
const REQUESTS_FORGOTTEN = 16 * SECOND;
/** After this time without an event, even a story that waits for something has to give up the caption. */
const GIVEN_UP_AFTER = 130 * SECOND;

export function checkTermination(observation: Observation): void {
  const { truth, trace, story, findings } = observation;
  const quiet = truth.now - trace.lastChangeAt;
  if (quiet < TOLD_WITHIN) return;
  const isSettled = isHealthy(truth);
  const awaitsNode = truth.nodes.some(({ id }) => truth.manager?.silenceOf(id));
  const isAtRest = isSettled || (quiet >= GIVEN_UP_AFTER && !awaitsNode);
  if (isAtRest && story && story.phase.is !== 'recap')
    throw new Violation(
      INVARIANT,
      `${story.phase.is}: still told after ${quiet / SECOND} s of rest: ${JSON.stringify(story)}`,
    );
  const left = isSettled && findings.find((finding) => finding.severity !== 'note' && !mayLinger(finding, observation));
  if (left) throw new Violation(INVARIANT, `${left.code}: said of a healthy cluster: ${JSON.stringify(left)}`);
}

/** Some troubles show only now and then, so a healthy moment does not end them. */
function mayLinger(finding: Finding, { truth, trace, findings }: Observation): boolean {
  const lastFailure = Math.max(
    0,
    ...[...truth.cluster.fabric.state.connections.values()].map(({ lastFailure }) => lastFailure?.at ?? 0),
  );
  // A program can report errors, be overloaded or share its files in a healthy cluster.
  if (finding.code === 'server-errors' || finding.code === 'separate-databases' || isBehind(finding)) return true;
  if (finding.code === 'requests-failing')
    return (
      truth.now - lastFailure < REQUESTS_FORGOTTEN ||
      findings.some(
        ({ code, subject }) => (code === 'crash-loop' || code === 'unhealthy') && subject.name === finding.figures.from,
      )
    );
  if (finding.code !== 'crash-loop' && finding.code !== 'unhealthy') return false;
  // The new task has yet to outlive the one that failed, by a good margin.
  const { taskId } = finding.figures;
  const [created, exit] = [trace.ofTask(taskId, 'task.created'), trace.ofTask(taskId, 'container.exited')];
  return created !== undefined && exit !== undefined && truth.now - trace.lastChangeAt < 2 * (exit.at - created.at);
}

function isHealthy(truth: TrueState): boolean {
  const { hardware } = truth.cluster;
  const hasFaults = truth.machines.some((machine) => {
    const { disk, closedPorts, clock } = machine.hardwareState;
    const isLinked = truth.machines.every(({ name }) => {
      const { cut, clogged, loss, delay } = hardware.link(machine.name, name);
      return !cut && !clogged && loss === 0 && delay < SECOND / 2;
    });
    return (
      clock.rate !== 1 ||
      !truth.isUp(machine) ||
      disk.full ||
      disk.syncTime >= SECOND ||
      closedPorts.length > 0 ||
      !isLinked
    );
  });
  return (
    !hasFaults &&
    truth.containers(truth.machines, ['paused']).length === 0 &&
    // A host that is joining may wait long for its next attempt, and no member or node shows that.
    truth.machines.every(({ swarm }) => swarm.state.localState !== 'pending') &&
    truth.leader !== undefined &&
    truth.members.every(({ machine }) => raftOf(machine)?.leader === raftOf(truth.leader)?.leader) &&
    truth.nodes.every(({ id }) => truth.isHeard(id)) &&
    truth.services.every((service) => isSteady(service, truth))
  );
}

function isSteady(service: Service, truth: TrueState): boolean {
  const tasks = truth.tasksOf(service);
  const isUpdated = service.updateStatus?.state.endsWith('completed') ?? true;
  if (service.spec.mode.kind.startsWith('global') && truth.desiredOf(service) === 0) return false;
  if (service.spec.mode.kind.endsWith('job'))
    return (
      tasks.filter(({ status }) => status.state === TaskState.complete).length >= truth.desiredOf(service) &&
      // A task that completed on a node that was given up counts, although the total leaves it out.
      !tasks.some((task) => task.desiredState === TaskState.complete && task.status.state === TaskState.running)
    );
  const isDone = tasks.every((task) => (isWanted(task) ? truth.runs(task) : task.status.state > TaskState.running));
  const passesChecks = truth.containers().every(({ health }) => health.failingStreak === 0);
  // A global service wants a task on each node where one has ended for good.
  const isWhole =
    service.spec.mode.kind !== 'global' ||
    tasks.every(({ nodeId }) => tasks.some((task) => task.nodeId === nodeId && isWanted(task)));
  return isUpdated && isDone && passesChecks && isWhole && !truth.lacksTasks(service);
}
