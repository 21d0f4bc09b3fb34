/**
 * Nodes fail or return. One record covers the four stories that follow from that (leader killed, other node killed, quorum lost, node
 * returns), because a second fault turns any of them into another. The phase is read from the snapshot, most urgent matter first.
 */
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import {
  type Outage,
  type Reachability,
  reachabilityOf,
  runningContainers,
  votesInFlight,
} from '../../protocol/reachability.ts';
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import type { QuorumFigures, ReturnedNode, StoryPhase, StoryStep } from '../../protocol/story.ts';
import {
  type EventRef,
  eventRefOf,
  type Ongoing,
  type Pacing,
  type Reading,
  SECOND,
  type StoryBase,
  toSeconds,
} from './story.ts';
import { byName, hasEnded, isAbandoned, nameOf, placementOf, progressOf, slotOf } from './task-progress.ts';

export interface LostNode {
  name: string;
  outage: Outage;
  role: 'leader' | 'manager' | 'worker';
  since: EventRef;
  /** When the leader marked it Down. */
  down: EventRef | null;
}

export interface NodeStory extends StoryBase {
  kind: 'nodes';
  /** The latest fault or repair, and the nodes that it affected. */
  change: EventRef & { lost: readonly string[]; returned: readonly string[] };
  lost: readonly LostNode[];
  returned: readonly string[];
  /** When all returned nodes were part of the swarm again. */
  rejoinedAt: Micros | null;
  steppedDown: EventRef | null;
  markedUnknown: EventRef | null;
  /** The latest election that has not been won. */
  campaign: (EventRef & { term: number; rounds: number; lastVoteAt: Micros }) | null;
  won: (EventRef & { leader: string; term: number; votes: number; rounds: number }) | null;
}

/** A phase that has no end of its own is shown for this long, in virtual time and on the wall. */
const INTRO = 3 * SECOND;
const EXPLANATION = 4 * SECOND;
/** A manager syncs its disk before it asks or votes. A longer silence means that the round is over. */
const VOTE_GAP = 0.004 * SECOND;
/** From the deciding vote until the new leader's dispatcher has marked the nodes Unknown. */
const TAKEOVER = 0.005 * SECOND;
/** Agents find a new leader within about this time, and the heartbeat of one that has not is overdue. */
const REGISTRATION = 6 * SECOND;
/** The leader has stored a decision within this time. */
const COMMIT = 0.01 * SECOND;
/** A daemon takes at least this long to boot. */
const BOOT = 0.6 * SECOND;

/** `isCutOff` tells which managers campaign in isolation; their elections are no part of the story. */
export function noteNodeEvent(story: NodeStory, event: TraceEvent, isCutOff: (node: string) => boolean): NodeStory {
  const mark = eventRefOf(event);
  const { campaign } = story;
  switch (event.kind) {
    case 'raft.election.started': {
      if (isCutOff(event.machine ?? '')) return story;
      const term = event.data.term;
      const rounds = (campaign?.rounds ?? 0) + (campaign?.term === term ? 0 : 1);
      return { ...story, campaign: { ...mark, term, rounds, lastVoteAt: event.at } };
    }
    case 'raft.vote.asked':
    case 'raft.vote':
      return campaign ? { ...story, campaign: { ...campaign, lastVoteAt: event.at } } : story;
    case 'raft.leader': {
      const votes = event.data.votes.length;
      const won = {
        ...mark,
        leader: event.machine ?? '',
        term: event.data.term,
        votes,
        rounds: campaign?.rounds ?? 1,
      };
      return { ...story, progress: mark, campaign: null, won };
    }
    case 'manager.leader.stopped':
      return { ...story, steppedDown: mark };
    case 'node.state': {
      const { state, hostname } = event.data;
      const lost =
        state === 'down'
          ? story.lost.map((node) => (node.name === hostname ? { ...node, down: mark } : node))
          : story.lost;
      return { ...story, progress: mark, lost, markedUnknown: state === 'unknown' ? mark : story.markedUnknown };
    }
    case 'task.state':
    case 'scheduler.unfit':
      return { ...story, progress: mark };
    default:
      return story;
  }
}

/** No single event says that a node has rejoined, so the moment is taken from the first snapshot that shows it. */
export function noteRejoining(story: NodeStory, snapshot: Snapshot): NodeStory {
  if (story.returned.length === 0 || story.rejoinedAt !== null || snapshot.now < story.change.at + BOOT) return story;
  const hasRejoined = ({ nodeId, sessionWith, raft }: MachineView): boolean =>
    sessionWith !== null &&
    raft?.leader !== null &&
    snapshot.nodes.some(({ id, state }) => id === nodeId && state === 'ready');
  return machinesNamed(snapshot, story.returned).every(hasRejoined) ? { ...story, rejoinedAt: snapshot.now } : story;
}

