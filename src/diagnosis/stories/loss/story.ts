/**
 * Detects the story (the caption's steps) of nodes that fail, are cut off or leave. If one was the leader, the others
 * elect a new one. The leader waits for the nodes, marks them Down and replaces their tasks. Nodes that go
 * together share a story.
 */

import type { Micros } from '../../../protocol/events.ts';
import type { StoryAction, StoryOutcome, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, isAfter, latest, SECOND, toSeconds } from '../../facts/history/event-ref.ts';
import type { Leadership } from '../../facts/history/raft-history.ts';
import { successorsOf, type TaskRecord } from '../../facts/history/task-record.ts';
import {
  type AbsentNode,
  disconnectedManager,
  hasDeparted,
  hasRejoinedAsNewNode,
  isFromRefusedJoin,
} from '../../facts/situation/absent-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { watchedLoss } from '../../facts/situation/watched-loss.ts';
import { silencingClock } from '../../findings/clock-wrong/rule.ts';
import { allowsRecovery } from '../../findings/finding-traits.ts';
import { hasBadLink } from '../../findings/link-degraded/rule.ts';
import type { FindingSet } from '../../findings/rule.ts';
import {
  canStartStory,
  type DetectedStory,
  type Dormant,
  EMPTY_NODES_OUTCOME,
  type Ended,
  groupIntoBursts,
  INTRO_SPAN,
  type InProgress,
  STALLED_AFTER,
  type StoryDetector,
  schedulingPacing,
  timedPacing,
} from '../detected-story.ts';
import {
  electionOf,
  isLatestElection,
  nextTimeout,
  REGISTRATION_TIME,
  takeoverStep,
  timerStep,
  votingStep,
} from '../election.ts';
import { type Replacement, replacedAt, replacementOf, reschedulingStep, staysStuck } from '../replacement.ts';
import { nameOfRecord, placementsOf, problemOf } from '../slot-progress.ts';

/** The leader has stored a decision within this time. */
const COMMIT_TIME = 0.01 * SECOND;
/** A leader that can commit has replaced the tasks of a Down node within this time. */
const ASSIGNED_WITHIN = 3 * SECOND;
/** Nodes that fall silent together are marked Down within this time, because each has its own heartbeat. */
const DEADLINES_APART = 8 * SECOND;

/** The real time, in milliseconds, for reading each caption. */
const READ_MS = { failed: 3000, heartbeats: 3800, down: 3000 };
/** The simulated time that placing the replacement tasks usually takes. */
const PLACING_SECONDS = 0.055;

interface LostNode extends AbsentNode {
  /** Its outage, or when it was marked Down if the outage is unknown. */
  began: EventRef;
  /** When the leader marked it Down. Null while the leader still waits for it. */
  down: EventRef | null;
}

/** The nodes that share one story. `trigger` is the first of their failures, and `action`, below, the last. */
interface Loss {
  nodes: [LostNode, ...LostNode[]];
  trigger: EventRef;
  /** The lost leader's failure, if one of the nodes was the leader. */
  leaderLost: EventRef | null;
  /** The next leader's time in office, once one has been elected after `leaderLost`. */
  won: Leadership | undefined;
}

export const lossStories: StoryDetector = (situation, found) => {
  const lost = situation.absent.flatMap((node): LostNode | [] => {
    if (isFromRefusedJoin(node, situation.history)) return [];
    // Such a node is marked Down and returns every few seconds.
    if (!node.outage && silencingClock(node.name, situation, found)) return [];
    const down = node.node?.state === 'down' ? (situation.history.node(node.id)?.down ?? null) : null;
    const began = node.outage ? (node.silentSince ?? node.since) : down;
    // A node that was Down already changes nothing by failing in another way.
    const changesState = node.node?.state !== 'down' || (down !== null && !isAfter(began, down));
    return canStartStory(began, situation) && changesState && !found.get(node.id, 'node-rejoining')
      ? { ...node, began, down }
      : [];
  });
  // Nodes with a known fault (`outage`) are grouped apart from those that the leader has merely marked Down.
  const bursts = (hasOutage: boolean, gap: Micros): Loss['nodes'][] =>
    groupIntoBursts(
      lost.filter(({ outage }) => (outage !== null) === hasOutage),
      ({ began }) => began,
      gap,
    );
  const awaited = lost.filter(({ down }) => !down).sort((a, b) => a.began.id - b.began.id);
  return [...bursts(true, SECOND), ...bursts(false, DEADLINES_APART)].map((nodes) =>
    lossStory(lossOf(nodes, situation), awaited, situation, found),
  );
};

