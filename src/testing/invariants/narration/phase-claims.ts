/**
 * Checks the current phase of a story in progress, such as `election` or `rescheduling`. A story is the page's
 * narration of one cause and its effects. `CLAIMS` maps a phase to statements that must be true while it is shown,
 * tested against the engine's state (`truth`) and its events (`trace`). `!flag || test` checks a statement only if the
 * phase makes it.
 */
import type { Machine } from '../../../engine/machine.ts';
import { type Task, TaskState } from '../../../engine/store/objects.ts';
import type { Placement, ServiceChange, StoryPhase, StoryView } from '../../../protocol/story.ts';
import { concernsHost, idIn } from './full-trace.ts';
import { type Claims, isDuration, type Observation, SECOND } from './observation.ts';
import { returnedClaims, storesChange } from './recap-claims.ts';
import { isOutage, jobClaims } from './sound-findings.ts';
import { hasLedBefore } from './step-claims.ts';
import { isWanted, raftOf, type TrueState } from './true-state.ts';

/** Selects the member of `StoryPhase` whose `is` includes `Name`. `Extract` would miss one that has several names. */
type Phase<Name> = StoryPhase extends infer One
  ? One extends { is: infer Is }
    ? Name extends Is
      ? One
      : never
    : never
  : never;
type ClaimsOf<Name> = (phase: Phase<Name>, observation: Observation, story: StoryView) => Claims;

export function phaseClaims(phase: StoryPhase, story: StoryView, observation: Observation): Claims {
  return (CLAIMS[phase.is] as ClaimsOf<StoryPhase['is']> | undefined)?.(phase, observation, story) ?? {};
}

const isStarting = (task: Task): boolean => isWanted(task) && task.status.state < TaskState.running;

/**
 * Counts the managers in contact with a candidate that have voted for it in a term, whether or not it has heard so. A
 * voter's first reply stands, so a vote does not count after its refusal of an older request has arrived.
 */
function votesFor(candidate: Machine, term: number, truth: TrueState): number {
  const raft = raftOf(candidate);
  if (raft?.role !== 'candidate' || raft.term !== term) return 0;
  return truth.peersOf(candidate).filter((voter) => {
    const { state, config } = voter.swarm.manager?.raftNode.raft ?? {};
    return config && state?.term === term && state.vote === raft.vote && raft.votes.get(config.id) !== false;
  }).length;
}

function placementClaims(placements: readonly Placement[], truth: TrueState): Claims {
  const tasks = placements.map(({ task, node }) => truth.tasksNamed(task, node).filter(isWanted));
  return {
    'the tasks are assigned to those nodes': tasks.every((slot) => slot.length > 0),
    'one of them has yet to start': tasks.flat().some(isStarting),
    'a leader is at work': truth.leader !== undefined,
  };
}

function updateClaims(
  name: string,
  state: string,
  truth: TrueState,
  figures?: { done: number; total?: number },
): Claims {
  const service = truth.serviceNamed(name);
  const nodes = new Set(
    truth
      .tasksOf(service)
      .filter(isWanted)
      .map(({ nodeId }) => nodeId),
  );
  const isGlobal = service?.spec.mode.kind === 'global';
  const slots = (isGlobal ? nodes.size : service && truth.desiredOf(service)) ?? 0;
  // The update of a global service also fills the available nodes whose task was not restarted.
  const vacant = truth.nodes.filter(
    ({ id, spec, status }) => isGlobal && !nodes.has(id) && spec.availability === 'active' && status.state === 'ready',
  );
  return {
    // The status is committed after the leader's decision, and is empty until then.
    [`its status is ${state}`]: service !== undefined && (service.updateStatus?.state ?? state) === state,
    'it has that many slots':
      figures?.total === undefined || (figures.total >= slots && figures.total <= slots + vacant.length),
    'that many new tasks run': !figures || figures.done <= truth.tasksOf(service).filter(truth.runs).length,
  };
}

const areUp = (hosts: readonly string[], truth: TrueState): boolean =>
  hosts.every((host) => truth.isUp(truth.machine(host)));

/** A host that has left and joined again is listed twice, so its name alone would point to the wrong entry. */
function entryClaims(host: string, hasLeft: boolean, isOldEntry: true | undefined, truth: TrueState): Claims {
  const entries = truth.nodesOn(host);
  const isListed = entries.some(({ id }) => truth.machineOf(id) !== undefined);
  return {
    'an old entry is called that': isOldEntry === true || !hasLeft || !isListed || entries.length < 2,
  };
}