/** A phase before it is given the story's step bar. */
type Draft = Omit<Ongoing, 'steps' | 'nodes'>;

export function readNodeStory(story: NodeStory, snapshot: Snapshot): Reading {
  const reach = reachabilityOf(snapshot);
  const returning = machinesNamed(snapshot, story.returned);
  // A locked manager, or one that has lost its state, does not rejoin by itself.
  const cannotRejoin = returning.some(
    ({ daemon, swarm }) => daemon === 'running' && ['locked', 'error', 'inactive'].includes(swarm),
  );
  if (reach.total === 0 || cannotRejoin) return null;
  const isBooting =
    story.change.returned.length > 0 &&
    (snapshot.now < story.change.at + BOOT || returning.some(({ daemon }) => daemon === 'starting'));
  if (!reach.hasQuorum && !isBooting) return readQuorumLoss(story, snapshot, reach);

  const names = namesOf(story.lost);
  const states = new Map(
    snapshot.nodes.filter(({ machine }) => names.has(machine)).map(({ machine, state }) => [machine, state]),
  );
  // A node that has left the swarm, or was Down before the story began, is not waited for.
  const lost = story.lost.filter(
    ({ name, down }) => states.has(name) && (down !== null || states.get(name) !== 'down'),
  );
  const tasks = lostTasks({ ...story, lost }, snapshot);
  const hasElection = story.won !== null || reach.leader === null;
  const steps: StoryStep[] = [firstStep(story)];
  if (hasElection) steps.push('timers', 'election');
  if (returning.length > 0) steps.push('rejoins');
  if (lost.length > 0 && !hasElection) steps.push('heartbeats');
  if (lost.length > 0) steps.push('down');
  if (tasks.replicated.length > 0) steps.push('rescheduled');
  const hasTasks = snapshot.tasks.some(({ desiredState }) => desiredState === 'running' || desiredState === 'ready');
  if (returning.length > 0 && lost.length === 0 && hasTasks) steps.push('no-rebalance');
  const nodes = lost.map(({ name }) => name);

  const draft =
    (isBooting ? readReturning(story, snapshot) : null) ??
    readVotes(story, snapshot, reach) ??
    readFailure(story, snapshot, reach) ??
    readTimers(story, reach) ??
    readUnknownNodes(story, snapshot) ??
    readRejoining(story, snapshot, reach) ??
    readHeartbeats(story, snapshot, lost, hasElection) ??
    readRescheduling(snapshot, lost, tasks) ??
    readRecovery(story, snapshot, steps);
  if (draft) return { ...draft, steps, nodes };

  const { won, trigger, progress } = story;
  const down = latestDown(lost);
  const { problem, started } = tasks.progress;
  if (!won && !down && returning.length === 0) return null;
  const abandoned = tasks.replicated.filter((task) => isAbandoned(task, snapshot));
  const [unreplaced] = abandoned;
  return {
    steps,
    nodes,
    cause: returning.length > 0 && lost.length === 0 ? story.change.id : progress.id,
    endedAt: Math.max(progress.at, story.rejoinedAt ?? 0),
    stuckAt: problem || unreplaced ? 'rescheduled' : undefined,
    outcome: {
      is: 'nodes',
      election: won && {
        leader: won.leader,
        term: won.term,
        rounds: won.rounds,
        seconds: toSeconds(won.at - trigger.at),
      },
      down: down && { nodes, seconds: toSeconds(down.at - trigger.at) },
      moved: started.map(placementOf),
      globalTasks: tasks.global,
      problem: unreplaced
        ? { reason: 'not-restarted', task: nameOf(unreplaced), count: abandoned.length, error: '' }
        : problem,
      returned: returning.map((machine) => returnedNode(machine, snapshot, reach)),
      ...(!hasTasks && { hasNoTasks: true }),
    },
  };
}

function firstStep({ lost, returned }: NodeStory): StoryStep {
  if (returned.length > 0) return 'returns';
  return lost.length === 0 || lost.some(({ role }) => role === 'leader') ? 'leader-fails' : 'node-fails';
}

