/** The caption for each phase of a story: what matters now, then what comes next. */

import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import type { SpecChanges } from '../../protocol/event-payloads.ts';
import type { ReturnedNode, ServiceChange, StoryPhase } from '../../protocol/story.ts';
import { isNumbered } from '../../protocol/task-slot.ts';
import { changePhrases } from '../words/change-summary.ts';
import { lockedText, outageText } from '../words/findings/outage-text.ts';
import { newTaskFailure } from '../words/findings/service-words.ts';
import { exitText } from '../words/findings/task-words.ts';
import { type CaptionText, duration, listOf, say } from '../words/wording.ts';
import { describePlacements } from './placement-text.ts';

type Phase<Name extends StoryPhase['is']> = Extract<StoryPhase, { is: Name }>;

/** Waits shorter than this are played, not skipped. */
const SKIPPED_FROM = 5;

/** `skips`: auto speed is skipping a wait now. */
export function describePhase(phase: StoryPhase, skips: boolean): CaptionText {
  switch (phase.is) {
    case 'failed':
      return describeFailure(phase);
    case 'stepped-down': {
      const { leader, by } = phase;
      if (!by)
        return say(
          t`${leader} has stepped down as leader.`,
          t`The first manager whose timer runs out starts an election.`,
        );
      const { node, term } = by;
      return say(
        t`${node} has unseated the leader, ${leader}.`,
        t`It raised its term to ${term} while it was out of contact, and a leader steps down when it sees a higher term.`,
      );
    }
    case 'leader-stopped': {
      const { leader } = phase;
      return say(
        t`The leader, ${leader}, has stopped its manager.`,
        t`Its disk was too full to store a Raft entry. The first manager whose timer runs out starts an election.`,
      );
    }
    case 'timers': {
      const [wait, node] = [duration(phase.seconds), phase.first];
      if (!phase.missLeader)
        return say(
          t`A majority of the managers is up, but has no leader.`,
          t`${node}’s election timer will run out first.`,
        );
      return say(
        skips && phase.seconds >= SKIPPED_FROM
          ? t`Skipping to the end of the ${wait} wait: the other managers expect a heartbeat.`
          : t`The other managers expect a heartbeat from the leader.`,
        t`${node}’s election timer will run out first.`,
      );
    }
    case 'election': {
      const { term, needed } = phase;
      const candidate = listOf(phase.candidates);
      if (needed === 1)
        return say(
          t`${candidate} starts an election for term ${term}.`,
          t`As the only manager, it needs only its own vote.`,
        );
      if (phase.isHandover)
        return say(
          t`The leader has asked ${candidate} to take over.`,
          t`It starts an election for term ${term}, and needs ${needed} votes in all.`,
        );
      if (phase.candidates.length > 1)
        return say(t`${candidate} timed out and compete in term ${term}.`, t`The first with ${needed} votes wins.`);
      return say(
        t`${candidate} timed out and started an election for term ${term}.`,
        t`It votes for itself and needs ${needed} votes in all.`,
      );
    }
    case 'split-vote': {
      const { term, needed, behind } = phase;
      const wait = duration(phase.seconds);
      const voters = listOf(phase.awaited);
      if (voters)
        return say(
          t`The election for term ${term} still waits for ${voters}.`,
          t`If no candidate has ${needed} votes before the next timer runs out, a new election starts.`,
        );
      return say(
        behind
          ? t`${behind} was refused a vote in term ${term}, because its Raft log is behind.`
          : t`No candidate has ${needed} votes in term ${term}.`,
        skips && phase.seconds >= SKIPPED_FROM
          ? t`Skipping to the end of the ${wait} wait: the next random timeout starts a new election.`
          : t`The next random timeout starts a new election.`,
      );
    }
    case 'majority': {
      const { leader, votes, total } = phase;
      if (total === 1) return say(t`${leader} is the leader.`, t`As the only manager, it needs only its own vote.`);
      return say(
        t`${leader} is the new leader.`,
        t`It has the ${votes} votes it needs, a majority of the ${total} managers.`,
      );
    }
    case 'unknown-nodes': {
      const { leader } = phase;
      return say(
        phase.isForced
          ? t`${leader} has forced a new cluster, and leads it as the only manager.`
          : phase.isOver
            ? t`${leader} has taken over.`
            : t`${leader} cannot know yet which nodes are alive.`,
        phase.isOver
          ? t`No node is Unknown any more.`
          : t`It marks every node that is not Down as Unknown, and each one that reports in is Ready again.`,
      );
    }
    case 'heartbeats': {
      const { seconds, running, counted } = phase;
      const node = phase.isOldEntry ? oldEntryOf(phase.node) : phase.node;
      const wait = duration(seconds ?? 0);
      const isSkipped = skips && seconds !== null && seconds >= SKIPPED_FROM;
      return say(
        isSkipped
          ? t`Skipping to the end of the ${wait} wait: the leader waits before it gives up on ${node}.`
          : skips && seconds === null
            ? t`Skipping ahead: the leader waits before it gives up on ${node}.`
            : t`The leader waits before it gives up on ${node}.`,
        (!phase.hasStaleCount && countMismatchText(running, counted)) ||
          (phase.hasLeft
            ? t`A node that leaves does not tell the managers.`
            : t`Missing heartbeats do not show whether a node will come back.`),
      );
    }
    case 'down': {
      const tasks = taskList(phase.tasks);
      return say(
        markedDownText(phase),
        phase.isHeldUp
          ? t`No node has been assigned yet to replace ${tasks}. A majority of the managers has to store each step.`
          : t`To get back to the desired count, the leader replaces ${tasks}.`,
      );
    }
    case 'rescheduling': {
      const placements = describePlacements(phase.placements);
      const wait = phase.awaitsStop ? t`New tasks wait for the old ones to stop.` : startText(phase.isDelayed, skips);
      const node = phase.rejoined;
      return say(t`The scheduler places ${placements}.`, wait, node ? t`${node} has joined again as a new node.` : '');
    }
    case 'draining': {
      const [node, tasks, delayed] = [phase.node, taskList(phase.tasks), taskList(phase.delayed ?? [])];
      return say(
        t`${node} is drained.`,
        tasks ? t`The leader stops ${tasks} there.` : delayed ? '' : t`The leader replaces its tasks.`,
        delayed && t`Waiting to start there: ${delayed}. Such a task may stay until its wait is over.`,
      );
    }
    case 'quorum-lost': {
      const { reachable, total, needed } = phase.quorum;
      const nodes = listOf([...new Set(phase.nodes)]);
      if (total === 1)
        return say(
          t`Without ${nodes}, no manager is at work.`,
          t`No other node can take over, because workers do not vote.`,
        );
      return say(
        nodes ? t`Without ${nodes}, the quorum is lost.` : t`The quorum is lost.`,
        reachable === 0
          ? t`No manager is at work, and a majority takes ${needed}.`
          : new Set(phase.nodes).size >= total
            ? t`No manager reaches another, and a majority takes ${needed}.`
            : t`Managers in contact: ${reachable} of ${total}, and a majority takes ${needed}.`,
      );
    }
    case 'stepping-down': {
      const { leader } = phase;
      return say(
        t`${leader} still acts as leader, but cannot commit anything.`,
        skips ? t`Skipping ahead until it notices and steps down.` : t`It will notice and step down.`,
      );
    }
    case 'no-leader': {
      const { reachable, needed } = phase.quorum;
      return say(
        t`The swarm has no leader.`,
        lockedText(phase.locked),
        reachable === 0
          ? t`No manager is running, so there is no election.`
          : t`A candidate needs ${needed} votes and can get only ${reachable}.`,
      );
    }
    case 'changes-refused':
      return say(
        t`No change can be committed.`,
        t`Commands that need the leader fail or hang until the quorum is back, and failed tasks are not replaced.`,
      );
    case 'still-serving':
      if (phase.containers === 0)
        return say(t`No container is running in the swarm.`, t`No task can be started until the quorum is back.`);
      return say(
        plural(phase.containers, { one: '# container keeps running.', other: '# containers keep running.' }),
        t`Running tasks and the routing mesh do not need a leader.`,
      );
    case 'returning': {
      const nodes = listOf(phase.nodes);
      if (phase.nodes.length > 1) return say(t`${nodes} are back.`, t`They contact the managers to rejoin the swarm.`);
      return say(
        t`${nodes} is back.`,
        phase.isOnlyManager
          ? t`It is the only manager, and still has its Raft log.`
          : phase.isManager
            ? t`It still has its Raft log, and contacts the other managers.`
            : t`It contacts a manager to rejoin the swarm.`,
      );
    }
    case 'healed': {
      const nodes = listOf(phase.nodes);
      const lead = phase.isPartial
        ? t`Restored links bring ${nodes} back in contact with the swarm.`
        : t`The links to ${nodes} are restored.`;
      const others = phase.isPartial ? t`Other links are still cut.` : '';
      const retry = t`Connections that kept failing are retried only after a pause, which grows with the outage.`;
      if (!phase.ahead) return say(lead, others, retry);
      const { node, term, leaderTerm } = phase.ahead;
      return say(
        lead,
        others,
        t`Out of contact, ${node} keeps starting elections. Its term is now ${term}, and the leader’s is ${leaderTerm}.`,
        retry,
      );
    }
    case 'rejoined':
      return say(
        describeRejoined(phase.node),
        phase.node.role === 'follower'
          ? t`The leader sends a follower whatever its Raft log lacks.`
          : describeAvailability(phase.node),
      );
    case 'recovering': {
      const tasks = taskList(phase.tasks);
      if (!phase.isHeld) return say(t`The swarm starts its missing tasks.`, t`Starting: ${tasks}.`);
      return say(
        t`The swarm has created new tasks.`,
        t`Waiting to start: ${tasks}.`,
        phase.isDelayed ? startText(true, skips) : '',
      );
    }
    case 'task-failed':
      return say(
        exitText(phase),
        t`A task never runs twice. The restart policy decides whether a new one replaces it.`,
      );
    case 'restart-delay': {
      const { task, node } = phase.placement;
      const lead = isNumbered(task)
        ? t`A new ${task} is assigned to ${node}.`
        : t`A new task of ${task} is assigned to ${node}.`;
      return say(lead, startText(phase.isDelayed, skips));
    }
    case 'checking': {
      const tasks = taskList(phase.tasks);
      if (phase.hasPassed)
        return say(
          t`A health check of ${tasks} has passed.`,
          t`A task counts as Running once its node has reported that to the leader.`,
        );
      return say(
        t`Swarm waits for a health check of ${tasks} to pass.`,
        t`Until then a task stays Starting and gets no requests from a load balancer, although its container runs.`,
      );
    }
    case 'verifying': {
      const tasks = taskList(phase.tasks, true);
      return say(
        plural(phase.tasks.length, { one: `${tasks} has started.`, other: `${tasks} have started.` }),
        t`The next seconds show whether the program stays up.`,
      );
    }
    case 'job': {
      const { service, completed, running, total } = phase;
      return say(
        t`The job ${service} has completed ${completed} of ${total} tasks.`,
        running > 0 ? plural(running, { one: '# task is running.', other: '# tasks are running.' }) : '',
        t`A task of a job is done when it exits with code 0.`,
      );
    }
    case 'storing':
      return say(t`The leader stores the desired state.`, describeChanges(phase.services));
    case 'stored':
      return say(t`The desired state is stored in the Raft log.`, describeChanges(phase.services));
    case 'created': {
      const tasks = taskList(phase.tasks);
      return say(
        t`The orchestrator creates ${tasks}.`,
        phase.staysNew
          ? t`A task is New until the leader has allocated what it needs on its networks, and then Pending.`
          : plural(phase.tasks.length, {
              one: 'The task is Pending until the scheduler has assigned it.',
              other: 'The tasks are Pending until the scheduler has assigned them.',
            }),
      );
    }
    case 'scheduled': {
      const placements = describePlacements(phase.placements);
      return say(
        t`The scheduler places ${placements}.`,
        t`Each node pulls the image if needed and starts the container.`,
      );
    }
    case 'stopping': {
      const { total } = phase;
      const tasks = taskList(total > phase.tasks.length ? phase.tasks.slice(0, 3) : phase.tasks);
      return say(
        total > phase.tasks.length
          ? t`The orchestrator removes ${total} tasks, among them ${tasks}.`
          : t`The orchestrator removes ${tasks}.`,
        t`Each container leaves the load balancer, if its service has one, and then stops.`,
      );
    }
    case 'update-started': {
      const { service, image } = phase;
      return say(
        t`A rolling update of ${service} begins.`,
        t`New tasks with ${image} replace the old ones.`,
        settingsText(phase.changes),
      );
    }
    case 'updating': {
      const { service, done, total, unplaced: error } = phase;
      const tasks = taskList(phase.tasks);
      if (phase.isIdle)
        return say(
          t`The update of ${service} has not completed yet.`,
          t`No task is being replaced at the moment. An update leaves tasks alone that already suit the new spec.`,
        );
      return say(
        t`Updating ${service}: ${done} of ${total} done.`,
        settingsText(phase.changes),
        newTaskFailure(phase),
        error ? t`Scheduler: ${error}.` : '',
        tasks ? t`Now replacing ${tasks}.` : phase.isDelayed ? t`The updater waits for the update delay.` : '',
        unplacedWaitText(phase),
      );
    }
    case 'monitoring': {
      const { service } = phase;
      return say(
        t`All tasks of ${service} are replaced.`,
        t`The leader watches them for failures before it completes the update.`,
      );
    }
    case 'rolling-back': {
      const { service, done } = phase;
      // A rollback replaces only the tasks that the update had reached, so it has no total.
      return say(
        t`${service} is rolling back to the spec from before its latest change.`,
        newTaskFailure(phase) || t`Tasks replaced so far: ${done}.`,
        unplacedWaitText(phase),
      );
    }
  }
}

