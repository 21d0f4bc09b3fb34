/**
 * Checks the recap that ends a story, which is the page's narration of one cause and its effects. `CLAIMS` maps each
 * kind of outcome to statements, tested against the engine's state (`truth`) and its events (`trace`). A recap is shown
 * only while all of it holds, so its claims are about the present too.
 */
import { TaskState } from '../../../engine/store/objects.ts';
import type {
  Election,
  Placement,
  ReturnedNode,
  ServiceChange,
  StoryOutcome,
  StoryPart,
  StoryRecap,
  StoryView,
} from '../../../protocol/story.ts';
import { idIn } from './full-trace.ts';
import { type Claims, isDuration, type Observation, SECOND } from './observation.ts';
import { isWanted, raftOf, type TrueState } from './true-state.ts';

type Outcome<Name> = Extract<StoryOutcome, { is: Name }>;
type Span = Pick<StoryView, 'startedAt'> & Pick<StoryRecap, 'endedAt'>;
type ClaimsOf<Name> = (outcome: Outcome<Name>, observation: Observation, span: Span) => Claims;

export function outcomeClaims(
  { outcome, endedAt, requests }: StoryRecap,
  { startedAt }: StoryView,
  observation: Observation,
): Claims {
  const claimsOfKind = CLAIMS[outcome.is] as ClaimsOf<StoryOutcome['is']> | undefined;
  const { tally } = observation.truth.cluster.fabric.state;
  return {
    'that many requests were sent': !requests || (requests.failed <= tally.failed && requests.total <= tally.total),
    'the swarm has a leader':
      outcome.is === 'quorum' || outcome.is === 'dissolved' || observation.truth.leader !== undefined,
    ...claimsOfKind?.(outcome, observation, { startedAt, endedAt }),
  };
}

/** The outcome of a part of a joint story has to hold now, although the part may have ended earlier. */
export function partOutcomeClaims(outcome: StoryOutcome, { startedAt }: StoryPart, observation: Observation): Claims {
  const claimsOfKind = CLAIMS[outcome.is] as ClaimsOf<StoryOutcome['is']> | undefined;
  return claimsOfKind?.(outcome, observation, { startedAt, endedAt: observation.truth.now }) ?? {};
}

export function storesChange({ name, to }: ServiceChange, truth: TrueState): boolean {
  const service = truth.serviceNamed(name);
  return service !== undefined && (to === null || truth.desiredOf(service) === to);
}

export function returnedClaims(returned: readonly ReturnedNode[], { truth }: Observation): Claims {
  const idOf = (host: string): string => truth.machine(host)?.swarm.state.identity?.nodeId ?? '';
  const roleOf = (host: string): ReturnedNode['role'] => {
    if (truth.leader?.name === host) return 'leader';
    return raftOf(truth.machine(host)) && truth.isManager(host) ? 'follower' : 'worker';
  };
  const tasksOn = (host: string): number =>
    truth.tasks.filter(
      (task) =>
        task.nodeId === idOf(host) && isWanted(task) && task.status.state === TaskState.running && truth.isAlive(task),
    ).length;
  return {
    'they are back and not Down': returned.every(
      ({ name }) => truth.isUp(truth.machine(name)) && truth.node(idOf(name))?.status.state !== 'down',
    ),
    'they have those roles': returned.every(({ name, role }) => role === roleOf(name)),
    'they have that availability': returned.every(
      ({ name, availability }) => availability === truth.node(idOf(name))?.spec.availability,
    ),
    'only a worker is called one': returned.every(
      ({ name, role, isOutsideRaft }) =>
        role !== 'worker' || isOutsideRaft || truth.machine(name)?.swarm.state.identity?.role !== 'manager',
    ),
    'a full disk is mentioned': returned.every(
      ({ name, hasFullDisk = false }) => hasFullDisk === truth.machine(name)?.hardwareState.disk.full,
    ),
    'that many tasks run there': returned.every(({ name, tasks }) => tasks === tasksOn(name)),
  };
}