/** Pacing for a phase whose start and end are known. */
function timed(key: string, since: Micros, until: Micros, readMs: number, change: Pacing['change']): Pacing {
  return { key, readMs, span: until - since, until, change };
}

function readVotes({ campaign, won }: NodeStory, snapshot: Snapshot, reach: Reachability): Draft | null {
  const { now } = snapshot;
  const { needed, total } = reach;
  const isTakingOver = reach.leader === null && reach.group.some(({ raft }) => raft?.role === 'leader');
  if (won && (now < won.at + TAKEOVER || isTakingOver))
    return {
      step: 'election',
      cause: won.id,
      phase: { is: 'majority', leader: won.leader, term: won.term, votes: won.votes, total },
      pacing: { ...timed(`majority ${won.id}`, won.at, won.at + TAKEOVER, 2300, 'elections'), isVote: true },
    };
  const candidates = reach.group.filter(
    ({ raft }) => raft?.role === 'candidate' && raft.term >= (campaign?.term ?? 0) - 1,
  );
  if (!campaign || reach.leader !== null || candidates.length === 0) return null;
  if (now >= campaign.lastVoteAt + VOTE_GAP && votesInFlight(snapshot, reach).length === 0) return null;
  const newest = Math.max(...candidates.map(({ raft }) => raft?.term ?? 0));
  const current = candidates.filter(({ raft }) => raft?.term === newest);
  const votes = Math.max(1, ...current.map(({ raft }) => raft?.votesGranted.length ?? 0));
  return {
    step: 'election',
    cause: campaign.id,
    phase: { is: 'election', candidates: current.map(({ name }) => name), term: campaign.term, votes, needed },
    // The pacer slows further for each message. This span only covers the disk syncs between them.
    pacing: { key: `election ${campaign.term}`, readMs: 6000, span: 0.018 * SECOND, isVote: true, change: 'elections' },
  };
}

/** The follower whose election timer expires first. */
function nextTimeout({ group }: Reachability): { node: string; at: Micros } | undefined {
  return group
    .flatMap(({ name, raft }) => (raft ? [{ node: name, at: raft.electionTimerStarted + raft.electionTimeout }] : []))
    .sort((a, b) => a.at - b.at)[0];
}

/** The introduction leaves most of a short election timeout to the phase that explains it. */
function introEnd({ change }: NodeStory, reach: Reachability): Micros {
  if (change.lost.length === 0) return change.at;
  const timeout = reach.leader === null && reach.hasQuorum ? nextTimeout(reach) : undefined;
  return change.at + Math.min(INTRO, Math.round(((timeout?.at ?? Infinity) - change.at) / 3));
}

function readFailure(story: NodeStory, { now }: Snapshot, reach: Reachability): Draft | null {
  const { change, won, campaign } = story;
  const failed = story.lost.filter(({ name }) => change.lost.includes(name));
  const worst =
    failed.find(({ role }) => role === 'leader') ?? failed.find(({ role }) => role === 'manager') ?? failed[0];
  const until = introEnd(story, reach);
  if (!worst || now >= until || Math.max(won?.id ?? 0, campaign?.id ?? 0) > change.id) return null;
  const nodes = failed.map(({ name }) => name);
  return {
    step: firstStep(story),
    cause: change.id,
    phase: { is: 'failed', nodes, outage: worst.outage, role: worst.role, quorum: figuresOf(reach) },
    pacing: timed(`failed ${change.id}`, change.at, until, 3000, 'elections'),
  };
}

function readTimers(story: NodeStory, reach: Reachability): Draft | null {
  const timeout = nextTimeout(reach);
  if (reach.leader !== null || !timeout) return null;
  const { change } = story;
  const campaign = story.campaign && story.campaign.id > change.id ? story.campaign : null;
  const since = campaign ? campaign.lastVoteAt : Math.max(introEnd(story, reach), story.steppedDown?.at ?? 0);
  const seconds = toSeconds(timeout.at - since);
  return {
    step: campaign ? 'election' : 'timers',
    cause: (campaign ?? change).id,
    phase: campaign
      ? { is: 'split-vote', term: campaign.term, needed: reach.needed, seconds }
      : { is: 'timers', first: timeout.node, seconds },
    pacing: { ...timed(`timers ${(campaign ?? change).id}`, since, timeout.at, 3300, 'elections'), isWait: true },
  };
}

