/**
 * Works out what the caption says while the swarm deals with nodes that fail, are cut off or leave. Such an account is
 * a story (`detected-story.ts`), and nodes that go together share one. After a power cut on node2, its steps are:
 *
 *   node-fails    "node2 is powered off."                                    `failureStep`
 *   heartbeats    "The leader waits before it gives up on node2."            `heartbeatStep`
 *   down          "node2 is marked Down."                                    `downStep`
 *   rescheduled   "The scheduler places web.2 on node3."                     `replacementStatus`
 *   (the recap)   "All services run normally without node2."                `outcomeOf`
 *
 * If node2 was the leader, the steps of an election (`election.ts`) come before the wait for its heartbeats.
 * Each call derives the current step anew from `situation` (a snapshot with its history) and `found` (the detected
 * problems). It returns only data, which `words.ts` turns into sentences.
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

/** The wait for heartbeats is paced this much past its deadline, so that the leader can store the Down state. */
const COMMIT_TIME = 0.01 * SECOND;
/** A leader that can commit has replaced the tasks of a Down node within this time. */
const ASSIGNED_WITHIN = 3 * SECOND;
/** Nodes marked Down within this time share a story. Each has its own heartbeat, so their deadlines differ. */
const DEADLINES_APART = 8 * SECOND;

/** The real time, in milliseconds, for reading each caption. */
const READ_MS = { failed: 3000, heartbeats: 3800, down: 3000 };
/** The simulated time that placing the replacement tasks usually takes. */
const PLACING_SECONDS = 0.055;
/** The simulated time to expect for the wait for heartbeats if no deadline lies ahead. */
const USUAL_HEARTBEAT_WAIT = 12 * SECOND;

/** `outage` is the host's fault, such as `power`, or null if none is known. `node` is the managers' entry for it. */
interface LostNode extends AbsentNode {
  /** The event that began its outage or, without a known outage, that marked it Down. */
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
  const lost = situation.absent.flatMap((node) => asLostNode(node, situation, found) ?? []);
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

/** Adds the times of the loss to an absent node. Returns null if its absence gets no story. */
function asLostNode(absent: AbsentNode, situation: Situation, found: FindingSet): LostNode | null {
  if (isFromRefusedJoin(absent, situation.history)) return null;
  // A node whose heartbeats come late because of a wrong clock is marked Down and returns every few seconds.
  if (!absent.outage && silencingClock(absent.name, situation, found)) return null;
  const isDown = absent.node?.state === 'down';
  const down = isDown ? (situation.history.node(absent.id)?.down ?? null) : null;
  const began = absent.outage ? (absent.silentSince ?? absent.since) : down;
  // A node that was Down already changes nothing by failing in another way.
  const wasDownAlready = isDown && (down === null || isAfter(began, down));
  if (!canStartStory(began, situation) || wasDownAlready || found.get(absent.id, 'node-rejoining')) return null;
  return { ...absent, began, down };
}

/** Finds out whether one of the nodes was the leader when it failed, and who has led since. */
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

  const statusUnderLeader = (): InProgress | Ended | Dormant | null =>
    heartbeatStep(loss, action, hasElection, awaited, situation) ??
    (down && replacementStatus(loss, down, tasks, situation, found));
  // Without a status, the story is dormant: it has no caption, and only says until when it lasts.
  const status =
    failureOrElectionStep(loss, action, hasElection, situation, found) ??
    (situation.hasLeader ? statusUnderLeader() : null);
  const areAllDown = down && nodes.every((node) => node.down);
  return {
    trigger,
    action,
    actions: actionsOf(loss, situation),
    isResumed: tasks.wasStuck,
    steps,
    nodes: nodes.map(({ name }) => name),
    findings: nodes.map(({ id }) => found.absenceOf(id)),
    ...(status ?? { lastsUntil: areAllDown ? replacedAt(tasks, down) : Number.POSITIVE_INFINITY }),
  };
}

/**
 * Returns the step before the wait for heartbeats, or null. If the leader was lost, the first that applies wins: votes
 * under way, the failure itself, and then the new leader's first seconds or else the wait for an election timeout.
 */
function failureOrElectionStep(
  loss: Loss,
  action: EventRef,
  hasElection: boolean,
  situation: Situation,
  found: FindingSet,
): InProgress | null {
  const { leaderLost, won } = loss;
  if (!leaderLost || !hasElection || !isLatestElection(won, situation))
    return failureStep(loss, action, situation, found);
  return (
    votingStep(leaderLost, situation) ??
    failureStep(loss, action, situation, found) ??
    (won ? takeoverStep(won, situation) : timerStep(leaderLost, introEnd(action, situation), situation))
  );
}

/** Lists what happened to each node. If they are Down because the only manager is disconnected, that comes first. */
function actionsOf({ nodes }: Loss, { reach }: Situation): StoryAction[] {
  const manager = nodes[0].outage === null && disconnectedManager(reach);
  const nodeActions = nodes.map(({ name, outage }): StoryAction => ({ kind: outage ?? 'down', name }));
  return manager ? [{ kind: 'cable', name: manager.name }, ...nodeActions] : nodeActions;
}