function lossOf(nodes: Loss['nodes'], { history: { raft } }: Situation): Loss {
  const leader = nodes.find(({ name, began, outage }) => {
    const leadership = raft.before(began);
    return outage && leadership?.leader === name && !isAfter(began, leadership.ended ?? began);
  });
  const leaderLost = leader?.began ?? null;
  return { nodes, trigger: nodes[0].began, leaderLost, won: leaderLost ? raft.after(leaderLost) : undefined };
}

/** `awaited` are the lost nodes of all stories that are not Down yet. */
function lossStory(loss: Loss, awaited: readonly LostNode[], situation: Situation, found: FindingSet): DetectedStory {
  const { nodes, trigger, leaderLost, won } = loss;
  const action = latest(nodes.map(({ began }) => began)) ?? trigger;
  const down = latest(nodes.map((node) => node.down));
  const nodeIds = nodes.map(({ id }) => id);
  const tasks = replacementOf(nodeIds, trigger, null, situation, found);
  // An earlier leader that never learned of the lost one can lead on without an election.
  const hasElection = leaderLost !== null && (won ? !won.forced : !situation.hasLeader);
  const steps: StoryStep[] = [];
  const waitSteps: StoryStep[] = hasElection ? ['timers', 'election'] : ['heartbeats'];
  if (nodes[0].outage) steps.push(firstStep(loss), ...waitSteps);
  steps.push('down');
  if (tasks.replaced.length > 0) steps.push('rescheduled');

  const election = hasElection && isLatestElection(won, situation) ? leaderLost : null;
  // The first step that applies wins: votes under way, the failure itself, the wait for an election timeout, a new
  // leader's first seconds, the wait for heartbeats, and the replacement of the tasks. With none, the story is dormant:
  // it has no caption, only `lastsUntil`.
  const status =
    (election && votingStep(election, situation)) ??
    failureStep(loss, action, situation, found) ??
    (election && !won ? timerStep(election, introEnd(action, situation), situation) : null) ??
    (election && takeoverStep(won, situation)) ??
    (situation.hasLeader
      ? (heartbeatStep(loss, action, hasElection, awaited, situation) ??
        (down && replacementStatus(loss, down, tasks, situation, found)))
      : null);
  const isOver = down && nodes.every((node) => node.down);
  return {
    trigger,
    action,
    actions: actionsOf(loss, situation),
    isResumed: tasks.wasStuck,
    steps,
    nodes: nodes.map(({ name }) => name),
    findings: nodes.map(({ id }) => found.absenceOf(id)),
    ...(status ?? { lastsUntil: isOver ? replacedAt(tasks, down) : Number.POSITIVE_INFINITY }),
  };
}

/** Returns the actions. If the only manager is disconnected, that is the reason why it marks the others Down. */
function actionsOf({ nodes }: Loss, { reach }: Situation): StoryAction[] {
  const manager = nodes[0].outage === null && disconnectedManager(reach);
  const nodeActions = nodes.map(({ name, outage }): StoryAction => ({ kind: outage ?? 'down', name }));
  return manager ? [{ kind: 'cable', name: manager.name }, ...nodeActions] : nodeActions;
}

