/**
 * Corrects an event's recorded cause, for the Why tab. The trace (the simulator's event log) records what woke a node
 * up, which is not always why it acted: a report waits for a session, several objects share a write, and a timer keeps
 * the cause that set it. For example, a daemon's restart is recorded as caused by the exit of the last container, and
 * gets the daemon's stop as its cause instead.
 */
import type { EventId, EventKind, EventOf, ObjectRef, TraceEvent } from '../../protocol/events.ts';
import type { FaultKind } from '../../protocol/faults.ts';

type Cause = TraceEvent | undefined;

/** Searches the events before an effect, newest first. */
export interface EarlierEvents {
  find(test: (event: TraceEvent) => boolean): Cause;
  /** Finds the newest event of these kinds on a host. */
  on(host: string | null | undefined, ...kinds: EventKind[]): Cause;
  /** Finds the newest event of these kinds about a task. */
  of(task: ObjectRef | undefined, ...kinds: EventKind[]): Cause;
}

export const taskOf = ({ objects }: TraceEvent): ObjectRef | undefined =>
  objects.find((object) => object.startsWith('task:'));

/** A missing event counts as older than any other. */
const isAfter = (event: Cause, other: Cause): event is TraceEvent => (event?.id ?? 0) > (other?.id ?? 0);

export function eventsBefore(effect: TraceEvent, log: readonly TraceEvent[]): EarlierEvents {
  const find: EarlierEvents['find'] = (test) => log.findLast((event) => event.id < effect.id && test(event));
  return {
    find,
    on: (host, ...kinds) => find(({ kind, machine }) => machine === host && kinds.includes(kind)),
    of: (task, ...kinds) => task && find(({ kind, objects }) => kinds.includes(kind) && objects.includes(task)),
  };
}

export const eventIn = (log: readonly TraceEvent[], id: EventId | undefined): Cause =>
  id ? log.findLast((event) => event.id === id) : undefined;

/** Returns the id of the command or fault that the engine recorded as the event's obstacle. */
export const faultOf = ({ data }: TraceEvent): EventId | undefined => ('fault' in data ? data.fault : undefined);

/**
 * Returns the event that caused `effect`: `recorded` if the trace is right, else a better one, or undefined if none did
 * alone. `conditionsOf` then finds the fault. Each case corrects one way in which the trace misleads.
 */