/** Returns true if the story begins with the power cut of a leader that had not stepped down. */
function stoppedLeading({ nodes, startedAt }: StoryView, { trace }: Observation): boolean {
  const won = trace.last('raft.leader', ({ at }) => at < startedAt);
  if (!won || !nodes.includes(won.machine ?? '')) return false;
  const ends = [
    'raft.stepped-down',
    'manager.stopped',
    'manager.failed',
    'daemon.stopped',
    'machine.power-off',
  ] as const;
  const [end] = ends
    .flatMap((kind) => trace.since(won.at, kind, ({ machine, id }) => machine === won.machine && id > won.id))
    .sort((a, b) => a.id - b.id);
  return end?.kind === 'machine.power-off' && end.at === startedAt;
}

const awaitsElection = (truth: TrueState): Claims => ({ 'a majority has no leader': truth.hasQuorum && !truth.leader });

const CLAIMS: { [Name in StoryPhase['is']]?: ClaimsOf<Name> } = {
  failed: ({ nodes, outage, isAlike, role, quorum, leader }, observation, story) => {
    const { truth } = observation;
    const having = nodes.filter((host) => isOutage(host, outage, observation));
    return {
      'they have that outage': having.length >= (isAlike ? nodes.length : 1),
      'one was the leader': role !== 'leader' || hasLedBefore(story, observation),
      'the loss of the leader is told as that': role === 'leader' || !stoppedLeading(story, observation),
      'the managers are counted rightly': truth.isQuorum(quorum),
      'that is the leader': leader === (truth.leader?.name ?? null),
    };
  },
  'stepped-down': ({ leader, by, reason }, { truth, trace }, { startedAt, trigger }) => ({
    ...awaitsElection(truth),
    'it had lost its majority':
      reason?.is !== 'no-majority' ||
      trace.has(
        startedAt,
        'raft.stepped-down',
        ({ machine, data }) => machine === leader && data.lostMajority === true,
      ),
    'its rival had started an election':
      reason?.is !== 'higher-term' || trace.has(0, 'raft.election.started', ({ machine }) => machine === reason.rival),
    'it has stepped down': trace.has(
      startedAt,
      'raft.stepped-down',
      ({ machine, data }) => machine === leader && data.was === 'leader',
    ),
    'no manager that it has asked to take over is still waiting for votes': !trace.has(
      truth.now - SECOND / 500,
      'raft.election.started',
      ({ data }) => !by && data.isHandover === true,
    ),
    'no election has begun since':
      by !== null || !trace.has(startedAt, 'raft.election.started', ({ id }) => id > trigger),
    'the user had timed it out':
      !by?.isForced ||
      trace.has(0, 'input.fault', ({ machine, data }) => machine === by.node && data.kind === 'raft-timeout'),
    'that manager had raised the term':
      !by || trace.has(0, 'raft.election.started', ({ machine, data }) => machine === by.node && data.term === by.term),
  }),
  'leader-stopped': ({ leader }, { truth, trace }, { trigger }) => ({
    ...awaitsElection(truth),
    'its manager has failed': trace.get(trigger)?.kind === 'manager.failed' && concernsHost(trace.get(trigger), leader),
  }),
  timers: ({ first }, { truth }) => ({
    ...awaitsElection(truth),
    'that manager runs a timer': truth.members.some(
      ({ machine }) => machine?.name === first && raftOf(machine)?.role !== 'leader',
    ),
  }),
  election: ({ candidates, term, needed, isHandover }, { truth, trace }) => ({
    ...awaitsElection(truth),
    'the leader asked for it':
      !isHandover ||
      trace.has(0, 'raft.election.started', ({ data }) => data.term === term && data.isHandover === true),
    'they are candidates in that term': candidates.every(
      (host) => raftOf(truth.machine(host))?.term === term && raftOf(truth.machine(host))?.role.endsWith('candidate'),
    ),
    'it takes that many votes': needed === truth.needed,
  }),
  'split-vote': ({ term, needed, awaited, ignoredBy = [] }, { truth, trace }) => ({
    'those that ignored it were asked, and kept their term': ignoredBy.every(
      (host) =>
        trace.has(0, 'raft.vote.asked', ({ machine, data }) => machine === host && data.term === term) &&
        (raftOf(truth.machine(host))?.term ?? term) < term,
    ),
    ...awaitsElection(truth),
    'no candidate has been given a majority':
      awaited.length > 0 || !truth.machines.some((one) => votesFor(one, term, truth) >= needed),
    'nobody has won that term': !trace.last('raft.leader', ({ data }) => data.term === term),
    'it takes that many votes': needed === truth.needed,
  }),
  majority: ({ leader, term, votes, total }, { truth }) => ({
    'it leads in that term':
      raftOf(truth.machine(leader))?.role === 'leader' && raftOf(truth.machine(leader))?.term === term,
    'those votes are a majority': votes > total / 2 && votes <= total,
  }),
  'unknown-nodes': ({ leader, isOver }, { truth, trace }) => ({
    'no node is Unknown': !isOver || truth.nodes.every(({ status }) => status.state !== 'unknown'),
    'it leads': truth.leader?.name === leader,
    'it has just been elected': trace.has(truth.now - 10 * SECOND, 'raft.leader', ({ machine }) => machine === leader),
  }),
  heartbeats: ({ node, awaited = [node], hasLeft, running, counted, isOldEntry }, observation) => {
    const { truth } = observation;
    const tasks = truth.tasks.filter(
      (task) =>
        truth.service(task.serviceId) &&
        isWanted(task) &&
        task.status.state === TaskState.running &&
        truth.node(task.nodeId)?.status.state !== 'down',
    );
    return {
      'a leader is at work': truth.leader !== undefined,
      'the nodes are not Down yet': awaited.every((host) =>
        truth.nodesOn(host).some(({ status }) => status.state !== 'down'),
      ),
      'it has left': !hasLeft || isOutage(node, 'left', observation),
      ...entryClaims(node, hasLeft, isOldEntry, truth),
      'the managers count that many tasks': counted === tasks.length,
      'that many run': truth.isRunningCount(truth.services, running),
    };
  },
  down: ({ node, seconds, tasks, hasLeft, isOldEntry, isHeldUp }, { truth, trace }, { startedAt }) => {
    const marks = trace.since(startedAt, 'node.state', ({ data }) => data.hostname === node && data.state === 'down');
    const inputs = [
      ...trace.since(startedAt, 'input.fault'),
      ...trace.since(startedAt, 'input.request'),
      ...trace.since(startedAt, 'daemon.stopped'),
    ];
    const isWait = (wait: number): boolean =>
      marks.some(
        (mark) =>
          isDuration(wait, startedAt, mark.at) ||
          inputs.some((input) => concernsHost(input, node) && isDuration(wait, input.at, mark.at)),
      );
    return {
      'it is marked Down': truth.nodesOn(node).some(({ status }) => status.state === 'down'),
      'the restart policy replaces those tasks': !trace.has(
        startedAt,
        'task.left',
        (event) =>
          tasks.includes(`${event.data.service}.${event.data.slot}`) &&
          truth.nodesOn(node).some(({ id }) => id === idIn(event, 'node')) &&
          !truth.tasksNamed(`${event.data.service}.${event.data.slot}`).some(isWanted),
      ),
      ...entryClaims(node, hasLeft, isOldEntry, truth),
      'no replacement has a node':
        !isHeldUp ||
        tasks.every((task) =>
          truth
            .tasksNamed(task)
            .every((one) => !isWanted(one) || !one.nodeId || truth.node(one.nodeId)?.status.state === 'down'),
        ),
      'that came so long after its failure': seconds === null || isWait(seconds),
    };
  },
  rescheduling: ({ placements }, { truth }) => placementClaims(placements, truth),
  scheduled: ({ placements }, { truth }) => placementClaims(placements, truth),
  'restart-delay': ({ placement }, { truth }) => placementClaims([placement], truth),
  draining: ({ node, tasks, delayed = [] }, { truth }) => ({
    'the start of those tasks is delayed': delayed.every((task) =>
      truth.tasksNamed(task, node).some(({ desiredState }) => desiredState === TaskState.ready),
    ),
    'it is drained': truth.nodesOn(node).some(({ spec }) => spec.availability === 'drain'),
    'those tasks have yet to stop there': tasks.every((task) =>
      truth
        .tasksNamed(task, node)
        .some(({ status, desiredState }) => status.state <= TaskState.running && desiredState !== TaskState.ready),
    ),
  }),
  'quorum-lost': ({ quorum }, { truth }) => ({
    'so few managers are in contact': !truth.hasQuorum && truth.isQuorum(quorum),
  }),
  'stepping-down': ({ leader }, { truth }) => ({
    'it acts as leader without a majority': raftOf(truth.machine(leader))?.role === 'leader' && !truth.hasQuorum,
  }),
  'no-leader': ({ quorum }, { truth, trace }) => ({
    'the last winner has stepped down': [trace.last('raft.leader')?.machine].every((name) => {
      const winner = truth.machine(name ?? '');
      return !truth.isUp(winner) || raftOf(winner)?.role !== 'leader';
    }),
    'so few managers are in contact': !truth.hasQuorum && truth.isQuorum(quorum),
  }),
  'changes-refused': (_, { truth }) => ({ 'there is no quorum': !truth.hasQuorum }),
  'still-serving': ({ containers }, { truth }) => ({
    'that many containers run': containers === truth.containerCount,
  }),
  returning: ({ nodes }, { truth }) => ({ 'they are back': areUp(nodes, truth) }),
  healed: ({ nodes, ahead, isPartial = false }, { truth }) => ({
    'all their links are restored unless it says otherwise':
      isPartial ===
      nodes.some((host) => truth.cluster.machines.some(({ name }) => name !== host && truth.isCut(host, name))),
    'they are back':
      areUp(nodes, truth) && !nodes.some((host) => truth.hasQuorum && truth.contactsOf(truth.machine(host)!) === 0),
    'those are the terms':
      !ahead ||
      (raftOf(truth.machine(ahead.node))?.term === ahead.term && raftOf(truth.leader)?.term === ahead.leaderTerm),
  }),
  rejoined: ({ node }, observation) => ({
    ...returnedClaims([node], observation),
    'it is Ready': observation.truth.nodesOn(node.name).some(({ status }) => status.state === 'ready'),
  }),
  recovering: ({ tasks, isHeld }, { truth }) => ({
    'each may start, unless it says otherwise':
      isHeld === true ||
      tasks.every((task) =>
        truth.tasksNamed(task).some((one) => isWanted(one) && one.desiredState !== TaskState.ready),
      ),
    'those tasks are starting': tasks.every((task) => truth.tasksNamed(task).some(isStarting)),
  }),
  'task-failed': ({ node, exitCode }, { trace }, { trigger }) => {
    const event = trace.get(trigger);
    const exit = event?.kind === 'container.exited' || event?.kind === 'task.state' ? event : undefined;
    return { 'it exited there with that code': concernsHost(exit, node) && exit?.data.exitCode === exitCode };
  },
  checking: ({ tasks, hasPassed }, { truth }) => ({
    'their containers wait for a check, or have passed it': tasks.every((name) =>
      truth
        .tasksNamed(name)
        .some(({ id }) =>
          truth
            .containers()
            .some(({ taskId, health }) => taskId === id && health.status === (hasPassed ? 'healthy' : 'starting')),
        ),
    ),
  }),
  verifying: ({ tasks }, { truth }) => ({
    'those tasks run': tasks.every((task) => truth.tasksNamed(task).some(truth.runs)),
  }),
  job: (phase, observation) => jobClaims(phase.service, phase, observation),
  storing: (_, { truth, trace }, { trigger }) => ({
    'this leader was asked for it': trace.get(trigger)?.machine === truth.leader?.name,
  }),
  stored: ({ services }, { truth }) => ({
    'the store has it': services.every((change: ServiceChange) => storesChange(change, truth)),
  }),
  created: ({ tasks, staysNew }, { truth, trace }) => ({
    'a task is New if it says so':
      !staysNew || tasks.some((task) => truth.tasksNamed(task).some(({ status }) => status.state === TaskState.new)),
    'they are not all New for long if it says Pending':
      staysNew === true ||
      tasks
        .flatMap((task) => truth.tasksNamed(task).filter(isWanted))
        .some(
          ({ id, status }) =>
            status.state !== TaskState.new || truth.now - (trace.ofTask(id, 'task.created')?.at ?? 0) < SECOND,
        ),
    'those tasks exist': tasks.every((task) => truth.tasksNamed(task).some(isWanted)),
    'one has no node yet': tasks.some((task) =>
      truth.tasksNamed(task).some(({ status }) => status.state <= TaskState.pending),
    ),
  }),
  // During an update, a slot's removed task may be gone while its predecessor is still stopping.
  stopping: ({ tasks }, { truth, trace }, { startedAt }) => ({
    'those slots were scaled away': tasks.every((task) =>
      trace.has(
        startedAt,
        'task.desired',
        ({ data }) => data.to === 'remove' && `${data.service}.${data.slot}` === task,
      ),
    ),
    'they still have an unwanted task': tasks.every((task) =>
      truth.tasksNamed(task).some(({ desiredState }) => desiredState > TaskState.running),
    ),
  }),
  'update-started': ({ service }, { truth, trace }, { trigger }) => ({
    'its trigger changed that service': truth.serviceNamed(service)?.id === idIn(trace.get(trigger)!, 'service'),
  }),
  updating: (phase, { truth }) => ({
    ...updateClaims(phase.service, 'updating', truth, phase),
    'no task of it is starting': !phase.isIdle || !truth.tasksOf(truth.serviceNamed(phase.service)).some(isStarting),
    'it has an update delay': !phase.isDelayed || Boolean(truth.serviceNamed(phase.service)?.spec.update?.delay),
  }),
  monitoring: ({ service }, { truth }) => {
    const stored = truth.serviceNamed(service);
    return {
      ...updateClaims(service, 'updating', truth),
      'all its tasks run': stored !== undefined && !truth.lacksTasks(stored),
    };
  },
  'rolling-back': (phase, { truth }) => updateClaims(phase.service, 'rollback_started', truth, phase),
};