/** Returns true if the node's heartbeat was overdue before it failed, so that its failure starts no new wait. */
function wasSilentBefore({ id, node, began, down }: LostNode, { history }: Situation): boolean {
  const { silence } = node ?? {};
  const nextHeartbeatDue = silence && silence.heardAt + (silence.downAt - silence.heardAt) / silence.periods + SECOND;
  const overdueAt = down ? history.node(id)?.overdueAt : nextHeartbeatDue;
  return began.at > (overdueAt ?? Number.POSITIVE_INFINITY);
}

function firstStep({ nodes, leaderLost }: Loss): StoryStep {
  if (nodes.every(({ outage }) => outage === 'left')) return 'node-leaves';
  if (nodes.every(({ outage }) => outage === 'partition')) return 'partition';
  return leaderLost ? 'leader-fails' : 'node-fails';
}

/**
 * Returns when the opening step (`failureStep`) ends. It takes at most a third of the time until the next election
 * timeout, and leaves the rest to the step that explains the timers.
 */
function introEnd(action: EventRef, { reach }: Situation): Micros {
  const timeout = reach.leader === null && reach.hasQuorum ? nextTimeout(reach) : undefined;
  return action.at + Math.min(INTRO_SPAN, Math.round(((timeout?.at ?? Number.POSITIVE_INFINITY) - action.at) / 3));
}

/** Returns the opening step, such as "node2 is powered off", or null once its time is up or the swarm has reacted. */
function failureStep(loss: Loss, action: EventRef, situation: Situation, found: FindingSet): InProgress | null {
  const { nodes, trigger, leaderLost, won } = loss;
  const { now, history, reach } = situation;
  // The timers of an election that is under way keep changing, so only the leader's loss is timed by them.
  const until = leaderLost ? introEnd(action, situation) : action.at + INTRO_SPAN;
  const mostImportant =
    nodes.find(({ began }) => began === leaderLost) ?? nodes.find(({ role }) => role === 'manager') ?? nodes[0];
  const hasVoted =
    leaderLost &&
    (won || history.raft.campaigns.some(({ id, candidate }) => id > action.id && candidate !== mostImportant.name));
  if (!mostImportant.outage || now >= until || hasVoted || nodes.some(({ down }) => down)) return null;
  if (!leaderLost && wasSilentBefore(mostImportant, situation)) return null;
  // The loss of the quorum has its own story.
  if ((found.ofCluster('quorum-lost', 'no-manager')?.since.id ?? 0) >= trigger.id) return null;
  const { outage, role } = mostImportant;
  const isAlike = nodes.every((node) => node.outage === outage);
  const rejoining = reach.group.filter(({ nodeId }) => found.get(nodeId, 'node-rejoining')).map(({ name }) => name);
  return {
    step: firstStep(loss),
    cause: action.id,
    phase: {
      is: 'failed',
      nodes: nodes.map(({ name }) => name),
      outage,
      isAlike,
      role: leaderLost ? 'leader' : role,
      quorum: situation.quorum,
      leader: reach.leader,
      ...(hasBadLink(reach.group, situation.snapshot.links) && { isDoubtful: true }),
      ...(rejoining.length > 0 && reach.group.length - rejoining.length < reach.needed && { awaited: rejoining }),
    },
    pacing: timedPacing(`failed ${action.id}`, action.at, until, READ_MS.failed),
  };
}

/**
 * Returns the step in which the leader waits for missing heartbeats, or null once this story's nodes are all Down.
 * `all` are the nodes that it waits for in any story.
 */
