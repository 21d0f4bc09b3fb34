/**
 * The questions one can ask about a thing, the most pressing first, each with what answers it: the event that the walk along causes begins at,
 * events behind how things stood, and numbers that the picture has and no event.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { MachineView, ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { timeText } from '../../narration/time-text.ts';
import { machineNamed, taskName, taskWithId } from '../../state/rows.ts';
import { conditionsOf, faultBehind, lastLossOfBackend } from './conditions.ts';
import { reasonOf } from './reason.ts';
import type { Inspected } from './subject.ts';

/** A question and its answer. */
export interface Question {
  question: string;
  /** The last event of the chain. */
  event: TraceEvent;
  /** Ends of other chains that belong to the answer. */
  also: readonly TraceEvent[];
  /** What is so now, in numbers. */
  facts: readonly string[];
}

/** What questions are answered from: all events that are remembered, and those about the thing, both oldest first. */
export interface Known {
  snapshot: Snapshot;
  events: readonly TraceEvent[];
  own: readonly TraceEvent[];
}

/** The questions about a thing; none when nothing has happened to it. */
export function questionsOf(inspected: Inspected, known: Known): Question[] {
  const base = reasonOf(inspected, known.own);
  const usual = base ? [asked(known, base.question, base.event)] : [];
  switch (inspected.kind) {
    case 'task':
      return [...usual, ...restart(inspected.task.id, known)];
    case 'machine':
      return [
        ...noLeader(known, inspected.machine),
        ...behind(inspected.machine, known),
        ...usual,
        ...refusedVotes(inspected.machine, known),
        ...addresses(inspected.machine, inspected.node?.id, known),
      ];
    case 'service':
      return [
        ...pausedUpdate(inspected.service, known),
        ...notRestarted(inspected.service, known),
        ...unplaced(inspected.service, known),
        ...noBackends(inspected.service, known),
        ...usual,
        ...virtualAddress(inspected.service, known),
      ];
    case 'swarm':
      return [...noLeader(known), ...leads(known)];
    case 'event':
      return usual.map((one) => ({ ...one, question: eventQuestion(inspected.event) }));
    default:
      return usual;
  }
}

/** Why a request failed. */
export function requestQuestion({ id }: Pick<FlowView, 'id'>, known: Omit<Known, 'own'>): Question | null {
  const event = known.events.findLast(({ kind, data }) => kind === 'packet.failed' && data?.flow === id);
  return event ? asked({ ...known, own: [] }, t`Why did this request fail?`, event) : null;
}

function asked(known: Known, question: string, event: TraceEvent, facts: readonly string[] = []): Question {
  return { question, event, also: conditionsOf(event, known.events), facts };
}

function eventQuestion({ kind, data }: TraceEvent): string {
  switch (kind) {
    case 'raft.vote':
      return data?.granted === false
        ? t`Why did ${String(data.voter)} refuse its vote to ${String(data.candidate)}?`
        : t`Why did this happen?`;
    case 'packet.failed':
      return t`Why did this request fail?`;
    case 'scheduler.unfit':
      return t`Why does no node fit?`;
    case 'net.dropped':
      return t`Why was this message lost?`;
    default:
      return t`Why did this happen?`;
  }
}

// --- tasks ------------------------------------------------------------------------------------------------------------------

/** A task that took another one's place. */
function restart(id: string, known: Known): Question[] {
  const created = known.own.find(
    ({ kind, objects, data }) =>
      kind === 'task.created' && objects.includes(`task:${id}`) && String(data?.why).startsWith('replaces task'),
  );
  const task = taskWithId(known.snapshot, id);
  if (!created || !task) return [];
  const before = known.snapshot.tasks.filter(
    ({ serviceId, slot, createdAt }) =>
      serviceId === task.serviceId && slot === task.slot && createdAt < task.createdAt,
  ).length;
  const facts = before > 0 ? [t`It is number ${before + 1} in its slot, as far as swarm still keeps them.`] : [];
  return [asked(known, t`Why was ${taskName(task)} started anew?`, created, facts)];
}

