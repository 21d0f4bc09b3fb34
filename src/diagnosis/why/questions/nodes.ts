/** Builds the inspector's Why tab's questions about a node, with anything abnormal first. */

import { t } from '@lingui/core/macro';
import { type EventKind, type EventLane, isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { MachineView, NodeView } from '../../../protocol/snapshot.ts';
import { assess } from '../../assessment/assess.ts';
import { isMemberOf } from '../../assessment/quorum.ts';
import { hasLeft } from '../../facts/actual-state.ts';
import { laneOf } from '../../facts/lanes.ts';
import { nodeStateText, withoutPrefixLength } from '../../words/docker-terms.ts';
import { faultOf, HOST_STOPS } from '../actual-cause.ts';
import { eventOf, findingQuestions, findingsOf, firewallQuestion } from './findings.ts';
import { addressQuestions } from './host-network.ts';
import { backupPitfall, immutablePitfall } from './known-pitfalls.ts';
import {
  askAsProblem,
  askQuestion,
  mergeQuestions,
  newestKeyEvent,
  type Question,
  type QuestionContext,
  withChains,
} from './question.ts';
import { laggingLogQuestions, leaderQuestions, noLeaderQuestions, refusedVoteQuestions } from './raft.ts';

/** The categories of events that count for a node. Tasks and networks have questions of their own. */
const nodeLanes: readonly EventLane[] = ['you', 'raft', 'nodes'];

/**
 * `machine` is the host, and `nodeView` its entry in `docker node ls`. Each builder returns no question unless an event
 * answers it.
 */
export function nodeQuestions(
  machine: MachineView,
  nodeView: NodeView | undefined,
  context: QuestionContext,
): Question[] {
  const node = machine.name;
  // A host that has joined again has a new entry, whose findings say nothing about the old one.
  const isOwn = ({ subject }: Finding): boolean =>
    !nodeView || nodeView.id === machine.nodeId || subject.id !== machine.nodeId;
  const aboutFindings = findingQuestions(findingsOf(context, `machine:${node}`).filter(isOwn), context);
  const isMember =
    machine.nodeId !== null && (nodeView ? !hasLeft(machine, nodeView.id) : context.snapshot.nodes.length === 0);
  const abnormal = [...aboutFindings, ...stateQuestions(machine, nodeView, isMember, context)];
  const leaderless =
    machine.role === 'manager' && machine.power && isMemberOf(context.snapshot.quorum, machine)
      ? noLeaderQuestions(context)
      : [];
  const attachments = isMember ? context.own.filter(isKind('node.attached')) : [];
  // Takes the first event with the present address, because each further network repeats the node's addresses.
  const attached = attachments.find(({ data }) => data.addresses[0] === attachments.at(-1)?.data.addresses[0]);
  const address = withoutPrefixLength(attached?.data.addresses[0] ?? '');
  const backup = backupPitfall(machine, context);
  return mergeQuestions([
    ...backup.filter(({ isProblem }) => isProblem),
    // A missing leader comes early, unless the node has findings (detected problems) of its own.
    ...(aboutFindings.length === 0 ? leaderless : []),
    ...addressQuestions(machine, context),
    ...abnormal,
    ...(aboutFindings.length > 0 ? leaderless : []),
    ...closedPortQuestions(machine, context),
    ...laggingLogQuestions(machine, context),
    ...(abnormal.length > 0
      ? []
      : askQuestion(context, t`What happened to ${node} most recently?`, latestChange(node, context))),
    ...backup.filter(({ isProblem }) => !isProblem),
    ...immutablePitfall(context.own, context),
    ...refusedVoteQuestions(machine, context),
    ...askQuestion(
      context,
      t`Why does ${node} have the address ${address}?`,
      address ? attached : undefined,
      t`The node's load balancer uses ${address} to forward requests to tasks on an overlay network.`,
    ),
  ]);
}

/** Returns the node's latest key event. A manager's start is not one, but supersedes the event that it had stopped. */
function latestChange(node: string, context: QuestionContext): TraceEvent | undefined {
  const latest = newestKeyEvent(context, ({ kind }) => nodeLanes.includes(laneOf(kind)));
  if (!latest?.kind.startsWith('manager.') || latest.kind.startsWith('manager.leader')) return latest;
  const isRestart = ({ id, kind, machine }: TraceEvent): boolean =>
    id > latest.id && kind === 'manager.started' && machine === node;
  return context.own.findLast(isRestart) ?? latest;
}

const KEEPS_OUT: readonly EventKind[] = [...HOST_STOPS, 'daemon.paused', 'swarm.locked', 'swarm.expired'];
const TRIES_AGAIN: readonly EventKind[] = ['daemon.started', 'daemon.resumed', 'swarm.unlock', 'agent.session.closed'];

/** Returns the event that keeps a node Down now. The fault that first silenced it may have been repaired. */
function keptOutBy(node: string, context: QuestionContext): TraceEvent[] {
  // A closed session counts only if it was with the node itself or the leader, because an agent also tries others.
  const needed = [node, assess(context.snapshot).quorum.leader];
  const last = context.own
    .filter(isKind(...KEEPS_OUT, ...TRIES_AGAIN))
    .findLast(
      ({ kind, data, machine }) =>
        machine === node && (kind !== 'agent.session.closed' || needed.includes(data.manager)),
    );
  const obstacle = last && (KEEPS_OUT.includes(last.kind) ? last : eventOf(context, faultOf(last)));
  return obstacle ? [obstacle] : [];
}

/** Asks about each closed port, because one that nothing needs has no finding. */
function closedPortQuestions({ name: node, closedPorts }: MachineView, context: QuestionContext): Question[] {
  return closedPorts.flatMap(({ port, protocol }) =>
    askQuestion(
      context,
      firewallQuestion(node, `${port}/${protocol}`),
      context.own.findLast(
        ({ kind, data }) =>
          kind === 'input.fault' && data.kind === 'port-close' && data.port === port && data.protocol === protocol,
      ),
    ),
  );
}

/** Asks about each notable state that the node is in, such as Down, locked, leader or drained. */
function stateQuestions(
  machine: MachineView,
  nodeView: NodeView | undefined,
  isMember: boolean,
  context: QuestionContext,
): Question[] {
  const { name: node } = machine;
  const { own } = context;
  const lastOnHost = (kind: EventKind) => own.findLast((event) => event.kind === kind && event.machine === node);
  const statusChange = own.findLast(({ kind, data }) => kind === 'node.state' && data.state === nodeView?.state);
  const availability = nodeStateText(nodeView?.availability ?? 'active');
  const disconnected = own.findLast(({ kind, data }) => kind === 'input.fault' && data.kind === 'cable-cut');
  const currentObstacles = isMember && !machine.sessionWith ? keptOutBy(node, context) : [];
  return [
    nodeView?.state === 'down'
      ? withChains(askAsProblem(context, t`Why is ${node} Down?`, statusChange), ...currentObstacles)
      : [],
    machine.power ? [] : askQuestion(context, t`Why is ${node} powered off?`, lastOnHost('machine.power-off')),
    machine.cable ? [] : askQuestion(context, t`Why is ${node} disconnected?`, disconnected),
    nodeView?.state === 'unknown' ? askAsProblem(context, t`Why is the status of ${node} Unknown?`, statusChange) : [],
    machine.swarm === 'locked' ? askAsProblem(context, t`Why is ${node} locked?`, lastOnHost('swarm.locked')) : [],
    machine.swarm === 'error' ? askAsProblem(context, t`Why can ${node} not rejoin?`, lastOnHost('swarm.expired')) : [],
    assess(context.snapshot).quorum.leader === node ? leaderQuestions(node, context) : [],
    machine.raft?.role === 'candidate' && !machine.raft.preCandidate
      ? askAsProblem(context, t`Why is ${node} a candidate?`, lastOnHost('raft.election.started'))
      : [],
    nodeView && nodeView.availability !== 'active'
      ? askQuestion(
          context,
          t`Why is ${node} set to ${availability}?`,
          own.findLast(isKind('node.availability', 'node.joined')),
        )
      : [],
  ].flat();
}