const oldEntryOf = (node: string): string => t`the old entry of ${node}`;

function markedDownText({ node, seconds, hasLeft, isCutOff, isOldEntry }: Phase<'down'>): string {
  if (isOldEntry) return t`The old entry of ${node} is marked Down.`;
  if (seconds === null) return t`${node} is marked Down.`;
  const time = duration(seconds);
  if (hasLeft) return t`${node} is marked Down, ${time} after it left.`;
  return isCutOff
    ? t`${node} is marked Down, ${time} after it was cut off.`
    : t`${node} is marked Down, ${time} after it failed.`;
}

/** The tasks of a global service have no numbers, so they are counted. `isFirst`: the list begins its sentence. */
function taskList(tasks: readonly string[], isFirst = false): string {
  const counts = new Map<string, number>();
  for (const task of tasks) counts.set(task, (counts.get(task) ?? 0) + 1);
  return listOf(
    [...counts].map(([service, count]) =>
      count > 1 && !isNumbered(service)
        ? t`${count} tasks of ${service}`
        : isNumbered(service) || isFirst
          ? service
          : t`a task of ${service}`,
    ),
    [...counts].map(([name, count]) => (isNumbered(name) ? 1 : count)),
  );
}

const unplacedWaitText = ({ awaitsUnplaced }: Phase<'updating' | 'rolling-back'>): string =>
  awaitsUnplaced ? t`A new task waits up to a minute for the Pending one to end, which no node can report.` : '';

