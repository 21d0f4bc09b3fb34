/** Builds the inspector's Why tab's questions about a node, with anything abnormal first. */

import { t } from '@lingui/core/macro';
import { type EventKind, type EventLane, isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { MachineView, NodeView } from '../../../protocol/snapshot.ts';
import { hasLeft } from '../../facts/actual-state.ts';
import { laneOf } from '../../facts/lanes.ts';
import { isMemberOf, workingQuorum } from '../../facts/working-quorum.ts';
import { nodeStateText, withoutPrefixLength } from '../../words/docker-terms.ts';
import { faultOf, STOPS } from '../own-cause.ts';
import { eventOf, findingQuestions, findingsOf, firewallQuestion } from './findings.ts';
import { addressQuestions } from './host-network.ts';
import { backupPuzzle, immutablePuzzle } from './puzzles.ts';
import { asked, type Known, merged, newestOwn, problem, type Question, withChains } from './question.ts';
import { behind, leadership, noLeader, refusedVote } from './raft.ts';

/** The categories of events that count for a node. Tasks and networks have questions of their own. */
const nodeLanes: readonly EventLane[] = ['you', 'raft', 'nodes'];

export function nodeQuestions(machine: MachineView, row: NodeView | undefined, known: Known): Question[] {
  const node = machine.name;
  // A host that has joined again has a new entry, whose findings say nothing about the old one.
  const isOwn = ({ subject }: Finding): boolean => !row || row.id === machine.nodeId || subject.id !== machine.nodeId;
  const found = findingQuestions(findingsOf(known, `machine:${node}`).filter(isOwn), known);
  const isMember = machine.nodeId !== null && (row ? !hasLeft(machine, row.id) : known.snapshot.nodes.length === 0);
  const abnormal = [...found, ...stateQuestions(machine, row, isMember, known)];
  const leaderless =
    machine.role === 'manager' && machine.power && isMemberOf(known.snapshot.quorum, machine) ? noLeader(known) : [];
  const attachments = isMember ? known.own.filter(isKind('node.attached')) : [];
  // Each further network repeats the addresses that the node already has.
  const attached = attachments.find(({ data }) => data.addresses[0] === attachments.at(-1)?.data.addresses[0]);
  const address = withoutPrefixLength(attached?.data.addresses[0] ?? '');
  const backup = backupPuzzle(machine, known);
  return merged([
    ...backup.filter(({ isProblem }) => isProblem),
    ...(found.length === 0 ? leaderless : []),
    ...addressQuestions(machine, known),
    ...abnormal,
    ...(found.length > 0 ? leaderless : []),
    ...closedPortQuestions(machine, known),
    ...behind(machine, known),
    ...(abnormal.length > 0 ? [] : asked(known, t`What happened to ${node} most recently?`, latestChange(node, known))),
    ...backup.filter(({ isProblem }) => !isProblem),
    ...immutablePuzzle(known.own, known),
    ...refusedVote(machine, known),
    ...asked(
      known,
      t`Why does ${node} have the address ${address}?`,
      address ? attached : undefined,
      t`The node's load balancer uses ${address} to forward requests to tasks on an overlay network.`,
    ),
  ]);
}

/** Returns the node's latest key event. A manager's start is not one, but supersedes the event that it had stopped. */
function latestChange(node: string, known: Known): TraceEvent | undefined {
  const latest = newestOwn(known, ({ kind }) => nodeLanes.includes(laneOf(kind)));
  if (!latest?.kind.startsWith('manager.') || latest.kind.startsWith('manager.leader')) return latest;
  return (
    known.own.findLast(({ id, kind, machine }) => id > latest.id && kind === 'manager.started' && machine === node) ??
    latest
  );
}

const KEEPS_OUT: readonly EventKind[] = [...STOPS, 'daemon.paused', 'swarm.locked', 'swarm.expired'];
const TRIES_AGAIN: readonly EventKind[] = ['daemon.started', 'daemon.resumed', 'swarm.unlock', 'agent.session.closed'];

/** Returns the event that keeps a node Down now. The fault that first silenced it may have been repaired. */
function keptOutBy(node: string, known: Known): TraceEvent[] {
  // An agent also tries managers that it does not need.
  const needed = [node, workingQuorum(known.snapshot)?.leader];
  const last = known.own
    .filter(isKind(...KEEPS_OUT, ...TRIES_AGAIN))
    .findLast(
      ({ kind, data, machine }) =>
        machine === node && (kind !== 'agent.session.closed' || needed.includes(data.manager)),
    );
  const obstacle = last && (KEEPS_OUT.includes(last.kind) ? last : eventOf(known, faultOf(last)));
  return obstacle ? [obstacle] : [];
}

/** Asks about each closed port, because one that nothing needs has no finding. */
function closedPortQuestions({ name: node, closedPorts }: MachineView, known: Known): Question[] {
  return closedPorts.flatMap(({ port, protocol }) =>
    asked(
      known,
      firewallQuestion(node, `${port}/${protocol}`),
      known.own.findLast(
        ({ kind, data }) =>
          kind === 'input.fault' && data.kind === 'port-close' && data.port === port && data.protocol === protocol,
      ),
    ),
  );
}

function stateQuestions(machine: MachineView, row: NodeView | undefined, isMember: boolean, known: Known): Question[] {
  const { name: node } = machine;
  const { own } = known;
  const here = (kind: EventKind) => own.findLast((event) => event.kind === kind && event.machine === node);
  const statusChange = own.findLast(({ kind, data }) => kind === 'node.state' && data.state === row?.state);
  const availability = nodeStateText(row?.availability ?? 'active');
  const disconnected = own.findLast(({ kind, data }) => kind === 'input.fault' && data.kind === 'cable-cut');
  const lasting = isMember && !machine.sessionWith ? keptOutBy(node, known) : [];
  return [
    row?.state === 'down' ? withChains(problem(known, t`Why is ${node} Down?`, statusChange), ...lasting) : [],
    machine.power ? [] : asked(known, t`Why is ${node} powered off?`, here('machine.power-off')),
    machine.cable ? [] : asked(known, t`Why is ${node} disconnected?`, disconnected),
    row?.state === 'unknown' ? problem(known, t`Why is the status of ${node} Unknown?`, statusChange) : [],
    machine.swarm === 'locked' ? problem(known, t`Why is ${node} locked?`, here('swarm.locked')) : [],
    machine.swarm === 'error' ? problem(known, t`Why can ${node} not rejoin?`, here('swarm.expired')) : [],
    workingQuorum(known.snapshot)?.leader === node ? leadership(node, known) : [],
    machine.raft?.role === 'candidate' && !machine.raft.preCandidate
      ? problem(known, t`Why is ${node} a candidate?`, here('raft.election.started'))
      : [],
    row && row.availability !== 'active'
      ? asked(
          known,
          t`Why is ${node} set to ${availability}?`,
          own.findLast(isKind('node.availability', 'node.joined')),
        )
      : [],
  ].flat();
}
