/** Tables for the inspector's Why tab: the votes of an election, and the new tasks of a rolling update. */
import { plural, t } from '@lingui/core/macro';
import { type Ballot, type ElectionEvent, electionOf } from '../../../diagnosis/why/elections.ts';
import { updateOf } from '../../../diagnosis/why/updates.ts';
import { taskStateText } from '../../../diagnosis/words/docker-terms.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { Evidence, Table } from './evidence.tsx';
import { ObjectLink } from './object-link.tsx';

const VOTE_LABELS: Record<Ballot['answer'], string> = { yes: t`Yes`, no: t`No`, none: t`No reply` };

export function ElectionTable({ event }: { event: ElectionEvent }) {
  const state = useCluster.getState();
  const election = state.snapshot && electionOf(event, eventsShown(state), state.snapshot);
  if (!election) return null;
  const { term, winner, needed, members, ballots, candidates } = election;
  const majority = plural(members, {
    one: `A majority is ${needed} of # vote.`,
    other: `A majority is ${needed} of # votes.`,
  });
  return (
    <Evidence
      title={t`Election in term ${term}`}
      note={`${majority} ${winner ? t`${winner} won.` : t`No candidate has won.`}`}
    >
      {candidates.map((candidate) => (
        <Table
          key={candidate}
          name={t`Votes for ${candidate}`}
          columns={[t`Voter`, t`Vote for ${candidate}`]}
          rows={ballots
            .filter((ballot) => ballot.candidate === candidate)
            .map(({ voter, answer, reason }) => ({
              key: voter,
              cells: [
                voter,
                <span key="vote">
                  <b className={`font-[650] ${answer === 'yes' ? 'text-t1' : 'text-danger'}`}>{VOTE_LABELS[answer]}.</b>{' '}
                  {reason}
                </span>,
              ],
            }))}
        />
      ))}
    </Evidence>
  );
}

export function UpdateTable({ service: { name }, own }: { service: ServiceView; own: readonly TraceEvent[] }) {
  const slots = updateOf(own);
  if (slots.length === 0) return null;
  return (
    <Evidence title={t`Last rolling update`}>
      <Table
        name={t`New tasks`}
        columns={[t`New task`, t`Node`, t`Startup time`, t`State`]}
        rows={slots.map(({ task, slot, machine, created, running, state, isUnwanted }) => ({
          key: task,
          cells: [
            <ObjectLink key="task" to={`task:${task}`}>
              {slot > 0 ? `${name}.${slot}` : name}
            </ObjectLink>,
            machine,
            running === null ? '–' : spanText(running - created),
            isUnwanted && state === 'running' ? t`Told to stop` : taskStateText(state),
          ],
        }))}
      />
    </Evidence>
  );
}