function readUnknownNodes({ won, markedUnknown }: NodeStory, { now }: Snapshot): Draft | null {
  if (!won || now >= won.at + REGISTRATION) return null;
  return {
    step: 'election',
    cause: (markedUnknown ?? won).id,
    phase: { is: 'unknown-nodes', leader: won.leader },
    pacing: {
      key: `unknown ${won.id}`,
      readMs: 4000,
      span: REGISTRATION,
      until: won.at + REGISTRATION,
      isWait: true,
      change: 'elections',
    },
  };
}

function readReturning({ change, returned }: NodeStory, snapshot: Snapshot): Draft {
  const isManager = machinesNamed(snapshot, returned).every(({ role }) => role === 'manager');
  return {
    step: 'returns',
    cause: change.id,
    phase: { is: 'returning', nodes: [...returned], isManager },
    pacing: { key: `returning ${change.id}`, readMs: 3000, span: BOOT, isWait: true, change: 'elections' },
  };
}

function readRejoining(story: NodeStory, snapshot: Snapshot, reach: Reachability): Draft | null {
  const { rejoinedAt, change } = story;
  const machine = machinesNamed(snapshot, story.returned).at(-1);
  if (!machine) return null;
  if (rejoinedAt === null) return { ...readReturning(story, snapshot), step: 'rejoins' };
  if (snapshot.now >= rejoinedAt + EXPLANATION) return null;
  return {
    step: 'rejoins',
    cause: change.id,
    phase: { is: 'rejoined', node: returnedNode(machine, snapshot, reach) },
    pacing: timed(`rejoined ${change.id}`, rejoinedAt, rejoinedAt + EXPLANATION, 4000, 'elections'),
  };
}

function readHeartbeats(
  story: NodeStory,
  snapshot: Snapshot,
  lost: readonly LostNode[],
  hasElection: boolean,
): Draft | null {
  const names = namesOf(lost);
  const awaited = snapshot.nodes
    .filter(({ machine, state }) => state !== 'down' && names.has(machine))
    .sort((a, b) => (a.silence?.downAt ?? Infinity) - (b.silence?.downAt ?? Infinity));
  const first = awaited[0];
  if (!first) return null;
  const { change, won, rejoinedAt } = story;
  const since = Math.max(
    change.at + INTRO,
    won ? won.at + REGISTRATION : 0,
    rejoinedAt === null ? 0 : rejoinedAt + EXPLANATION,
  );
  const until = Math.max(0, ...awaited.map(({ silence }) => silence?.downAt ?? 0));
  const seconds = until > since ? toSeconds(until - since) : null;
  const counted = snapshot.services.reduce((sum, { running }) => sum + running, 0);
  const key = `heartbeats ${change.id} ${won?.id}`;
  return {
    step: hasElection ? 'down' : 'heartbeats',
    cause: lost.find(({ name }) => name === first.machine)?.since.id ?? change.id,
    phase: { is: 'heartbeats', node: first.machine, seconds, running: runningContainers(snapshot), counted },
    pacing: {
      ...(seconds === null
        ? { key, readMs: 3800, span: 12 * SECOND, change: 'elections' }
        : timed(key, since, until + COMMIT, 3800, 'elections')),
      isWait: true,
    },
  };
}

type LostTasks = ReturnType<typeof lostTasks>;

/** A silent node cannot report that its tasks have ended, so the store keeps them in their last state. */
function lostTasks(story: NodeStory, snapshot: Snapshot) {
  const names = namesOf(story.lost);
  const isOnLostNode = (machine: string | null): boolean => machine !== null && names.has(machine);
  const all = story.tasks.on(names, snapshot).filter((task) => !hasEnded(task) && task.desiredState !== 'remove');
  const replicated = [...new Map(all.filter(({ slot }) => slot > 0).map((task) => [slotOf(task), task])).values()].sort(
    byName,
  );
  const slots = new Set(replicated.map(slotOf));
  const replacements = story.tasks
    .created(snapshot)
    .filter((task) => !isOnLostNode(task.machine) && slots.has(slotOf(task)));
  const global = all.filter(({ slot }) => slot === 0).length;
  return { replicated, global, replacements, progress: progressOf(replacements, snapshot) };
}

function latestDown(lost: readonly LostNode[]): (EventRef & { node: LostNode }) | null {
  const marks = lost.flatMap((node) => (node.down ? [{ ...node.down, node }] : []));
  return marks.sort((a, b) => b.id - a.id)[0] ?? null;
}