// --- the swarm and its managers ---------------------------------------------------------------------------------------------

/** Nobody leads: what became of the last leader, and why the others cannot agree. */
function noLeader(known: Known, of?: MachineView): Question[] {
  const { snapshot, events } = known;
  const { quorum } = snapshot;
  if (!quorum || quorum.leader !== null || (of && of.role !== 'manager')) return [];
  const newest = Number.POSITIVE_INFINITY;
  const election = events.findLast(({ kind }) => kind === 'raft.election.started');
  const stepped = events.findLast(({ kind, data }) => kind === 'raft.stepped-down' && data?.was === 'leader');
  const ledLast = events.findLast(({ kind }) => kind === 'manager.leader.started')?.machine;
  const lost = quorum.members.filter(({ reachable }) => !reachable).map(({ machine }) => machine);
  const faults = [...new Set([...(ledLast ? [ledLast] : []), ...lost])].flatMap(
    (machine) => faultBehind(events, [machine], newest) ?? [],
  );
  const refused = events.filter(
    ({ kind, data }) => kind === 'raft.vote' && data?.granted === false && data.term === election?.data?.term,
  );
  const ends = [...faults, ...(stepped ? [stepped] : []), ...(election ? [election] : []), ...refused.slice(-3)];
  const event = ends.sort((a, b) => a.id - b.id).at(-1);
  if (!event) return [];
  const up = quorum.members.length - lost.length;
  const since = quorum.leaderlessSince;
  return [
    {
      question: t`Why is there no leader?`,
      event,
      also: ends.filter((end) => end !== event),
      facts: [
        up < quorum.needed
          ? t`${up} of ${quorum.members.length} managers can be reached, ${quorum.needed} are needed: nobody can win.`
          : t`${up} of ${quorum.members.length} managers can be reached, ${quorum.needed} are needed: an election will decide.`,
        ...(since === null ? [] : [t`Nobody has led since ${timeText(since, 1)}. Containers keep running.`]),
      ],
    },
  ];
}

function leads(known: Known): Question[] {
  const { quorum } = known.snapshot;
  const started = known.events.findLast(
    ({ kind, machine }) => kind === 'manager.leader.started' && machine === quorum?.leader,
  );
  return started ? [asked(known, t`Why does ${String(quorum?.leader)} lead?`, started)] : [];
}

/** A manager whose log is not as long as the leader's. */
function behind(machine: MachineView, known: Known): Question[] {
  const { snapshot, events } = known;
  const leader = machineNamed(snapshot, snapshot.quorum?.leader ?? null);
  const { raft } = machine;
  if (!raft || !leader?.raft || leader === machine || raft.commitIndex >= leader.raft.commitIndex) return [];
  const { name } = machine;
  const lost = events.findLast(
    ({ kind, data, machine: from }) =>
      kind === 'net.dropped' && String(data?.message).startsWith('raft.') && (data?.to === name || from === name),
  );
  const fault = faultBehind(events, [name], Number.POSITIVE_INFINITY);
  const event = lost ?? fault;
  if (!event) return [];
  const missing = leader.raft.commitIndex - raft.commitIndex;
  return [
    {
      question: t`Why is ${name} behind?`,
      event,
      also: [...conditionsOf(event, events), ...(fault && fault !== event ? [fault] : [])],
      facts: [
        t`${name} knows entries up to ${raft.commitIndex} as committed, ${leader.name} up to ${leader.raft.commitIndex}: ${missing} ${missing === 1 ? t`is` : t`are`} missing.`,
        t`What is committed is on ${snapshot.quorum?.needed ?? t`a majority`} of ${snapshot.quorum?.members.length ?? t`the`} managers; ${name} gets it when it is heard of again.`,
      ],
    },
  ];
}

/** Votes it was refused, or has refused, of late. */
function refusedVotes({ name }: MachineView, known: Known): Question[] {
  const vote = known.events.findLast(
    ({ kind, data }) =>
      kind === 'raft.vote' && data?.granted === false && (data.candidate === name || data.voter === name),
  );
  return vote ? [asked(known, eventQuestion(vote), vote)] : [];
}