function startText(isDelayed: boolean, skips: boolean): string {
  if (!isDelayed) return t`Each node pulls the image if needed and starts the container.`;
  return skips ? t`Skipping ahead: new tasks wait for the restart delay.` : t`New tasks wait for the restart delay.`;
}

/** Empty if the managers' count is right. */
function countMismatchText(running: number, reported: number): string {
  if (running >= reported) return '';
  const counted = reported.toLocaleString(i18n.locale);
  return plural(running, {
    one: `# task is running, but the managers still count ${counted}.`,
    other: `# tasks are running, but the managers still count ${counted}.`,
  });
}

/** Only a watched swarm lists its changed settings. In the simulator, the user has just typed them. */
export function settingsText(changes: SpecChanges): string {
  const summary = changes.settings || changes.previousImage ? changePhrases(changes).join(', ') : '';
  return summary && t`Changes: ${summary}.`;
}

function describeFailure(phase: Phase<'failed'>): CaptionText {
  const { nodes, outage, isAlike, role, quorum, leader, isDoubtful } = phase;
  const awaited = listOf(phase.awaited ?? []);
  const { reachable, total, needed } = quorum;
  const names = listOf(nodes);
  const hasLeft = outage === 'left' && isAlike;
  const several = hasLeft
    ? t`${names} have left the swarm.`
    : outage === 'power' && isAlike
      ? t`${names} are powered off.`
      : t`${names} no longer report to the swarm.`;
  const lead = nodes.length === 1 || (isAlike && outage === 'partition') ? outageText(names, outage) : several;
  if (reachable < needed) return say(lead, t`The swarm has no quorum, so nobody reacts.`);
  if (role === 'leader' && nodes.length > 1)
    return say(lead, t`One of them was the leader, and the other managers do not know yet.`);
  if (role === 'leader') return say(lead, t`It was the leader, and the other managers do not know yet.`);
  if (role === 'manager' && awaited)
    return say(lead, t`The managers that have been in contact are no majority. Still rejoining: ${awaited}.`);
  if (role === 'manager' && isDoubtful)
    return say(lead, t`${reachable} of ${total} managers are left, but a link between them is bad.`);
  if (role === 'manager')
    return say(lead, t`${reachable} of ${total} managers are still a majority, so the quorum holds.`);
  if (leader === null) return say(lead, t`The swarm has no working leader, so nobody reacts yet.`);
  return say(lead, t`The leader does not know yet. It will notice the missing heartbeats.`);
}

export function describeAvailability({ availability, hasFullDisk }: ReturnedNode): string {
  switch (availability) {
    case 'active':
      return hasFullDisk
        ? t`Its disk is full, so no new task can start there.`
        : t`It is Ready and can take new tasks.`;
    case 'drain':
      return t`It is Ready, but gets no tasks while it is drained.`;
    case 'pause':
      return t`It is Ready, but gets no new tasks while it is paused.`;
  }
}

export function describeRejoined({ name: node, role, isOutsideRaft }: ReturnedNode): string {
  if (isOutsideRaft) return t`${node} is Ready again, but takes no part in Raft.`;
  if (role === 'leader') return t`${node} has rejoined as the leader.`;
  return role === 'follower' ? t`${node} has rejoined as a follower.` : t`${node} has rejoined as a worker.`;
}

function describeChanges(changes: readonly ServiceChange[]): string {
  const services = listOf(changes.map(({ name }) => name));
  const to = changes[0]?.to ?? null;
  if (changes.length > 1) return t`It describes ${services}.`;
  if (to === null) return t`${services} should have a task on every eligible node.`;
  return plural(to, { one: `${services} should have # replica.`, other: `${services} should have # replicas.` });
}
