/** The caption for each phase of a story: what matters now, then what comes next. */
import { plural, t } from '@lingui/core/macro';
import type { Outage } from '../../../protocol/reachability.ts';
import type { ReturnedNode, ServiceChange, StoryPhase } from '../../../protocol/story.ts';
import { countMismatchText } from './idle-caption.ts';
import { describePlacements } from './placement-text.ts';
import { describeWatchedPhase } from './watched-story-text.ts';
import { type CaptionText, duration, listOf, say } from './wording.ts';

type Phase<Name extends StoryPhase['is']> = Extract<StoryPhase, { is: Name }>;

/** Waits shorter than this are played, not skipped. */
const SKIPPED_FROM = 5;

/** `skips`: auto speed is allowed to skip waits. */
export function describePhase(phase: StoryPhase, skips: boolean): CaptionText {
  switch (phase.is) {
    case 'watched':
      return describeWatchedPhase(phase.now);
    case 'failed':
      return describeFailure(phase);
    case 'timers': {
      const [wait, node] = [duration(phase.seconds), phase.first];
      return say(
        skips && phase.seconds >= SKIPPED_FROM
          ? t`Skipping a wait of ${wait}: the other managers expect a heartbeat.`
          : t`The other managers expect a heartbeat from the leader.`,
        t`${node}’s election timer will run out first.`,
      );
    }
    case 'election': {
      const { term, needed } = phase;
      const candidate = listOf(phase.candidates);
      if (phase.candidates.length > 1)
        return say(t`${candidate} timed out and compete in term ${term}.`, t`The first with ${needed} votes wins.`);
      return say(
        t`${candidate} timed out and started an election for term ${term}.`,
        t`It votes for itself and needs ${needed} votes in all.`,
      );
    }
    case 'split-vote': {
      const { term, needed } = phase;
      const wait = duration(phase.seconds);
      return say(
        t`No candidate has ${needed} votes in term ${term}.`,
        skips && phase.seconds >= SKIPPED_FROM
          ? t`Skipping a wait of ${wait}: the next random timeout starts a new election.`
          : t`The next random timeout starts a new election.`,
      );
    }
    case 'majority': {
      const { leader, votes, total } = phase;
      if (total === 1)
        return say(t`${leader} is the leader again.`, t`As the only manager, it needs only its own vote.`);
      return say(
        t`${leader} is the new leader.`,
        t`It has the ${votes} votes it needs, a majority of the ${total} managers.`,
      );
    }
    case 'unknown-nodes': {
      const { leader } = phase;
      return say(
        t`${leader} cannot know yet which nodes are alive.`,
        t`It marks them all Unknown, and each one that reports in is Ready again.`,
      );
    }
    case 'heartbeats': {
      const { node, seconds, running, counted } = phase;
      const wait = duration(seconds ?? 0);
      const isSkipped = skips && seconds !== null && seconds >= SKIPPED_FROM;
      return say(
        isSkipped
          ? t`Skipping a wait of ${wait}: the leader waits before it gives up on ${node}.`
          : skips && seconds === null
            ? t`Skipping ahead: the leader waits before it gives up on ${node}.`
            : t`The leader waits before it gives up on ${node}.`,
        countMismatchText(running, counted) || t`Its heartbeats are missing, but it may come back.`,
      );
    }
    case 'down': {
      const [node, time, tasks] = [phase.node, duration(phase.seconds), listOf(phase.tasks)];
      return say(
        t`${node} is marked Down, ${time} after it failed.`,
        t`To get back to the desired count, the leader replaces ${tasks}.`,
      );
    }
    case 'rescheduling': {
      const placements = describePlacements(phase.placements);
      return say(t`The scheduler places ${placements}.`, restartDelay(skips));
    }
    case 'quorum-lost': {
      const { reachable, total, needed } = phase.quorum;
      const nodes = listOf(phase.nodes);
      if (total === 1)
        return say(t`The only manager is gone.`, t`No other node can take over, because workers do not vote.`);
      return say(
        nodes ? t`Without ${nodes}, the quorum is lost.` : t`The quorum is lost.`,
        t`Managers in contact: ${reachable} of ${total}, and a majority takes ${needed}.`,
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
        reachable === 0
          ? t`No manager is running, so there is no election.`
          : t`A candidate needs ${needed} votes and can get only ${reachable}.`,
      );
    }
    case 'changes-refused':
      return say(
        t`No change can be committed.`,
        t`Commands fail or hang until the quorum is back, and failed tasks are not replaced.`,
      );
    case 'still-serving':
      if (phase.containers === 0)
        return say(t`No container is running.`, t`None can be started until the quorum is back.`);
      return say(
        plural(phase.containers, { one: '# container keeps serving.', other: '# containers keep serving.' }),
        t`Running tasks and the routing mesh do not need a leader.`,
      );
    case 'returning': {
      const nodes = listOf(phase.nodes);
      if (phase.nodes.length > 1) return say(t`${nodes} are back.`, t`They contact the managers to rejoin the swarm.`);
      return say(
        t`${nodes} is back.`,
        phase.isManager
          ? t`It still has its Raft log, and looks for the leader.`
          : t`It contacts a manager to rejoin the swarm.`,
      );
    }
    case 'rejoined':
      return say(
        describeRejoined(phase.node),
        phase.node.role === 'follower' ? t`It catches up on the leader’s Raft log.` : describeAvailability(phase.node),
      );
    case 'recovering': {
      const tasks = listOf(phase.tasks);
      return say(t`The swarm starts its missing tasks.`, t`Starting: ${tasks}.`);
    }
    case 'task-failed': {
      const { task, node, exitCode } = phase;
      return say(
        t`${task} on ${node} exited with code ${exitCode}.`,
        t`A task never runs twice, so the leader has to replace it.`,
      );
    }
    case 'restart-delay': {
      const { task, node } = phase.placement;
      return say(t`A new ${task} is assigned to ${node}.`, restartDelay(skips));
    }
    case 'storing':
      return say(t`The leader stores the desired state.`, describeChanges(phase.services));
    case 'stored':
      return say(t`The desired state is stored in the Raft log.`, describeChanges(phase.services));
    case 'created': {
      const tasks = listOf(phase.tasks);
      return say(
        t`The orchestrator creates ${tasks}.`,
        plural(phase.tasks.length, {
          one: 'The task is Pending until it has a node.',
          other: 'The tasks are Pending until they have a node.',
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
      const tasks = listOf(phase.tasks);
      return say(t`The orchestrator removes ${tasks}.`, t`Each container leaves the load balancer, then stops.`);
    }
    case 'update-started': {
      const { service, image } = phase;
      return say(
        t`A rolling update of ${service} begins.`,
        t`New tasks with ${image} replace the old ones, slot by slot.`,
      );
    }
    case 'updating': {
      const { service, done, total } = phase;
      const tasks = listOf(phase.tasks);
      return say(
        t`Updating ${service}: ${done} of ${total} done.`,
        tasks ? t`Now replacing ${tasks}.` : t`The next slot follows after the update delay.`,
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
      const { service, error } = phase;
      return say(t`${service} is rolling back to its previous version.`, error && t`A new task failed: ${error}.`);
    }
  }
}

const restartDelay = (skips: boolean): string =>
  skips ? t`Skipping ahead: new tasks wait for the restart delay.` : t`New tasks wait for the restart delay.`;

function describeFailure({ nodes, outage, role, quorum }: Phase<'failed'>): CaptionText {
  const { reachable, total } = quorum;
  const names = listOf(nodes);
  const lead = nodes.length > 1 ? t`${names} are cut off or down.` : describeOutage(names, outage);
  if (role === 'leader') return say(lead, t`It was the leader, and the other managers do not know yet.`);
  if (role === 'manager')
    return say(lead, t`${reachable} of ${total} managers are still a majority, so the quorum holds.`);
  return say(lead, t`The leader does not know yet. It will notice the missing heartbeats.`);
}

function describeOutage(node: string, outage: Outage): string {
  switch (outage) {
    case 'power':
      return t`${node} is powered off.`;
    case 'daemon':
      return t`The Docker daemon on ${node} has stopped.`;
    case 'paused':
      return t`The Docker daemon on ${node} is frozen.`;
    case 'cable':
      return t`${node} is disconnected.`;
    case 'partition':
      return t`A partition has cut off ${node}.`;
  }
}

function describeAvailability({ availability }: ReturnedNode): string {
  switch (availability) {
    case 'active':
      return t`It is Ready and can take new tasks.`;
    case 'drain':
      return t`It is Ready, but gets no tasks while it is drained.`;
    case 'pause':
      return t`It is Ready, but gets no new tasks while it is paused.`;
  }
}

export function describeRejoined({ name: node, role }: ReturnedNode): string {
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