/** Returns true if the node's heartbeat was overdue before it failed, so that its failure starts no new wait. */
function wasSilentBefore({ id, node, began, down }: LostNode, { history }: Situation): boolean {
  const { silence } = node ?? {};
  // The deadline is `periods` heartbeats after the last one, so this is one heartbeat period and a second of slack.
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
  const hasElectionBegun =
    leaderLost &&
    (won || history.raft.campaigns.some(({ id, candidate }) => id > action.id && candidate !== mostImportant.name));
  if (!mostImportant.outage || now >= until || hasElectionBegun || nodes.some(({ down }) => down)) return null;
  if (!leaderLost && wasSilentBefore(mostImportant, situation)) return null;
  // The loss of the quorum has its own story.
  if ((found.ofCluster('quorum-lost', 'no-manager')?.since.id ?? 0) >= trigger.id) return null;
  const { outage, role } = mostImportant;
  const isAlike = nodes.every((node) => node.outage === outage);
  const rejoining = reach.group.filter(({ nodeId }) => found.get(nodeId, 'node-rejoining')).map(({ name }) => name);
  const quorumNeedsRejoining = rejoining.length > 0 && reach.group.length - rejoining.length < reach.needed;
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
      ...(quorumNeedsRejoining && { awaited: rejoining }),
    },
    pacing: timedPacing(`failed ${action.id}`, action.at, until, READ_MS.failed),
  };
}

/**
 * Returns the step in which the leader waits for missing heartbeats, or null once this story's nodes are all Down.
 * `allAwaited` are the nodes that it waits for in any story.
 */
function heartbeatStep(
  { nodes }: Loss,
  action: EventRef,
  hasElection: boolean,
  allAwaited: readonly LostNode[],
  situation: Situation,
): InProgress | null {
  const deadline = ({ node }: LostNode): number => node?.silence?.downAt ?? Number.POSITIVE_INFINITY;
  // Sorts by comparing, because subtracting two infinite deadlines would give NaN.
  const awaited = nodes
    .filter(({ down }) => !down)
    .sort((a, b) => Number(deadline(a) > deadline(b)) - Number(deadline(a) < deadline(b)));
  const [first] = awaited;
  if (!first) return null;
  const leadership = situation.history.raft.lastLeadership;
  // The step runs from the end of the opening step, or of a new leader's first seconds, to the last node's deadline.
  const since = Math.max(
    action.at + INTRO_SPAN,
    leadership && leadership.id > action.id ? leadership.at + REGISTRATION_TIME : 0,
  );
  const until = Math.max(0, ...awaited.map(({ node }) => node?.silence?.downAt ?? 0));
  const seconds = until > since ? toSeconds(until - since) : null;
  const { running, counted } = countRunningTasks(situation);
  const names = [...new Set(allAwaited.map(({ name }) => name))];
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
      running,
      counted,
      ...(situation.servicesWithStaleCount.size > 0 && { hasStaleCount: true }),
    },
    pacing: {
      ...(seconds === null
        ? { key, readMs: READ_MS.heartbeats, span: USUAL_HEARTBEAT_WAIT, change: 'elections' }
        : timedPacing(key, since, until + COMMIT_TIME, READ_MS.heartbeats)),
      isWait: true,
    },
  };
}

/** Counts the tasks that really run, and those that the managers count, which include the dead ones of silent nodes. */
function countRunningTasks(situation: Situation): { running: number; counted: number } {
  const { services } = situation.snapshot;
  const jobTasks = services
    .flatMap(({ id }) => situation.tasks.completing(id))
    .filter(({ nodeId }) => situation.nodeWithId(nodeId)?.state !== 'down');
  let [running, counted] = [0, jobTasks.length];
  for (const { count, believed } of situation.assessment.services.values()) {
    running += count;
    counted += believed;
  }
  return { running, counted };
}

const hasPlacedSuccessor = (record: TaskRecord): boolean => successorsOf(record).some(({ nodeId }) => nodeId !== null);

function isHealthy(situation: Situation, found: FindingSet): boolean {
  return (
    situation.snapshot.services.length > 0 &&
    found.all.every(allowsRecovery) &&
    situation.snapshot.services.every((service) => isJob(service) || situation.runningCount(service) >= service.desired)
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
  const isRecent = situation.now - down.at < STALLED_AFTER;
  const isPlacing = tasks.unfilled > 0 || (tasks.pending.length > 0 && !staysStuck(tasks.pending, tasks, situation));
  if (isRecent && isPlacing && tasks.replaced.some(mayBeReplaced))
    return downStep(loss, down, tasks.replaced.filter(mayBeReplaced), situation);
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

/** A task's `left` is set if its restart policy allows no replacement. */
const mayBeReplaced = ({ left }: TaskRecord): boolean => !left;

/** Returns the step "node2 is marked Down". It names one node that had tasks, if possible the last to go Down. */
function downStep({ nodes }: Loss, down: EventRef, replaced: readonly TaskRecord[], situation: Situation): InProgress {
  const withTasks = nodes.filter(({ id }) => replaced.some(({ nodeId }) => nodeId === id));
  const named = withTasks.find((node) => node.down === down) ?? withTasks.at(-1) ?? nodes[0];
  const tasks = replaced.filter(({ nodeId }) => nodeId === named.id).map((record) => nameOfRecord(record, situation));
  const isHeldUp = situation.now - down.at > ASSIGNED_WITHIN && !replaced.some(hasPlacedSuccessor);
  return {
    step: 'down',
    cause: down.id,
    since: down.at,
    phase: {
      is: 'down',
      node: named.name,
      seconds: named.outage ? toSeconds((named.down ?? down).at - named.began.at) : null,
      hasLeft: named.outage === 'left',
      isCutOff: named.outage === 'partition' || named.outage === 'cable' || named.wasCutOff === true,
      tasks,
      ...(hasRejoinedAsNewNode(named, situation) && { isOldEntry: true }),
      ...(isHeldUp && { isHeldUp }),
    },
    pacing: schedulingPacing(`down ${down.id}`, READ_MS.down, PLACING_SECONDS),
  };
}

/** Collects the data for the recap: who leads now, where the tasks went, and what is still wrong. */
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
