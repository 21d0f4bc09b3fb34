/**
 * Detects the story (the caption's steps) of nodes that return or a partition that heals. The nodes rejoin, and nothing
 * is rebalanced. A returning manager can also restore the quorum, or unseat the leader with the higher term that it
 * reached while it was cut off.
 */

import type { Micros } from '../../../protocol/events.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import type { ReturnedNode, StoryAction, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import type { Leadership } from '../../facts/history/raft-history.ts';
import { predecessorOf } from '../../facts/history/task-record.ts';
import { BOOT, REJOINS_WITHIN, type ReturnedMachine } from '../../facts/situation/returned-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import { pairsOf } from '../../findings/link-pairs.ts';
import type { Entry, Found } from '../../findings/rule.ts';
import { electionOf, isLatestElection, REGISTRATION, steppedDown, takingOver, voting, waiting } from '../election.ts';
import { replacementOf } from '../replacement.ts';
import { isDelayed, namesOf, problemOf, repeatedFailureOf, sorted } from '../slot-progress.ts';
import {
  type Ended,
  EXPLANATION,
  inBursts,
  isTold,
  type Moving,
  NODES_UNCHANGED,
  scheduling,
  type Teller,
  type Telling,
  timed,
} from '../telling.ts';

interface Return {
  nodes: [ReturnedMachine, ...ReturnedMachine[]];
  trigger: EventRef;
  action: EventRef;
  /** The leadership that ended because a returning manager had a higher term. */
  unseated: Leadership | undefined;
  /** Set if the return is followed by an election: the event that it is timed from. */
  election: EventRef | null;
  won: Leadership | undefined;
}

export const returnStories: Teller = (situation, found) =>
  inBursts(
    situation.returned.filter(({ repaired }) => isTold(repaired, situation)),
    ({ repaired }) => repaired,
    SECOND,
  ).map((nodes) => tell(returnOf(nodes, situation), situation, found));

function returnOf(nodes: Return['nodes'], situation: Situation): Return {
  const { raft } = situation.history;
  const trigger = nodes[0].repaired;
  const action = latest(nodes.map(({ repaired }) => repaired)) ?? trigger;
  const managers = new Set(
    nodes.filter(({ machine }) => machine.role === 'manager').map(({ machine }) => machine.name),
  );
  const before = managers.size > 0 ? raft.before(trigger) : undefined;
  const unseated = before && wasUnseated(before, trigger, managers, situation) ? before : undefined;
  const isLeaderless = before && wasLeaderless(before, trigger, managers, situation);
  const since = unseated ? unseated.ended : isLeaderless ? trigger : null;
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

function tell(story: Return, situation: Situation, found: Found): Telling {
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
    !situation.isWatched && (now < action.at + BOOT || nodes.some(({ machine }) => machine.daemon === 'starting'));
  const isCurrent = election && isLatestElection(won, situation);
  const elected = (): Moving | null =>
    isCurrent
      ? (voting(election, situation) ?? (won ? takingOver(won, situation) : leaderless(story, election, situation)))
      : null;
  const arriving = (): Moving | null =>
    now - action.at < REJOINS_WITHIN
      ? { ...returning(story, situation), step: isElecting ? 'rejoins' : (steps[0] ?? 'returns') }
      : null;
  const reading =
    (isBooting && !unseated ? { ...returning(story, situation), step: steps[0] ?? 'returns' } : null) ??
    elected() ??
    (!situation.hasLeader
      ? null
      : rejoined
        ? settling(story, rejoined, steps, hasTasks, situation, found)
        : arriving());
  const findings = nodes.flatMap(({ machine }) =>
    found.about(machine.nodeId).filter(({ code }) => code === 'node-rejoining' || code === 'node-idle'),
  );
  const actions = nodes.map(
    ({ machine, isHealed }): StoryAction => ({ kind: isHealed ? 'heal' : 'return', name: machine.name }),
  );
  const lastsUntil = rejoined ? rejoined.at + EXPLANATION : action.at + REJOINS_WITHIN;
  return { trigger, action, actions, steps, findings, ...(reading ?? { lastsUntil }) };
}

function returning({ nodes, action }: Return, { reach, history, snapshot }: Situation): Omit<Moving, 'step'> {
  const names = nodes.map(({ machine }) => machine.name);
  const leaderTerm = reach.group.find(({ name }) => name === reach.leader)?.raft?.term;
  // The term of a manager that is no longer a member unseats nobody.
  const [ahead = null] = nodes.flatMap(({ machine: { name, raft }, node }) =>
    raft && node?.manager && leaderTerm !== undefined && raft.term > leaderTerm
      ? { node: name, term: raft.term, leaderTerm }
      : [],
  );
  const isManager = nodes.every(({ machine: { role, name }, node, repaired }) => {
    const { logLost, logRenewed } = history.nodes.machines.get(name) ?? {};
    return role === 'manager' && node?.manager !== null && !logLost && !isAfter(logRenewed, repaired);
  });
  const isReconnected = ({ machine, repaired, isHealed }: ReturnedMachine): boolean =>
    isHealed || repaired === history.nodes.machines.get(machine.name)?.reconnected;
  const isPartial = pairsOf(snapshot.links).cut.some(({ from, to }) => names.includes(from) || names.includes(to));
  return {
    cause: action.id,
    phase:
      (ahead && nodes.some(isReconnected)) || nodes.every(({ isHealed }) => isHealed)
        ? { is: 'healed', nodes: names, ahead, ...(isPartial && { isPartial }) }
        : { is: 'returning', nodes: names, isManager, ...(isManager && reach.total === 1 && { isOnlyManager: true }) },
    pacing: {
      key: `returning ${action.id}`,
      readMs: ahead ? 5000 : 3000,
      span: BOOT,
      isWait: true,
      change: 'elections',
    },
  };
}

/** Returns the step that waits for an election timeout. If the leader was unseated, the step explains that. */
function leaderless({ nodes, action, unseated }: Return, election: EventRef, situation: Situation): Moving | null {
  const wait = waiting(election, unseated ? election.at : action.at + BOOT, situation);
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
    phase: steppedDown(unseated.leader, rival),
    ...(wait.pacing && { pacing: { ...wait.pacing, readMs: 5000 } }),
  };
}