function electionClaims(
  { leader, term, rounds, seconds }: Election,
  { truth, trace }: Observation,
  { startedAt }: Span,
): Claims {
  const won = trace.last('raft.leader', ({ machine, data }) => machine === leader && data.term === term);
  const campaigns = trace.since(startedAt, 'raft.election.started', ({ at }) => at <= (won?.at ?? 0));
  // The wait runs from the loss of the leader: the story's beginning, a fault in its first seconds, or the unseating.
  const losses = [
    { at: startedAt },
    ...trace.since(startedAt, 'input.fault', ({ at }) => at - startedAt <= 5 * SECOND),
    ...trace.since(startedAt, 'raft.stepped-down', ({ data }) => data.was === 'leader'),
  ];
  return {
    'it still leads': truth.leader?.name === leader && raftOf(truth.leader)?.term === term,
    'it was elected after that time': losses.some(({ at }) => isDuration(seconds, at, won?.at)),
    'there were that many rounds': rounds <= Math.max(1, new Set(campaigns.map(({ data }) => data.term)).size),
  };
}

function movedClaims(moved: readonly Placement[], { truth, trace }: Observation, { startedAt, endedAt }: Span): Claims {
  // An older task of the slot may still run on the same node.
  const tasks = moved.map(({ task, node }) => truth.tasksNamed(task, node).filter(truth.runs));
  const starts = tasks.map((all) =>
    Math.max(...all.map(({ id }) => trace.ofTask(id, 'container.started')?.at ?? Number.NaN)),
  );
  return {
    'the new tasks run there': tasks.every((all) => all.length > 0),
    'they started in that time': starts.every((at) => at >= startedAt && at <= endedAt),
  };
}

function downClaims(
  { down, stillRunning, hasRecovered }: Outcome<'nodes'>,
  { truth, trace }: Observation,
  { startedAt }: Span,
): Claims {
  if (!down) return {};
  const marks = trace.since(
    startedAt,
    'node.state',
    ({ data }) => data.state === 'down' && down.nodes.includes(data.hostname ?? ''),
  );
  const nodes = down.nodes.map((host) => truth.nodesOn(host).filter(({ status }) => status.state === 'down'));
  const machines = nodes.flat().map(({ id }) => truth.machineOf(id));
  // A host that has joined again has several nodes, each with its own latest mark.
  const lastMarks = [...new Map(marks.map((mark) => [idIn(mark, 'node') ?? '', mark]))].filter(
    ([id]) => truth.node(id)?.status.state === 'down',
  );
  const areAllDownBy = (at: number): boolean =>
    lastMarks.every(([, { data }]) =>
      lastMarks.some(([, mark]) => mark.data.hostname === data.hostname && mark.at <= at),
    );
  const { seconds } = down;
  return {
    'no replicated service lacks tasks if the swarm has recovered':
      !hasRecovered ||
      truth.services.every((service) => service.spec.mode.kind !== 'replicated' || !truth.lacksTasks(service)),
    'they are Down': nodes.every((own) => own.length > 0),
    'they were marked Down after that time':
      seconds === null || lastMarks.some(([, { at }]) => areAllDownBy(at) && isDuration(seconds, startedAt, at)),
    'that many old containers run there': stillRunning === truth.oldContainers(machines),
  };
}

function hasAllTasks(name: string, truth: TrueState): boolean {
  const service = truth.serviceNamed(name);
  return service !== undefined && !truth.lacksTasks(service);
}

