/** Builds the inspector's Why tab's questions about Raft: leadership, votes and log replication. */

import { t } from '@lingui/core/macro';
import { type EventOf, isKind, type TraceEvent } from '../../../protocol/events.ts';
import { electedManager, reachabilityOf } from '../../../protocol/reachability.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { isMemberOf, workingQuorum } from '../../facts/working-quorum.ts';
import { conditionsOf, lastCut } from '../conditions.ts';
import { absenceOf, findingsOf, rootsOf } from './findings.ts';
import { asked, type Known, type Question } from './question.ts';

/** A lost message explains a follower's lag for this long. */
const RECENT = 30_000_000;

/** Explains what happened to the last leader, and why the others have not elected one. The finding gives the counts. */
export function noLeader(known: Known): Question[] {
  const { snapshot } = known;
  const quorum = workingQuorum(snapshot);
  if (!quorum || quorum.leader !== null || electedManager(reachabilityOf(snapshot))) return [];
  const strangers = snapshot.machines.filter((one) => one.raft && !isMemberOf(quorum, one)).map(({ name }) => name);
  const events = known.events.filter(
    ({ kind, machine = '' }) => kind === 'input.fault' || !strangers.includes(machine),
  );
  const lastLeader = events.findLast(isKind('manager.leader.started'));
  // Older elections belong to a term that already had its leader.
  const since = events.filter(({ id }) => id > (lastLeader?.id ?? 0));
  const election = since.findLast(isKind('raft.election.started'));
  const steppedDown = since.findLast(({ kind, data }) => kind === 'raft.stepped-down' && data.was === 'leader');
  const refusals = since.filter(
    ({ kind, data }) => kind === 'raft.vote' && !data.granted && data.term === election?.data.term,
  );
  const faults = quorum.members
    .filter(({ reachable }) => !reachable)
    .flatMap(({ machine }) => obstaclesOf(machine, known));
  const findings = (snapshot.findings ?? []).filter(
    ({ code }) => code === 'quorum-lost' || code === 'no-leader' || code === 'raft-held',
  );
  const ends = [...new Set([...rootsOf(findings, known), ...faults, steppedDown, election, ...refusals.slice(-3)])]
    .filter((end) => end !== undefined)
    .sort((a, b) => a.id - b.id);
  const event = ends.pop();
  const question = quorum.staleLeader ? t`Why is there no working leader?` : t`Why is there no leader?`;
  return event ? [{ question, event, also: ends, facts: timerFacts(refusals.findLast(isKind('raft.vote'))) }] : [];
}

/** Returns the roots of a manager's absence, or else of whatever hinders its part in Raft. */
function obstaclesOf(node: string, known: Known): TraceEvent[] {
  const absence = absenceOf(node, known);
  if (absence.length > 0) return absence;
  const peers = reachabilityOf(known.snapshot).group.map(({ name }) => name);
  const cut = lastCut(node, peers, known.events);
  if (cut) return [cut];
  const own = findingsOf(known, `machine:${node}`).filter(({ code, figures }) =>
    code === 'port-blocked' ? figures.carries === 'management' : code.startsWith('disk-'),
  );
  const links = known.snapshot.findings?.filter(
    ({ code, figures }) => code === 'link-degraded' && figures.nodes.includes(node),
  );
  return rootsOf(own.length > 0 ? own : (links ?? []), known);
}

/** A voter that adopts a higher term restarts its timer, even if it refuses the vote. */
function timerFacts(refusal: EventOf<'raft.vote'> | undefined): string[] {
  if (refusal?.data.reasonCode?.code !== 'log-behind') return [];
  const { candidate, voter } = refusal.data;
  return [t`Each attempt of ${candidate} restarts the election timer of ${voter}, which has the newer log.`];
}

export function leadership(node: string | null, known: Known): Question[] {
  if (!node) return [];
  const isStart = ({ kind, machine, objects }: Known['events'][number]) =>
    kind === 'manager.leader.started' && (machine === node || objects.includes(`machine:${node}`));
  return asked(known, t`Why is ${node} the leader?`, known.own.findLast(isStart) ?? known.events.findLast(isStart));
}

/** Explains why a member of the Raft group has committed fewer entries than the leader. */
export function behind(machine: MachineView, known: Known): Question[] {
  const { snapshot, events } = known;
  const leading = snapshot.machines.find(({ name }) => name === workingQuorum(snapshot)?.leader);
  const { raft, name: node } = machine;
  if (!raft || !leading?.raft?.memberIds.includes(raft.raftId) || raft.commitIndex >= leading.raft.commitIndex)
    return [];
  const lost = events.findLast(
    ({ kind, data, at, machine: from }) =>
      kind === 'net.dropped' &&
      snapshot.now - at < RECENT &&
      data.message.startsWith('raft.') &&
      [from, data.to].includes(node) &&
      [from, data.to].includes(leading.name),
  );
  const event = lost ?? obstaclesOf(node, known).at(-1);
  if (!event) return [];
  const [index, leaderIndex] = [raft.commitIndex, leading.raft.commitIndex];
  const facts = [t`The commit index of ${node} is ${index}, and the leader's is ${leaderIndex}.`];
  if (lost) facts.push(t`It will catch up when the leader reaches it again.`);
  const also = [...conditionsOf(event, events), ...absenceOf(node, known)];
  return [{ question: t`Why is the Raft log of ${node} behind?`, event, also, facts }];
}

export const refusalQuestion = ({ data: { voter, candidate } }: EventOf<'raft.vote'>): string =>
  t`Why did ${voter} refuse to vote for ${candidate}?`;

/** Explains the last vote that this manager refused, or was refused. */
export function refusedVote({ name }: MachineView, known: Known): Question[] {
  const vote = known.own
    .filter(isKind('raft.vote'))
    .findLast(({ data }) => !data.granted && (data.candidate === name || data.voter === name));
  return vote ? asked(known, refusalQuestion(vote), vote) : [];
}
