/** Builds the inspector's Why tab's questions about Raft: leadership, votes and log replication. */

import { t } from '@lingui/core/macro';
import { type EventOf, isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { assess } from '../../assessment/assess.ts';
import { isMemberOf } from '../../assessment/quorum.ts';
import { conditionsOf, lastCut } from '../conditions.ts';
import { causesOfAbsence, findingsOf, rootCausesOf } from './findings.ts';
import { askQuestion, type Question, type QuestionContext } from './question.ts';

/** A lost message explains a follower's lag for 30 s. */
const EXPLAINS_LAG_FOR = 30_000_000;

/** Explains what happened to the last leader, and why the others have not elected one. The finding gives the counts. */
export function noLeaderQuestions(context: QuestionContext): Question[] {
  const { snapshot } = context;
  const { quorum } = assess(snapshot);
  if (quorum.members.length === 0 || quorum.leader !== null || quorum.elected) return [];
  const nonMembers = snapshot.machines.filter((one) => one.raft && !isMemberOf(quorum, one)).map(({ name }) => name);
  const events = context.events.filter(
    ({ kind, machine = '' }) => kind === 'input.fault' || !nonMembers.includes(machine),
  );
  const lastLeader = events.findLast(isKind('manager.leader.started'));
  // Older elections belong to a term that already had its leader.
  const sinceLastLeader = events.filter(({ id }) => id > (lastLeader?.id ?? 0));
  const election = sinceLastLeader.findLast(isKind('raft.election.started'));
  const steppedDown = sinceLastLeader.findLast(
    ({ kind, data }) => kind === 'raft.stepped-down' && data.was === 'leader',
  );
  const refusals = sinceLastLeader.filter(
    ({ kind, data }) => kind === 'raft.vote' && !data.granted && data.term === election?.data.term,
  );
  const faults = quorum.members
    .filter(({ reachable }) => !reachable)
    .flatMap(({ machine }) => obstaclesOf(machine, context));
  const findings = (snapshot.findings ?? []).filter(
    ({ code }) => code === 'quorum-lost' || code === 'no-leader' || code === 'raft-held',
  );
  // Each of these events ends one chain of causes. The newest is the main answer.
  const candidates = [...rootCausesOf(findings, context), ...faults, steppedDown, election, ...refusals.slice(-3)];
  const ends = [...new Set(candidates)].filter((end) => end !== undefined).sort((a, b) => a.id - b.id);
  const event = ends.pop();
  const question = quorum.staleLeader ? t`Why is there no working leader?` : t`Why is there no leader?`;
  return event ? [{ question, event, also: ends, facts: timerFacts(refusals.findLast(isKind('raft.vote'))) }] : [];
}

/** Returns the roots of a manager's absence, or else of whatever hinders its part in Raft. */
function obstaclesOf(node: string, context: QuestionContext): TraceEvent[] {
  const absence = causesOfAbsence(node, context);
  if (absence.length > 0) return absence;
  const peers = assess(context.snapshot).quorum.group.map(({ name }) => name);
  const cut = lastCut(node, peers, context.events);
  if (cut) return [cut];
  const own = findingsOf(context, `machine:${node}`).filter(({ code, figures }) =>
    code === 'port-blocked' ? figures.carries === 'management' : code.startsWith('disk-'),
  );
  const links = context.snapshot.findings?.filter(
    ({ code, figures }) => code === 'link-degraded' && figures.nodes.includes(node),
  );
  return rootCausesOf(own.length > 0 ? own : (links ?? []), context);
}

/**
 * Explains how a candidate with an outdated log delays the election: a voter that adopts a higher term restarts its
 * timer, even if it refuses the vote.
 */
function timerFacts(refusal: EventOf<'raft.vote'> | undefined): string[] {
  if (refusal?.data.reasonCode?.code !== 'log-behind') return [];
  const { candidate, voter } = refusal.data;
  return [t`Each attempt of ${candidate} restarts the election timer of ${voter}, which has the newer log.`];
}

export function leaderQuestions(node: string | null, context: QuestionContext): Question[] {
  if (!node) return [];
  const isStart = ({ kind, machine, objects }: QuestionContext['events'][number]) =>
    kind === 'manager.leader.started' && (machine === node || objects.includes(`machine:${node}`));
  return askQuestion(
    context,
    t`Why is ${node} the leader?`,
    context.own.findLast(isStart) ?? context.events.findLast(isStart),
  );
}

/** Explains why a member of the Raft group has committed fewer entries than the leader. */
export function laggingLogQuestions(machine: MachineView, context: QuestionContext): Question[] {
  const { snapshot, events } = context;
  const leading = snapshot.machines.find(({ name }) => name === assess(snapshot).quorum.leader);
  const { raft, name: node } = machine;
  if (!raft || !leading?.raft?.memberIds.includes(raft.raftId) || raft.commitIndex >= leading.raft.commitIndex)
    return [];
  const lost = events.findLast(
    ({ kind, data, at, machine: from }) =>
      kind === 'net.dropped' &&
      snapshot.now - at < EXPLAINS_LAG_FOR &&
      data.message.startsWith('raft.') &&
      [from, data.to].includes(node) &&
      [from, data.to].includes(leading.name),
  );
  const event = lost ?? obstaclesOf(node, context).at(-1);
  if (!event) return [];
  const index = raft.commitIndex;
  const leaderIndex = leading.raft.commitIndex;
  const facts = [t`The commit index of ${node} is ${index}, and the leader's is ${leaderIndex}.`];
  if (lost) facts.push(t`It will catch up when the leader reaches it again.`);
  const also = [...conditionsOf(event, events), ...causesOfAbsence(node, context)];
  return [{ question: t`Why is the Raft log of ${node} behind?`, event, also, facts }];
}

export const refusalQuestion = ({ data: { voter, candidate } }: EventOf<'raft.vote'>): string =>
  t`Why did ${voter} refuse to vote for ${candidate}?`;

/** Explains the last vote that this manager refused, or was refused. */
export function refusedVoteQuestions({ name }: MachineView, context: QuestionContext): Question[] {
  const vote = context.own
    .filter(isKind('raft.vote'))
    .findLast(({ data }) => !data.granted && (data.candidate === name || data.voter === name));
  return vote ? askQuestion(context, refusalQuestion(vote), vote) : [];
}