function heartbeatStep(
  { nodes }: Loss,
  action: EventRef,
  hasElection: boolean,
  all: readonly LostNode[],
  situation: Situation,
): InProgress | null {
  const deadline = ({ node }: LostNode): number => node?.silence?.downAt ?? Number.POSITIVE_INFINITY;
  const awaited = nodes
    .filter(({ down }) => !down)
    .sort((a, b) => Number(deadline(a) > deadline(b)) - Number(deadline(a) < deadline(b)));
  const [first] = awaited;
  if (!first) return null;
  const { snapshot, history } = situation;
  const leadership = history.raft.lastLeadership;
  const since = Math.max(
    action.at + INTRO_SPAN,
    leadership && leadership.id > action.id ? leadership.at + REGISTRATION_TIME : 0,
  );
  const until = Math.max(0, ...awaited.map(({ node }) => node?.silence?.downAt ?? 0));
  const seconds = until > since ? toSeconds(until - since) : null;
  const jobTasks = snapshot.services
    .flatMap(({ id }) => situation.tasks.completing(id))
    .filter(({ nodeId }) => situation.nodeWithId(nodeId)?.state !== 'down');
  // The managers still count the tasks of a silent node as running, although they may be dead.
  const counted = snapshot.services.reduce((sum, { running }) => sum + running, jobTasks.length);
  // The managers' count leaves out the tasks of removed services.
  const dead = situation.deadTasks.filter(({ task }) => situation.serviceWithId(task.serviceId));
  const names = [...new Set(all.map(({ name }) => name))];
  const key = `heartbeats ${action.id} ${leadership?.id}`;
  return {
    step: hasElection ? 'down' : 'heartbeats',
    cause: first.began.id,
    since,
    phase: {
      is: 'heartbeats',
      node: first.name,
      ...(names.length > 1 && { awaited: names }),
      hasLeft: first.outage === 'left',
      ...(hasRejoinedAsNewNode(first, situation) && { isOldEntry: true }),
      seconds,
      running: counted - dead.length,
      counted,
      ...(situation.servicesWithStaleCount.size > 0 && { hasStaleCount: true }),
    },
    pacing: {
      ...(seconds === null
        ? { key, readMs: READ_MS.heartbeats, span: 12 * SECOND, change: 'elections' }
        : timedPacing(key, since, until + COMMIT_TIME, READ_MS.heartbeats)),
      isWait: true,
    },
  };
}

const hasPlacedSuccessor = (record: TaskRecord): boolean => successorsOf(record).some(({ nodeId }) => nodeId !== null);

function isHealthy({ snapshot }: Situation, found: FindingSet): boolean {
  return (
    found.all.every(allowsRecovery) &&
    snapshot.services.every((service) => isJob(service) || (service.live ?? service.running) >= service.desired)
  );
}

/** One problem often reveals the next, so a swarm has recovered only once the visitors have had none for this long. */
const CALM_FOR = 5 * SECOND;

const areVisitorsAffected = (trigger: EventRef, { snapshot, now }: Situation): boolean =>
  (snapshot.visitors?.troubles ?? []).some(
    ({ worsenedAt, endedAt }) => worsenedAt >= trigger.at && now - (endedAt ?? now) < CALM_FOR,
  );

/** Returns true while the background (`ambient`) clients wait for a request sent to a node before it was Down. */
function areClientsWaiting({ nodes }: Loss, { snapshot }: Situation): boolean {
  const waiting = snapshot.network?.loads.find(({ ambient }) => ambient)?.overall?.waiting ?? [];
  return nodes.some(({ name, down }) => down && waiting.some(({ host, sentAt }) => host === name && sentAt <= down.at));
}

/**
 * Returns the status after the nodes were marked Down: first replacement tasks are placed, then they start, and then
 * the story ends. It ends as `stuck` if a problem (`obstacle`) keeps a slot empty.
 */