const CLAIMS: { [Name in StoryOutcome['is']]?: ClaimsOf<Name> } = {
  nodes: (outcome, observation, span) => ({
    ...(outcome.election && electionClaims(outcome.election, observation, span)),
    ...downClaims(outcome, observation, span),
    ...movedClaims(outcome.moved, observation, span),
    ...returnedClaims(outcome.returned, observation),
  }),
  'new-cluster': ({ leader }, { truth }) => ({
    'it leads as the only manager': truth.leader?.name === leader && truth.members.length === 1,
  }),
  drain: ({ node, moved }, observation, span) => ({
    'it is drained': observation.truth.nodesOn(node).some(({ spec }) => spec.availability === 'drain'),
    ...movedClaims(moved, observation, span),
  }),
  job: ({ service, completed }, { truth }) => {
    const job = truth.serviceNamed(service);
    const done = truth.tasksOf(job).filter(({ status }) => status.state === TaskState.complete);
    return {
      'all its tasks have completed':
        job !== undefined && completed === done.length && completed >= truth.desiredOf(job),
      'none of them still runs':
        job?.spec.mode.kind !== 'global-job' ||
        !truth.tasksOf(job).some((task) => isWanted(task) && task.status.state <= TaskState.running),
    };
  },
  membership: ({ change, nodes, role, quorum, newLeader }, { truth }) => ({
    'they have that role': nodes.every((host) => truth.nodesOn(host).some((node) => node.role === role)),
    'that is the quorum': (change === 'join' && role === 'worker') || truth.isQuorum(quorum),
    'that manager leads': !newLeader || truth.leader?.name === newLeader,
  }),
  dissolved: (_, { truth }) => ({
    'no host is in a swarm': truth.machines.every(({ swarm }) => !swarm.state.identity),
  }),
  accepted: ({ changes }, { truth }) => ({
    'exactly the removed services are gone': changes.every(
      ({ is, object, name }) => object !== 'service' || (is === 'removed') === !truth.serviceNamed(name),
    ),
  }),
  changed: ({ service }, { truth, trace }, { startedAt }) => ({
    'no task was replaced for it': !trace.has(startedAt, 'service.update.started', ({ data }) => data.name === service),
    'the service exists': truth.serviceNamed(service) !== undefined,
  }),
  quorum: ({ quorum, containers }, { truth }) => ({
    'so few managers are in contact': !truth.hasQuorum && truth.isQuorum(quorum),
    'that many containers run': containers === truth.containerCount,
  }),
  container: ({ task, node }, observation, span) => movedClaims([{ task, node: node ?? '' }], observation, span),
  service: ({ services, started, nodes }, { truth, trace }, { startedAt, endedAt }) => {
    const serviceTasks = services.flatMap(({ name }) => truth.tasksOf(truth.serviceNamed(name)));
    const added = serviceTasks.filter(
      (task) => truth.runs(task) && (trace.ofTask(task.id, 'task.created')?.at ?? 0) >= startedAt,
    );
    const isOwn = ({ data }: { data: { service: string } }): boolean =>
      services.some(({ name }) => name === data.service);
    const opened = trace.since(
      startedAt,
      'task.created',
      (event) => isOwn(event) && event.data.reasonCode?.code === 'replica-missing',
    );
    const firstRuns = trace.since(startedAt, 'task.state', (event) => isOwn(event) && event.data.state === 'running');
    const hasServedAndEnded = (run: (typeof firstRuns)[number]): boolean => {
      const exit = trace.ofTask(idIn(run, 'task') ?? '', 'container.exited');
      return exit !== undefined && exit.at - run.at > 10 * SECOND && exit.at < endedAt;
    };
    return {
      'a task had to be started if a replica was added':
        started > 0 ||
        opened.length === 0 ||
        services.some(({ from, to }) => from !== null && to !== null && to < from),
      'the deployment was not over long before':
        services.some(({ from }) => from !== null) || !firstRuns.some(hasServedAndEnded),
      'the store has those replicas': services.every((change) => storesChange(change, truth)),
      'all their tasks run': services.every(({ name }) => hasAllTasks(name, truth)),
      'that many new tasks run': started <= added.length && nodes <= new Set(added.map(({ nodeId }) => nodeId)).size,
    };
  },
  update: ({ service, image, result, done, skipped = [] }, { truth, trace }, { startedAt }) => {
    const stored = truth.serviceNamed(service);
    const running = truth.tasksOf(stored).filter(truth.runs);
    const renewed = running.filter(({ id }) => (trace.ofTask(id, 'task.created')?.at ?? 0) >= startedAt);
    return {
      'it ended so': stored?.updateStatus?.state === (result === 'completed' ? 'completed' : 'rollback_completed'),
      'it has that image': stored?.spec.task.container.image.startsWith(image) === true,
      'its tasks have it, unless they are named as skipped': running.every(
        (task) =>
          !isWanted(task) ||
          task.spec.container.image.startsWith(image) ||
          skipped.includes(truth.node(task.nodeId)?.description?.hostname ?? ''),
      ),
      'all its tasks run': hasAllTasks(service, truth),
      'that many tasks were replaced':
        done <= new Set(renewed.map((task) => `${truth.nameOf(task)} ${task.nodeId}`)).size,
    };
  },
};
