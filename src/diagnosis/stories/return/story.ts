/**
 * Detects the story (the caption's steps) of nodes that return or a partition that heals. The nodes rejoin, and nothing
 * is rebalanced. A returning manager can also restore the quorum, or unseat the leader with the higher term that it
 * reached while it was cut off.
 */

import type { Micros } from '../../../protocol/events.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import type { ReturnedNode, StoryAction, StoryStep } from '../../../protocol/story.ts';
import { heldUpUntil } from '../../assessment/backoff.ts';
import { type EventRef, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import type { Leadership } from '../../facts/history/raft-history.ts';
import { predecessorOf } from '../../facts/history/task-record.ts';
import { BOOT_TIME, REJOINS_WITHIN, type ReturnedMachine } from '../../facts/situation/returned-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import { faultyPairsOf } from '../../findings/link-pairs.ts';
import type { FindingEntry, FindingSet } from '../../findings/rule.ts';
import {
  canStartStory,
  type DetectedStory,
  EMPTY_NODES_OUTCOME,
  type Ended,
  EXPLANATION_SPAN,
  groupIntoBursts,
  INTRO_SPAN,
  type InProgress,
  type StoryDetector,
  schedulingPacing,
  timedPacing,
} from '../detected-story.ts';
import {
  electionOf,
  isLatestElection,
  REGISTRATION_TIME,
  steppedDownPhase,
  takeoverStep,
  timerStep,
  votingStep,
} from '../election.ts';
import { replacementOf } from '../replacement.ts';
import { isDelayed, problemOf, repeatedFailureOf, sortTasks, taskNameFields } from '../slot-progress.ts';

/** The real time, in milliseconds, for reading each caption. */
const READ_MS = { returning: 3000, backoff: 5000, unseating: 5000, rejoined: 4000, recovering: 3000 };

interface NodeReturn {
  nodes: [ReturnedMachine, ...ReturnedMachine[]];
  /** The first of the nodes' repairs. `action` is the last. */
  trigger: EventRef;
  action: EventRef;
  /** The leadership that ended because a returning manager had a higher term. */
  unseated: Leadership | undefined;
  /** Set if the return is followed by an election: the event that it is timed from. */
  election: EventRef | null;
  /** The time in office of that election's winner, once there is one. */
  won: Leadership | undefined;
}

export const returnStories: StoryDetector = (situation, found) =>
  groupIntoBursts(
    situation.returned.filter(({ repaired }) => canStartStory(repaired, situation)),
    ({ repaired }) => repaired,
    SECOND,
  ).map((nodes) => returnStory(returnOf(nodes, situation), situation, found));

function returnOf(nodes: NodeReturn['nodes'], situation: Situation): NodeReturn {
  const { raft } = situation.history;
  const trigger = nodes[0].repaired;
  const action = latest(nodes.map(({ repaired }) => repaired)) ?? trigger;
  const managers = new Set(
    nodes.filter(({ machine }) => machine.role === 'manager').map(({ machine }) => machine.name),
  );
  const before = managers.size > 0 ? raft.before(trigger) : undefined;
  const unseated = before && wasUnseated(before, trigger, managers, situation) ? before : undefined;
  const isLeaderless = before && wasLeaderless(before, trigger, managers, situation);
  const leaderlessSince = isLeaderless ? trigger : null;
  const since = unseated ? unseated.ended : leaderlessSince;
  // A forced cluster has its own story.
  const election = since && !raft.after(since)?.forced ? since : null;
  return { nodes, trigger, action, unseated, election, won: election ? raft.after(election) : undefined };
}

/** Returns true if the leader stepped down to a term that one of the returning managers had reached. */
function wasUnseated(
  { leader, term, ended, steppedDownTo }: Leadership,
  trigger: EventRef,
  managers: ReadonlySet<string>,
  { history }: Situation,
): boolean {
  if (managers.has(leader) || !isAfter(ended, trigger) || (steppedDownTo ?? 0) <= term) return false;
  return history.raft.campaigns.some((campaign) => campaign.term === steppedDownTo && managers.has(campaign.candidate));
}

/** Returns true if the last leader was gone at the time of the return, or is itself returning and no longer leads. */
function wasLeaderless(
  { leader, ended, hasFailed }: Leadership,
  trigger: EventRef,
  managers: ReadonlySet<string>,
  { absent }: Situation,
): boolean {
  if (ended && isAfter(trigger, ended)) return true;
  const gone = absent.find(({ name, outage }) => name === leader && outage);
  if (gone) return gone.since !== null && isAfter(trigger, gone.since);
  return managers.has(leader) && ended !== null && !hasFailed && ended.at - trigger.at < REJOINS_WITHIN;
}

function returnStory(story: NodeReturn, situation: Situation, found: FindingSet): DetectedStory {
  const { nodes, trigger, action, unseated, election, won } = story;
  const { now, reach, snapshot } = situation;
  const steps: StoryStep[] = [nodes.every(({ isHealed }) => isHealed) ? 'heals' : 'returns'];
  const isElecting = election !== null && (won !== undefined || (reach.hasQuorum && !situation.hasLeader));
  if (isElecting) steps.push(unseated ? 'unseated' : 'timers', 'election');
  steps.push('rejoins');
  const hasTasks = snapshot.services.some(({ desired, completed = 0 }) => desired > completed);
  if (hasTasks) steps.push('no-rebalance');

  const rejoined = nodes.every((node) => node.rejoined) ? latest(nodes.map((node) => node.rejoined)) : null;
  const isBooting =
    situation.lastInput !== 'unknown' &&
    (now < action.at + BOOT_TIME || nodes.some(({ machine }) => machine.daemon === 'starting'));
  const isCurrent = election && isLatestElection(won, situation);
  const electionStep = (): InProgress | null =>
    isCurrent
      ? (votingStep(election, situation) ??
        (won ? takeoverStep(won, situation) : leaderlessStep(story, election, situation)))
      : null;
  const arriving = (): InProgress | null =>
    now - action.at < REJOINS_WITHIN
      ? { ...returningStep(story, situation), step: isElecting ? 'rejoins' : (steps[0] ?? 'returns') }
      : null;
  const underLeader = (): InProgress | Ended | null =>
    rejoined ? statusAfterRejoin(story, rejoined, steps, hasTasks, situation, found) : arriving();
  const awaitsMajority =
    !won && !rejoined && reach.backoff.majorityAt !== null && backoffEnd(story, situation) !== null;
  // The first step that applies wins: the hosts boot or TCP keeps a majority apart, the managers elect a leader, and
  // then, under a leader, the nodes are on their way (`arriving`) or have rejoined. With none, the story has no caption,
  // only `lastsUntil`.
  const status =
    ((isBooting || awaitsMajority) && !unseated
      ? { ...returningStep(story, situation), step: steps[0] ?? 'returns' }
      : null) ??
    electionStep() ??
    (situation.hasLeader ? underLeader() : null);
  const findings = nodes.flatMap(({ machine }) =>
    found.about(machine.nodeId).filter(({ code }) => code === 'node-rejoining' || code === 'node-idle'),
  );
  const actions = nodes.map(
    ({ machine, isHealed }): StoryAction => ({ kind: isHealed ? 'heal' : 'return', name: machine.name }),
  );
  const lastsUntil = rejoined ? rejoined.at + EXPLANATION_SPAN : action.at + REJOINS_WITHIN;
  return { trigger, action, actions, steps, findings, ...(status ?? { lastsUntil }) };
}

/** Returns until when TCP's backoff holds up the return, or null if that is too short to be worth a caption. */
function backoffEnd({ nodes, action }: NodeReturn, { reach }: Situation): Micros | null {
  const names = nodes.map(({ machine }) => machine.name);
  const until = heldUpUntil(reach.backoff, names);
  return until !== null && until - action.at > EXPLANATION_SPAN ? until : null;
}

/**
 * Returns the step in which the nodes are back but have not rejoined: `healed` for restored links, else `returning`.
 */
function returningStep(story: NodeReturn, situation: Situation): Omit<InProgress, 'step'> {
  const { nodes, action } = story;
  const { now, reach, history, snapshot } = situation;
  const names = nodes.map(({ machine }) => machine.name);
  const leaderTerm = reach.group.find(({ name }) => name === reach.leader)?.raft?.term;
  // `ahead` is a returning manager with a higher term than the leader's. One that is no longer a member unseats nobody.
  const [ahead = null] = nodes.flatMap(({ machine: { name, raft }, node }) =>
    raft && node?.manager && leaderTerm !== undefined && raft.term > leaderTerm
      ? { node: name, term: raft.term, leaderTerm }
      : [],
  );
  // They return as managers only if all are still members and have kept their Raft log.
  const isManager = nodes.every(({ machine: { role, name }, node, repaired }) => {
    const { logLost, logRenewed } = history.machine(name) ?? {};
    return role === 'manager' && node?.manager !== null && !logLost && !isAfter(logRenewed, repaired);
  });
  const isReconnected = ({ machine, repaired, isHealed }: ReturnedMachine): boolean =>
    isHealed || repaired === history.machine(machine.name)?.reconnected;
  const isPartial = faultyPairsOf(snapshot.links).cut.some(
    ({ from, to }) => names.includes(from) || names.includes(to),
  );
  // The warning of a higher term is read first.
  const waitsFrom = action.at + (ahead ? INTRO_SPAN : BOOT_TIME);
  const until = now >= waitsFrom ? backoffEnd(story, situation) : null;
  const backoff = until !== null && { backoffSeconds: Math.round((until - action.at) / SECOND) };
  return {
    cause: action.id,
    phase:
      (ahead && nodes.some(isReconnected)) || nodes.every(({ isHealed }) => isHealed)
        ? { is: 'healed', nodes: names, ahead, ...(isPartial && { isPartial }), ...backoff }
        : {
            is: 'returning',
            nodes: names,
            isManager,
            ...(isManager && reach.total === 1 && { isOnlyManager: true }),
            ...backoff,
          },
    pacing:
      until !== null
        ? { ...timedPacing(`backoff ${action.id}`, waitsFrom, until, READ_MS.backoff), isWait: true }
        : {
            key: `returning ${action.id}`,
            readMs: ahead ? READ_MS.unseating : READ_MS.returning,
            span: BOOT_TIME,
            isWait: true,
            change: 'elections',
          },
  };
}

/** Returns the step that waits for an election timeout. If the leader was unseated, the step explains that. */
function leaderlessStep(
  { nodes, action, unseated }: NodeReturn,
  election: EventRef,
  situation: Situation,
): InProgress | null {
  const wait = timerStep(election, unseated ? election.at : action.at + BOOT_TIME, situation);
  if (!unseated || wait?.phase.is !== 'timers') return wait;
  const term = unseated.steppedDownTo ?? 0;
  if (situation.history.raft.campaigns.some((one) => one.id > election.id && one.term > term))
    return { ...wait, step: 'election' };
  const rival = situation.history.raft.campaigns.find(
    (one) => one.term === term && nodes.some(({ machine }) => machine.name === one.candidate),
  );
  return {
    ...wait,
    step: 'unseated',
    phase: steppedDownPhase(unseated.leader, rival),
    ...(wait.pacing && { pacing: { ...wait.pacing, readMs: READ_MS.unseating } }),
  };
}

/**
 * Shows that the nodes have rejoined, then any tasks that start because of that, and then the recap. Returns null while
 * there is nothing to show.
 */
function statusAfterRejoin(
  story: NodeReturn,
  rejoined: EventRef,
  steps: StoryStep[],
  hasTasks: boolean,
  situation: Situation,
  found: FindingSet,
): InProgress | Ended | null {
  const { nodes, action, unseated, election, won } = story;
  const { now, reach } = situation;
  const returned = nodes.map((node) => returnedNode(node, situation));
  const shownFrom = Math.max(rejoined.at, won ? won.at + REGISTRATION_TIME : 0);
  const recapAt = shownFrom + EXPLANATION_SPAN;
  const node = returned.at(-1);
  // The node is not called rejoined while a new leader still lists it as Unknown.
  if (now < recapAt && nodes.at(-1)?.node?.state === 'unknown') return null;
  if (node && now < recapAt)
    return {
      step: 'rejoins',
      cause: action.id,
      phase: { is: 'rejoined', node },
      pacing: timedPacing(`rejoined ${action.id}`, shownFrom, recapAt, READ_MS.rejoined),
    };

  const { starting, obstacle } = recoveryOf(story, recapAt, situation, found);
  const [first] = starting;
  if (first && now - rejoined.at < EXPLANATION_SPAN + RECOVERS_WITHIN)
    return {
      step: steps.at(-1) ?? 'rejoins',
      cause: first.lastEvent,
      since: recapAt,
      phase: {
        is: 'recovering',
        ...taskNameFields(starting),
        ...(isDelayed(starting) && { isHeld: true }),
        ...(starting.some(situation.awaitsRestartDelay) && { isDelayed: true }),
      },
      pacing: schedulingPacing(`recovering ${action.id}`, READ_MS.recovering, 1, true),
    };
  const winnerStillLeads = won && election && !won.ended && won.leader === reach.leader;
  return {
    ended: rejoined,
    toldAt: recapAt,
    outcome: {
      ...EMPTY_NODES_OUTCOME,
      election: winnerStillLeads ? electionOf(won, election, situation) : null,
      unseated: winnerStillLeads && unseated ? unseated.leader : null,
      problem: problemOf(obstacle),
      returned,
      ...(!hasTasks && { hasNoTasks: true }),
    },
  };
}

/**
 * Finds the tasks that start because of the return. A node that returns before it is marked Down reports that its
 * containers died, and those tasks are restarted. Others have waited for it. An update and the replacement of a task
 * that failed by itself have their own stories.
 */
function recoveryOf(
  { nodes, action }: NodeReturn,
  until: Micros,
  situation: Situation,
  found: FindingSet,
): { starting: TaskView[]; obstacle: FindingEntry | undefined } {
  const ids = nodes.map(({ machine }) => machine.nodeId ?? '');
  const halted = latest(nodes.map(({ machine }) => situation.history.machine(machine.name)?.halted));
  const lost = halted ? replacementOf(ids, halted, latest([action, halted]), situation, found) : null;
  const arriving = ids
    .flatMap((id) => situation.tasks.on(id))
    .filter((task) => isWanted(task) && task.state !== 'running');
  // Left out: tasks of removed, failing or updating services, unschedulable tasks, late ones, and restarts.
  const startsForReturn = (task: TaskView): boolean => {
    const record = situation.taskRecordOf(task);
    if (task.serviceId && !situation.serviceWithId(task.serviceId)) return false;
    if (repeatedFailureOf(task.serviceId, found) || found.get(task.serviceId, 'update-running')) return false;
    if (record?.unfit && found.get(task.serviceId, 'unschedulable')) return false;
    return !record || ((record.created?.at ?? 0) <= until && !record.failure && !predecessorOf(record)?.failure);
  };
  const starting = [...new Set(sortTasks(lost?.pending ?? [], lost?.starting ?? [], arriving))].filter(startsForReturn);
  return { starting, obstacle: lost?.obstacle };
}

/** The restart delay and a pull fit into this time. Tasks that start later have another cause. */
const RECOVERS_WITHIN = 15 * SECOND;

function returnedNode(
  { machine: { name, role, raft, troubles }, node }: ReturnedMachine,
  { reach, tasks, runs }: Situation,
): ReturnedNode {
  // Without Raft's state, the role has to do.
  const isFollower = reach.term === 'unknown' ? role === 'manager' : raft !== null && Boolean(node?.manager);
  const roleUnlessLeader = isFollower ? 'follower' : 'worker';
  return {
    name,
    role: name === reach.leader ? 'leader' : roleUnlessLeader,
    availability: node?.availability ?? 'active',
    ...(role === 'manager' && !isFollower && { isOutsideRaft: true }),
    ...(troubles?.diskFull && { hasFullDisk: true }),
    tasks: tasks.runningOn(node?.id ?? '').filter(runs).length,
  };
}