function replacementStatus(
  loss: Loss,
  down: EventRef,
  tasks: Replacement,
  situation: Situation,
  found: FindingSet,
): InProgress | Ended | Dormant {
  const { nodes } = loss;
  const { now } = situation;
  const isRecent = now - down.at < STALLED_AFTER;
  const isPlacing = tasks.unfilled > 0 || (tasks.pending.length > 0 && !staysStuck(tasks.pending, tasks, situation));
  // A task's `left` is set if its restart policy allows no replacement.
  if (isRecent && isPlacing && tasks.replaced.some(({ left }) => !left)) {
    const replaced = tasks.replaced.filter(({ left }) => !left);
    const hosts = nodes.filter(({ id }) => replaced.some(({ nodeId }) => nodeId === id));
    const last = hosts.find((node) => node.down === down) ?? hosts.at(-1) ?? nodes[0];
    const names = replaced.filter(({ nodeId }) => nodeId === last.id).map((record) => nameOfRecord(record, situation));
    const isHeldUp = now - down.at > ASSIGNED_WITHIN && !replaced.some(hasPlacedSuccessor);
    return {
      step: 'down',
      cause: down.id,
      since: down.at,
      phase: {
        is: 'down',
        node: last.name,
        seconds: last.outage ? toSeconds((last.down ?? down).at - last.began.at) : null,
        hasLeft: last.outage === 'left',
        isCutOff: last.outage === 'partition' || last.outage === 'cable' || last.wasCutOff === true,
        tasks: names,
        ...(hasRejoinedAsNewNode(last, situation) && { isOldEntry: true }),
        ...(isHeldUp && { isHeldUp }),
      },
      pacing: schedulingPacing(`down ${down.id}`, READ_MS.down, PLACING_SECONDS),
    };
  }
  const starting = isRecent ? reschedulingStep(tasks, 'rescheduled', down.id, situation) : null;
  if (starting) return starting;
  const { obstacle } = tasks;
  const outcome = outcomeOf(loss, down, tasks, situation, found);
  const isUnfinished =
    tasks.isInterrupted || tasks.isIncomplete || tasks.unfilled + tasks.pending.length + tasks.starting.length > 0;
  if (isUnfinished && !obstacle) return { lastsUntil: replacedAt(tasks, down), outcome };
  return {
    ended: latest([down, tasks.lastStart]) ?? down,
    stuck: obstacle && { at: 'rescheduled', finding: obstacle },
    outcome,
  };
}

function outcomeOf(
  loss: Loss,
  down: EventRef,
  tasks: Replacement,
  situation: Situation,
  found: FindingSet,
): StoryOutcome {
  const { nodes, trigger, leaderLost, won } = loss;
  const machines = nodes.flatMap(({ machine, outage }) => (machine && !hasDeparted(outage) ? machine : []));
  const rejoined = nodes.filter((node) => hasRejoinedAsNewNode(node, situation)).map(({ name }) => name);
  const stillRunning = situation.countOldContainers(machines);
  const nodeIds = nodes.map(({ id }) => id);
  const watched = watchedLoss(nodeIds, situation);
  const hasRecovered =
    stillRunning + tasks.jobTasks === 0 &&
    !watched.mayStillRun &&
    isHealthy(situation, found) &&
    !areVisitorsAffected(trigger, situation);
  return {
    ...EMPTY_NODES_OUTCOME,
    election:
      won && leaderLost && !won.forced && !won.ended && won.leader === situation.reach.leader
        ? electionOf(won, leaderLost, situation)
        : null,
    down: {
      nodes: nodes.map(({ name }) => name),
      seconds: nodes[0].outage ? toSeconds(down.at - trigger.at) : null,
      left: nodes.every(({ outage }) => outage === 'left'),
    },
    ...(nodes.some(({ outage, role }) => outage === 'left' && role === 'manager') && { leftAsManager: true }),
    stillRunning,
    ...(situation.isWatched && { watched }),
    ...(hasRecovered && { hasRecovered }),
    ...(areClientsWaiting(loss, situation) && { hasWaitingRequests: true }),
    ...(rejoined.length > 0 && { rejoined }),
    moved: placementsOf(tasks.started),
    ...(tasks.lastStart && isAfter(down, tasks.lastStart) && { hasMovedEarlier: true }),
    ...(nodes.some(({ id }) => situation.tasks.countOn(id) > 0) && { hadTasks: true }),
    globalTasks: tasks.globalTasks,
    ...(tasks.jobTasks > 0 && { jobTasks: tasks.jobTasks }),
    problem: problemOf(tasks.obstacle),
  };
}