function readRescheduling({ now }: Snapshot, lost: readonly LostNode[], tasks: LostTasks): Draft | null {
  const down = latestDown(lost);
  if (!down || tasks.replicated.length === 0) return null;
  const { pending, starting, started } = tasks.progress;
  const isOrchestrating = tasks.replacements.length < tasks.replicated.length && now < down.at + SECOND;
  if (pending.length > 0 || isOrchestrating) {
    const { name, since } = down.node;
    const own = tasks.replicated.filter(({ machine }) => machine === name);
    return {
      step: 'down',
      cause: down.id,
      phase: {
        is: 'down',
        node: name,
        seconds: toSeconds(down.at - since.at),
        tasks: (own.length > 0 ? own : tasks.replicated).map(nameOf),
      },
      pacing: { key: `down ${down.id}`, readMs: 3000, span: 0.055 * SECOND, change: 'scheduling' },
    };
  }
  if (!starting[0]) return null;
  return {
    step: 'rescheduled',
    cause: starting[0].lastEvent,
    phase: { is: 'rescheduling', placements: [...starting, ...started].sort(byName).map(placementOf) },
    pacing: { key: `rescheduling ${down.id}`, readMs: 3200, span: 5.4 * SECOND, isWait: true, change: 'scheduling' },
  };
}

/** A node that returns before it is marked Down reports that its containers died, and those tasks are restarted. */
function readRecovery(story: NodeStory, snapshot: Snapshot, steps: StoryStep[]): Draft | null {
  const { returned, change } = story;
  if (returned.length === 0) return null;
  const { starting } = progressOf(story.tasks.created(snapshot), snapshot);
  if (!starting[0]) return null;
  return {
    step: steps.at(-1) ?? 'rejoins',
    cause: starting[0].lastEvent,
    phase: { is: 'recovering', tasks: starting.map(nameOf) },
    pacing: { key: `recovering ${change.id}`, readMs: 3000, span: SECOND, isWait: true, change: 'scheduling' },
  };
}

function readQuorumLoss({ change, steppedDown }: NodeStory, snapshot: Snapshot, reach: Reachability): Reading {
  const { now } = snapshot;
  const steps: StoryStep[] = ['quorum-lost', 'no-leader', 'changes-refused', 'still-serving'];
  const quorum = figuresOf(reach);
  const containers = runningContainers(snapshot);
  const cause = change.id;
  const introEnds = change.at + EXPLANATION;
  if (now < introEnds)
    return {
      steps,
      step: 'quorum-lost',
      cause,
      phase: { is: 'quorum-lost', nodes: [...change.lost], quorum },
      pacing: timed(`quorum-lost ${cause}`, change.at, introEnds, 4000, 'elections'),
    };
  if (reach.staleLeader)
    return {
      steps,
      step: 'no-leader',
      cause,
      phase: { is: 'stepping-down', leader: reach.staleLeader },
      pacing: { key: `stepping-down ${cause}`, readMs: 4000, span: 10 * SECOND, isWait: true, change: 'elections' },
    };
  // Nothing else happens without a quorum, so the consequences are explained one after the other.
  const consequences: [StoryStep, StoryPhase][] = [
    ['no-leader', { is: 'no-leader', quorum }],
    ['changes-refused', { is: 'changes-refused' }],
    ['still-serving', { is: 'still-serving', containers }],
  ];
  let since = Math.max(introEnds, steppedDown?.at ?? 0);
  for (const [step, phase] of consequences) {
    const until = since + EXPLANATION;
    if (now < until)
      return {
        steps,
        step,
        cause: steppedDown?.id ?? cause,
        phase,
        pacing: timed(`${step} ${cause}`, since, until, 4000, 'elections'),
      };
    since = until;
  }
  return { steps, cause, endedAt: since, outcome: { is: 'quorum', quorum, containers } };
}

const figuresOf = ({ group, total, needed }: Reachability): QuorumFigures => ({
  reachable: group.length,
  total,
  needed,
});

const namesOf = (lost: readonly LostNode[]): Set<string> => new Set(lost.map(({ name }) => name));

function machinesNamed({ machines }: Snapshot, names: readonly string[]): MachineView[] {
  return names.length === 0 ? [] : machines.filter(({ name }) => names.includes(name));
}

function returnedNode(machine: MachineView, { nodes }: Snapshot, { leader }: Reachability): ReturnedNode {
  const { name, role } = machine;
  const tasks = runningContainers({ machines: [machine] });
  const availability = nodes.find(({ id }) => id === machine.nodeId)?.availability ?? 'active';
  return { name, tasks, availability, role: name === leader ? 'leader' : role === 'manager' ? 'follower' : 'worker' };
}
