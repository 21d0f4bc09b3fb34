/** Questions about a node, with anything abnormal first. */

import { t } from '@lingui/core/macro';
import { type EventKind, type EventLane, isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { MachineView, NodeView } from '../../../protocol/snapshot.ts';
import { hasLeft } from '../../facts/actual-state.ts';
import { laneOf } from '../../facts/lanes.ts';
import { isMemberOf, workingQuorum } from '../../facts/working-quorum.ts';
import { nodeStateText, withoutPrefixLength } from '../../words/docker-terms.ts';
import { faultBehind, partsAgentFrom } from '../conditions.ts';
import { availabilityQuestion, findingQuestions, findingsOf, firewallQuestion } from './findings.ts';
import { addressQuestions } from './host-network.ts';
import { backupPuzzle, immutablePuzzle } from './puzzles.ts';
import { asked, type Known, newestOwn, now, problem, type Question } from './question.ts';
import { behind, leadership, noLeader, refusedVote } from './raft.ts';

/** Tasks and networks have questions of their own. */
const nodeLanes: readonly EventLane[] = ['you', 'raft', 'nodes'];

export function nodeQuestions(machine: MachineView, row: NodeView | undefined, known: Known): Question[] {
  const node = machine.name;
  // A host that has joined again has a new entry, whose findings say nothing about the old one.
  const isOwn = ({ subject }: Finding): boolean => !row || row.id === machine.nodeId || subject.id !== machine.nodeId;
  const found = findingQuestions(findingsOf(known, `machine:${node}`).filter(isOwn), known);
  // A question about the state ends in the change of that state, and a finding adds what brought it about.
  const state = stateQuestions(machine, row, known).map((one) => {
    const same = found.find(({ question }) => question === one.question);
    return same ? { ...one, also: [...one.also, ...same.also] } : one;
  });
  const isMember = machine.nodeId !== null && (row ? !hasLeft(machine, row.id) : known.snapshot.nodes.length === 0);
  const leader = workingQuorum(known.snapshot)?.leader ?? '';
  // The fault that silenced a node may be repaired while a later one keeps it Down.
  const lasting =
    machine.sessionWith || !isMember
      ? undefined
      : (keptOutBy(machine, known) ?? faultBehind(known.events, [node], now(known), partsAgentFrom(leader)));
  const abnormal = [
    ...found.map((one) => state.find(({ question }) => question === one.question) ?? one),
    ...state,
  ].map((one) =>
    lasting && one.question === t`Why is ${node} Down?` ? { ...one, also: [...one.also, lasting] } : one,
  );
  const leaderless =
    machine.role === 'manager' && machine.power && isMemberOf(known.snapshot.quorum, machine) ? noLeader(known) : [];
  const attachments = isMember ? known.own.filter(isKind('node.attached')) : [];
  // Each further network repeats the addresses that the node already has.
  const attached = attachments.find(({ data }) => data.addresses[0] === attachments.at(-1)?.data.addresses[0]);
  const address = withoutPrefixLength(attached?.data.addresses[0] ?? '');
  const backup = backupPuzzle(machine, known);
  const questions = [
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
  ];
  return questions.filter((one, index) => questions.findIndex(({ question }) => question === one.question) === index);
}

/** The start of a manager is no key event, but it overtakes the news that it had stopped. */
function latestChange(node: string, known: Known): TraceEvent | undefined {
  const latest = newestOwn(known, ({ kind }) => nodeLanes.includes(laneOf(kind)));
  if (!latest?.kind.startsWith('manager.') || latest.kind.startsWith('manager.leader')) return latest;
  return (
    known.own.findLast(({ id, kind, machine }) => id > latest.id && kind === 'manager.started' && machine === node) ??
    latest
  );
}

/** Returns the event since which a running daemon cannot rejoin. */
function keptOutBy({ name, swarm, dropsReplies }: MachineView, { own }: Known): TraceEvent | undefined {
  const wanted =
    swarm === 'locked' ? 'swarm.locked' : swarm === 'error' ? 'swarm.expired' : dropsReplies && 'input.firewall';
  return own.findLast(({ kind, machine }) => kind === wanted && machine === name);
}

/** A closed port that nothing needs has no finding. */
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

function stateQuestions(machine: MachineView, row: NodeView | undefined, known: Known): Question[] {
  const { name: node } = machine;
  const { own } = known;
  const here = (kind: EventKind) => own.findLast((event) => event.kind === kind && event.machine === node);
  const statusChange = own.findLast(({ kind, data }) => kind === 'node.state' && data.state === row?.state);
  const availability = nodeStateText(row?.availability ?? 'active');
  const disconnected = own.findLast(({ kind, data }) => kind === 'input.fault' && data.kind === 'cable-cut');
  return [
    row?.state === 'down' ? problem(known, t`Why is ${node} Down?`, statusChange) : [],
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
      ? asked(known, availabilityQuestion(node, availability), own.findLast(isKind('node.availability')))
      : [],
  ].flat();
}