export function actualCause(effect: TraceEvent, recorded: TraceEvent, log: readonly TraceEvent[]): Cause {
  const past = eventsBefore(effect, log);
  const { machine } = effect;
  const task = taskOf(effect);
  if (task && /^(agent|container|image)\./.test(effect.kind)) return causeOnNode(effect, recorded, past);
  switch (effect.kind) {
    case 'net.dropped':
      // Unless the user picked this one, any other message would have been lost too.
      return effect.data.reasonCode.code === 'dropped-by-hand' ? recorded : undefined;
    case 'manager.failed':
      // Any other write would have failed too.
      return undefined;
    case 'gossip.member.suspect':
    case 'gossip.member.failed':
      // Probes run on a timer that was set when the node joined.
      return undefined;
    case 'daemon.started':
      // A restart waits for the last container to stop.
      return (recorded.kind === 'container.exited' && past.on(machine, 'daemon.stopped')) || recorded;
    case 'agent.session.closed': {
      const start = past.on(machine, 'daemon.started', 'agent.session');
      // An agent that has just started tries a manager that failed long ago.
      if (isAfter(start, recorded)) return start.kind === 'daemon.started' ? start : undefined;
      return taskOf(recorded) ? undefined : recorded;
    }
    case 'node.silent':
      if (effect.data.fault) return followsFromFault(effect, recorded) ? recorded : undefined;
      return isAfter(past.on(effect.data.hostname, 'agent.session'), recorded) ? undefined : recorded;
    case 'raft.election.started':
      if (effect.data.fault) return followsFromFault(effect, recorded) ? recorded : undefined;
      return recorded.kind === 'manager.started' && effect.data.lastLeader ? undefined : recorded;
    case 'node.state':
      return effect.data.state === 'ready' ? causeOfReturn(effect, recorded, past) : recorded;
    case 'raft.stepped-down': {
      // Any message could have brought back the higher term of a rival's campaign.
      const won = past.on(machine, 'raft.leader');
      const rival = past.find(({ kind, data }) => kind === 'raft.election.started' && data.term === effect.data.term);
      if (effect.data.was === 'leader' && isAfter(rival, won)) return rival;
      return isAfter(won, recorded) ? undefined : recorded;
    }
    case 'manager.removed':
    case 'node.role': {
      // One pass of the leader changes the roles of several nodes.
      const host = effect.kind === 'node.role' ? effect.data.hostname : machine;
      const isRelated = (event: TraceEvent): boolean =>
        event.kind === 'node.updated' && event.data.hostname === host && event.data.role !== undefined;
      return (recorded.kind === 'node.updated' && past.find(isRelated)) || recorded;
    }
    case 'node.role.changed': {
      const change = past.find(({ kind, data }) => kind === 'node.role' && data.hostname === machine);
      return isAfter(change, past.on(machine, 'node.role.changed', 'swarm.join', 'swarm.init')) ? change : recorded;
    }
    case 'scheduler.decision': {
      // The scheduler tries again after the last of several changes, which may concern another node. This test gives
      // null for an event that is no change of a node.
      const isOfNode = (event: TraceEvent): boolean | null =>
        event.kind === 'node.availability' || event.kind === 'node.updated' || event.kind === 'node.state'
          ? event.data.hostname === effect.data.node
          : null;
      const chosenNodeChange =
        isOfNode(recorded) === false && past.find((event) => event.kind === recorded.kind && isOfNode(event) === true);
      const unfit = past.of(task, 'scheduler.unfit');
      if (chosenNodeChange && unfit && isAfter(chosenNodeChange, unfit) && !endsUnknownState(chosenNodeChange))
        return chosenNodeChange;
      // An election only postpones a placement.
      const isPostponed = recorded.kind === 'manager.leader.started' || endsUnknownState(recorded);
      return (isPostponed && past.of(task, 'task.created')) || recorded;
    }
    case 'scheduler.unfit':
      // Any change of a node makes the scheduler try a Pending task again.
      return past.of(task, 'scheduler.unfit') ?? recorded;
    case 'service.update-status':
      // The updater learns of a failure while it waits for other tasks.
      return (effect.data.failedTask && past.of(`task:${effect.data.failedTask}`, 'task.state')) || recorded;
    case 'task.state': {
      const report = taskOf(recorded) === task ? undefined : past.of(task, 'agent.task');
      return report?.kind === 'agent.task' && report.data.state === effect.data.state ? report : recorded;
    }
    case 'task.created':
    case 'task.desired':
      return causeOfTaskChange(effect, recorded, past) ?? recorded;
    case 'task.rejected': {
      // Any change of a node makes the constraint enforcer check its tasks.
      const update = past.find((event) => isTemplateOf(effect, event));
      const isOfSpec = recorded.kind === 'node.updated' || recorded.kind === 'node.role';
      return !isOfSpec && isAfter(update, past.of(task, 'task.created')) ? update : recorded;
    }
    case 'task.reaped':
      // The reaper deletes the records of many slots in one pass.
      return taskOf(recorded) === task || !taskOf(recorded) ? recorded : undefined;
    case 'task.removed':
      return past.of(task, 'task.reaped') ?? recorded;
    default:
      return recorded;
  }
}

/** A new leader marks the nodes as Unknown, until each one reports or times out. */
const endsUnknownState = (event: TraceEvent): boolean => event.kind === 'node.state' && event.data.from === 'unknown';

export const HOST_STOPS: readonly EventKind[] = ['machine.power-off', 'daemon.stopped', 'swarm.leave'];
/** Returns true if the recorded cause follows from the timeout's fault, which need not have begun the silence. */
const followsFromFault = (timeout: TraceEvent, { cause }: TraceEvent): boolean => cause === faultOf(timeout);

const HOST_STARTS: readonly EventKind[] = ['daemon.started', 'swarm.join', 'swarm.init'];
/** Matches the kinds of event that mark a task's progress, from its creation to its container's exit. */
const TASK_STEPS = /^(task\.created|scheduler\.decision|agent\.task|container\.(started|exited)|image\.)/;

/** Corrects the cause of a task's step on its node: it is an earlier step of that task, or an event of that node. */
function causeOnNode(effect: TraceEvent, recorded: TraceEvent, past: EarlierEvents): Cause {
  const { machine } = effect;
  const task = taskOf(effect);
  // Tasks that need the same image share the pull that the first of them began.
  const origin = (recorded.kind.startsWith('image.') && past.find(({ id }) => id === recorded.cause)) || recorded;
  const owner = taskOf(recorded) ?? taskOf(origin);
  const isRelated = owner
    ? owner === task && !recorded.kind.startsWith('gossip.')
    : recorded.machine === machine &&
      (/^(input|container|image)\./.test(recorded.kind) || HOST_STOPS.includes(recorded.kind));
  // An exit follows from a later stop of its host, else from the last order for its task, or from a recent start.
  if (effect.kind === 'container.exited') {
    const cause = isRelated
      ? recorded
      : past.of(task, 'task.desired', 'task.rejected', 'task.removed', 'container.started');
    const stop = past.on(machine, ...HOST_STOPS, ...HOST_STARTS);
    if (isAfter(stop, cause) && HOST_STOPS.includes(stop.kind)) return stop;
    return cause?.kind === 'container.started' && !followsFromStart(effect, cause, past) ? undefined : cause;
  }
  if (isRelated) return recorded;
  if (effect.kind === 'agent.task' && effect.data.state === 'failed') {
    // An agent that starts again finds that its containers have ended.
    const step = past.of(task, 'agent.task', 'container.exited');
    const stop = past.on(machine, ...HOST_STOPS);
    return isAfter(stop, step) ? stop : step;
  }
  const isShutdown = effect.kind === 'agent.task' && effect.data.state === 'shutdown';
  return past.find(
    (event) =>
      taskOf(event) === task &&
      (event.kind === 'task.desired' ? isShutdown || event.data.to === 'running' : TASK_STEPS.test(event.kind)),
  );
}