function settling(
  story: Return,
  rejoined: EventRef,
  steps: StoryStep[],
  hasTasks: boolean,
  situation: Situation,
  found: Found,
): Moving | Ended | null {
  const { nodes, action, unseated, election, won } = story;
  const { now, reach } = situation;
  const returned = nodes.map((node) => returnedNode(node, situation));
  const shownFrom = Math.max(rejoined.at, won ? won.at + REGISTRATION : 0);
  const toldAt = shownFrom + EXPLANATION;
  const node = returned.at(-1);
  // A new leader has not heard from it yet.
  if (now < toldAt && nodes.at(-1)?.node?.state === 'unknown') return null;
  if (node && now < toldAt)
    return {
      step: 'rejoins',
      cause: action.id,
      phase: { is: 'rejoined', node },
      pacing: timed(`rejoined ${action.id}`, shownFrom, toldAt, 4000),
    };

  const { starting, obstacle } = recoveryOf(story, toldAt, situation, found);
  const [first] = starting;
  if (first && now - rejoined.at < EXPLANATION + RECOVERS_WITHIN)
    return {
      step: steps.at(-1) ?? 'rejoins',
      cause: first.lastEvent,
      since: toldAt,
      phase: {
        is: 'recovering',
        ...namesOf(starting),
        ...(isDelayed(starting) && { isHeld: true }),
        ...(starting.some(situation.awaitsDelay) && { isDelayed: true }),
      },
      pacing: scheduling(`recovering ${action.id}`, 3000, 1, true),
    };
  const isLeader = won && election && !won.ended && won.leader === reach.leader;
  return {
    ended: rejoined,
    toldAt,
    outcome: {
      ...NODES_UNCHANGED,
      election: isLeader ? electionOf(won, election, situation) : null,
      unseated: isLeader && unseated ? unseated.leader : null,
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
  { nodes, action }: Return,
  until: Micros,
  situation: Situation,
  found: Found,
): { starting: TaskView[]; obstacle: Entry | undefined } {
  const ids = nodes.map(({ machine }) => machine.nodeId ?? '');
  const halted = latest(nodes.map(({ machine }) => situation.history.nodes.machines.get(machine.name)?.halted));
  const lost = halted ? replacementOf(ids, halted, latest([action, halted]), situation, found) : null;
  const arriving = ids
    .flatMap((id) => situation.tasks.on(id))
    .filter((task) => isWanted(task) && task.state !== 'running');
  const isOwn = (task: TaskView): boolean => {
    const record = situation.recordOf(task);
    if (task.serviceId && !situation.serviceWithId(task.serviceId)) return false;
    if (repeatedFailureOf(task.serviceId, found) || found.get(task.serviceId, 'update-running')) return false;
    if (record?.unfit && found.get(task.serviceId, 'unschedulable')) return false;
    return !record || ((record.created?.at ?? 0) <= until && !record.failure && !predecessorOf(record)?.failure);
  };
  const starting = [...new Set(sorted(lost?.pending ?? [], lost?.starting ?? [], arriving))].filter(isOwn);
  return { starting, obstacle: lost?.obstacle };
}

/** The restart delay and a pull fit into this time. Tasks that start later have another cause. */
const RECOVERS_WITHIN = 15 * SECOND;

function returnedNode(
  { machine: { name, role, raft, known, troubles }, node }: ReturnedMachine,
  { reach, tasks, runs }: Situation,
): ReturnedNode {
  const isFollower = known ? role === 'manager' : raft !== null && Boolean(node?.manager);
  return {
    name,
    role: name === reach.leader ? 'leader' : isFollower ? 'follower' : 'worker',
    availability: node?.availability ?? 'active',
    ...(role === 'manager' && !isFollower && { isOutsideRaft: true }),
    ...(troubles?.diskFull && { hasFullDisk: true }),
    tasks: tasks.runningOn(node?.id ?? '').filter(runs).length,
  };
}
