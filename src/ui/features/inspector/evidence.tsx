/** The evidence in the Why tab: an election's votes, a rolling update's new tasks, or the scheduler's decision. */
import { plural, t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { type Ballot, type ElectionEvent, electionOf } from '../../../diagnosis/why/elections.ts';
import { updateOf } from '../../../diagnosis/why/updates.ts';
import { taskStateText } from '../../../diagnosis/words/docker-terms.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { TableHead } from '../../components/table-head.tsx';
import { nameLookupOf, objectId, subjectsOf } from '../../narration/event-subjects.ts';
import { sentenceOf } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { DecisionTable } from '../../views/scheduler/decision-table.tsx';
import { filterText, hasDetails, placementOf, rankText } from '../../views/scheduler/placement.ts';
import { ObjectLink } from './object-link.tsx';
import { WhyNot } from './why-not.tsx';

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

/** Lists the tasks that the service's last rolling update created. `own` are the service's events. */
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

/** Says which node the scheduler chose and by which rule. Returns null for an event that is no such decision. */
export function placementAnswer(event: TraceEvent): { lead: string; rest: string } | null {
  if (event.kind !== 'scheduler.decision' || !hasDetails(event)) return null;
  const { snapshot, events } = useCluster.getState();
  const names = nameLookupOf(snapshot, events.list);
  const placement = placementOf(event, snapshot, subjectsOf(event, names).service);
  return { lead: sentenceOf(event, names).lead, rest: sentences(`${filterText(placement)}.`, rankText(placement)) };
}

/** Shows a decision of the scheduler: its outcome, its table, and the question "Why not?". */
export function SchedulerDecision({ event }: { event: TraceEvent }): JSX.Element | null {
  if (!hasDetails(event)) return null;
  const { snapshot } = useCluster.getState();
  const { service } = subjectsOf(event, nameLookupOf(snapshot));
  const placement = placementOf(event, snapshot, service);
  const time = timeText(event.at, 0);
  const note = sentences(t`Made at ${time}.`, `${filterText(placement)}.`, placement.chosen && rankText(placement));
  return (
    <Evidence title={t`The scheduler's decision`} note={note}>
      <div className="mt-1.5">
        <DecisionTable
          placement={placement}
          nodeLink={(node) => <ObjectLink to={`machine:${node}`}>{node}</ObjectLink>}
        />
      </div>
      <WhyNot task={objectId(event.objects, 'task')} />
    </Evidence>
  );
}

function Evidence({ title, note, children }: { title: string; note?: string; children: ReactNode }) {
  return (
    <section aria-label={title} className="mt-3 border-t border-line pt-3">
      <h4 className="text-body font-[650]">{title}</h4>
      {note && <p className="text-small text-t2">{note}</p>}
      {children}
    </section>
  );
}

interface TableProps {
  name: string;
  columns: readonly string[];
  rows: readonly { key: string; cells: readonly ReactNode[] }[];
}

function Table({ name, columns, rows }: TableProps) {
  return (
    <table aria-label={name} className="mt-1.5 w-full border-collapse text-left text-small">
      <TableHead columns={columns} className="px-1.5 align-bottom text-t3" />
      <tbody>
        {rows.map(({ key, cells }) => (
          <tr key={key} className="text-t2">
            {columns.map((column, index) => (
              <td key={column} className={`px-1.5 py-0.5 align-baseline ${index > 0 ? 'wrap-anywhere' : 'min-w-16'}`}>
                {cells[index]}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