/** Its address in the ingress network. */
function addresses({ name }: MachineView, nodeId: string | undefined, known: Known): Question[] {
  const attached = known.own.findLast(
    ({ kind, objects }) => kind === 'node.attached' && nodeId !== undefined && objects.includes(`node:${nodeId}`),
  );
  const list = attached?.data?.addresses;
  const address = Array.isArray(list) ? String(list[0] ?? '').replace(/\/\d+$/, '') : '';
  if (!attached || address === '') return [];
  return [
    asked(known, t`Why does ${name} have the address ${address}?`, attached, [
      t`${address} is its own endpoint in the network ingress: requests from a published port go on from there.`,
    ]),
  ];
}

// --- services ---------------------------------------------------------------------------------------------------------------

function pausedUpdate(service: ServiceView, known: Known): Question[] {
  const state = service.updateStatus?.state ?? '';
  if (!state.endsWith('paused')) return [];
  const paused = known.own.findLast(
    ({ kind, data }) => kind.startsWith('service.update') && /paused/.test(`${kind} ${String(data?.state ?? '')}`),
  );
  if (!paused) return [];
  const question = state.startsWith('rollback')
    ? t`Why is the rollback of ${service.name} paused?`
    : t`Why is the update of ${service.name} paused?`;
  return [
    asked(known, question, paused, [
      `${service.updateStatus?.message.replace(/^./, (letter) => letter.toUpperCase()) ?? ''}.`,
    ]),
  ];
}

/** A task of it has ended for good. */
function notRestarted({ name, left }: ServiceView, known: Known): Question[] {
  const event = left ? known.own.findLast(({ kind }) => kind === 'task.left') : undefined;
  return event ? [asked(known, t`Why is ${name} not started again?`, event)] : [];
}

/** Tasks of it are on no node, because none fits. */
function unplaced({ id, name }: ServiceView, known: Known): Question[] {
  const waiting = known.snapshot.tasks.filter(
    ({ serviceId, state, machine, desiredState }) =>
      serviceId === id && state === 'pending' && machine === null && desiredState === 'running',
  );
  const refs = waiting.map((task) => `task:${task.id}`);
  const event = known.events.findLast(
    ({ kind, objects }) => kind === 'scheduler.unfit' && objects.some((ref) => refs.includes(ref)),
  );
  if (!event) return [];
  return [
    asked(
      known,
      waiting.length === 1 ? t`Why does a task of ${name} wait?` : t`Why do ${waiting.length} tasks of ${name} wait?`,
      event,
    ),
  ];
}

/** All its balancers are without a destination. */
function noBackends(service: ServiceView, known: Known): Question[] {
  const balancers = known.snapshot.network?.balancers.filter((row) => row.service === service.id) ?? [];
  const live = balancers.flatMap(({ destinations }) => destinations.filter(({ weight }) => weight > 0));
  const address = balancers.find(({ virtualIp }) => virtualIp)?.virtualIp ?? vipOf(known);
  if (live.length > 0 || !address || (service.running > 0 && balancers.length > 0)) return [];
  const event = lastLossOfBackend(known.events, Number.POSITIVE_INFINITY, service.id);
  if (!event) return [];
  return [
    asked(known, t`Why does the VIP of ${service.name} have no backends?`, event, [
      t`${address} has no backend on any machine: ${service.running} of ${service.desired} tasks run. Requests to it are refused.`,
    ]),
  ];
}

const vipEvent = ({ own }: Known) => own.find(({ kind }) => kind === 'service.allocated') ?? null;

function vipOf(known: Known): string {
  const list = vipEvent(known)?.data?.addresses;
  return Array.isArray(list) ? String(list[0] ?? '').replace(/\/\d+$/, '') : '';
}

function virtualAddress(service: ServiceView, known: Known): Question[] {
  const event = vipEvent(known);
  const address = vipOf(known);
  return event && address ? [asked(known, t`Why does ${service.name} have the address ${address}?`, event)] : [];
}