/** 15 s, in microseconds. */
const QUICK_EXIT_WITHIN = 15_000_000;

/** Returns true if a container's start explains its exit: it exited soon, and was not merely moved off a node. */
function followsFromStart(exit: TraceEvent, start: TraceEvent, past: EarlierEvents): boolean {
  const created = past.of(taskOf(exit), 'task.created');
  const reason = created?.kind === 'task.created' ? created.data.reasonCode : undefined;
  const isMoved = reason && 'because' in reason && reason.because?.code.startsWith('node-');
  return exit.at - start.at < QUICK_EXIT_WITHIN && !isMoved;
}

const REPAIRS: readonly FaultKind[] = ['cable-mend', 'links-mend', 'link-mend', 'link-unclog'];

/** Finds why a node became Ready. It registers after retries, whose recorded cause is the fault that began them. */
function causeOfReturn(
  { data: { hostname } }: EventOf<'node.state'>,
  recorded: TraceEvent,
  past: EarlierEvents,
): Cause {
  const absence = past.find(({ kind, data }) => kind === 'node.state' && data.hostname === hostname);
  if (!absence || !hostname) return recorded;
  const session = past.on(hostname, 'agent.session');
  const start = past.on(hostname, ...HOST_STARTS, 'daemon.resumed', 'swarm.unlock');
  const repair = past.find(
    ({ kind, data, objects }) =>
      kind === 'input.fault' && REPAIRS.includes(data.kind) && objects.includes(`machine:${hostname}`),
  );
  if ([absence, session, start].every((other) => isAfter(repair, other))) return repair;
  if (isAfter(start, session)) return start;
  return absence.kind === 'node.state' && absence.data.state === 'unknown' ? absence : undefined;
}

/**
 * Finds why an orchestrator created or stopped a task, or returns undefined if the recorded cause is right. It looks at
 * a slot when it starts on a new leader, when a delay ends or when another task changes, and may then find an older
 * reason to act.
 */
function causeOfTaskChange(
  effect: EventOf<'task.created' | 'task.desired'>,
  recorded: TraceEvent,
  past: EarlierEvents,
): Cause {
  // A reason such as `replaces` wraps the underlying one in `because`.
  const given = effect.data.reasonCode;
  const reason = given && 'because' in given ? given.because : given;
  const task: ObjectRef | undefined = given?.code === 'replaces' ? `task:${given.task}` : taskOf(effect);
  const isNewLeader = recorded.kind === 'manager.leader.started';
  switch (reason?.code) {
    case 'failed-during-delay':
      return past.of(task, 'task.state');
    case 'failed':
    case 'task-error':
    case 'task-stopped':
      return isNewLeader ? past.of(task, 'task.state') : undefined;
    case 'delay-over':
      // Delays that end together share one write.
      return isNewLeader || (recorded.kind === 'task.desired' && recorded.data.to === 'running')
        ? past.of(task, 'task.created')
        : undefined;
    case 'update':
    case 'rollback':
      return isNewLeader ? past.find((event) => isTemplateOf(effect, event)) : undefined;
    case 'node-down':
    case 'node-drained':
    case 'node-removed':
    case 'node-unavailable':
      return isNewLeader || taskOf(recorded) ? lossOfNode(task, past) : undefined;
    default:
      return undefined;
  }
}

function lossOfNode(task: ObjectRef | undefined, past: EarlierEvents): Cause {
  const placement = past.of(task, 'scheduler.decision');
  if (placement?.kind !== 'scheduler.decision') return undefined;
  // If only a later leader commits the mark, the trace has just the silence.
  return past.find(
    ({ kind, data }) =>
      ((kind === 'node.state' && data.state === 'down') ||
        (kind === 'node.availability' && data.availability === 'drain') ||
        kind === 'node.silent' ||
        kind === 'node.removed') &&
      data.hostname === placement.data.node,
  );
}

export const setsTemplate = ({ kind, data }: TraceEvent): boolean =>
  kind === 'service.created' ||
  kind === 'service.rolled-back' ||
  (kind === 'service.updated' && data.newTemplate === true);

/** Returns true if `event` set the task template of the service that `subject` is about. */
export const isTemplateOf = (subject: TraceEvent, event: TraceEvent): boolean =>
  setsTemplate(event) &&
  event.objects.some((object) => object.startsWith('service:') && subject.objects.includes(object));
