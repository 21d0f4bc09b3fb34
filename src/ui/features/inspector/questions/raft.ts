/** Questions about leadership, votes and replication. */
import { plural, t } from '@lingui/core/macro';
import { type EventOf, isKind } from '../../../../protocol/events.ts';
import type { MachineView } from '../../../../protocol/snapshot.ts';
import { timeText } from '../../../narration/time-text.ts';
import { machineNamed } from '../../../state/rows.ts';
import { conditionsOf, faultBehind } from '../conditions.ts';
import { asked, type Known, type Question } from './question.ts';

const NOW = Number.POSITIVE_INFINITY;

/** Explains what happened to the last leader, and why the others have not elected one. */
export function noLeader({ snapshot: { quorum }, events }: Known): Question[] {
  if (!quorum || quorum.leader !== null) return [];
  const lastLeader = events.findLast(isKind('manager.leader.started'));
  // Older elections belong to a term that already had its leader.
  const since = events.filter(({ id }) => id > (lastLeader?.id ?? 0));
  const election = since.findLast(isKind('raft.election.started'));
  const steppedDown = since.findLast(({ kind, data }) => kind === 'raft.stepped-down' && data.was === 'leader');
  const refusals = since.filter(
    ({ kind, data }) => kind === 'raft.vote' && !data.granted && data.term === election?.data.term,
  );
  const unreachable = quorum.members.filter(({ reachable }) => !reachable).map(({ machine }) => machine);
  const faults = [lastLeader?.machine ?? '', ...unreachable].map((node) => faultBehind(events, [node], NOW));
  const ends = [...new Set([...faults, steppedDown, election, ...refusals.slice(-3)])]
    .filter((end) => end !== undefined)
    .sort((a, b) => a.id - b.id);
  const event = ends.pop();
  if (!event) return [];
  const { needed, leaderlessSince } = quorum;
  const total = quorum.members.length;
  const reachable = total - unreachable.length;
  const time = timeText(leaderlessSince ?? 0, 1);
  const facts = [
    t`Reachable managers: ${reachable} of ${total}.`,
    reachable < needed
      ? t`A quorum is ${needed}, so no candidate can win.`
      : t`A quorum is ${needed}, so they can elect a leader.`,
    t`There has been no leader since ${time}. Containers keep running.`,
  ];
  return [{ question: t`Why is there no leader?`, event, also: ends, facts }];
}

export function leadership(known: Known): Question[] {
  const node = known.snapshot.quorum?.leader;
  if (!node) return [];
  const isStart = ({ kind, machine, objects }: Known['events'][number]) =>
    kind === 'manager.leader.started' && (machine === node || objects.includes(`machine:${node}`));
  return asked(known, t`Why is ${node} the leader?`, known.own.findLast(isStart) ?? known.events.findLast(isStart));
}

/** Explains why a manager has committed fewer entries than the leader. */
export function behind(machine: MachineView, { snapshot, events }: Known): Question[] {
  const leading = machineNamed(snapshot, snapshot.quorum?.leader ?? null);
  const { raft, name: node } = machine;
  if (!raft || !leading?.raft || raft.commitIndex >= leading.raft.commitIndex) return [];
  const lost = events.findLast(
    ({ kind, data, machine: from }) =>
      kind === 'net.dropped' && data.message.startsWith('raft.') && (data.to === node || from === node),
  );
  const fault = faultBehind(events, [node], NOW);
  const event = lost ?? fault;
  if (!event) return [];
  const [index, leaderIndex] = [raft.commitIndex, leading.raft.commitIndex];
  const missing = leaderIndex - index;
  const facts = [
    t`The commit index of ${node} is ${index}, and the leader's is ${leaderIndex}.`,
    plural(missing, {
      one: 'It will receive the missing entry when the leader reaches it again.',
      other: 'It will receive the # missing entries when the leader reaches it again.',
    }),
  ];
  return [
    {
      question: t`Why is the Raft log of ${node} behind?`,
      event,
      also: [...conditionsOf(event, events), ...(fault ? [fault] : [])],
      facts,
    },
  ];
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
