/** Receipts beside a chain of causes: of an election who voted for whom and why not, of an update what was done slot by slot. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { RuleLine } from '../../narration/rule-line.tsx';
import { spanText, timeText } from '../../narration/time-text.ts';
import { eventsShown, useWorld } from '../../state/world.ts';
import { electionOf } from './elections.ts';
import { updateOf } from './updates.ts';

const cell = 'px-[6px] py-px text-left align-top';

/** Nothing for an event of no election. */
export function ElectionReceipt({ event }: { event: TraceEvent }) {
  const state = useWorld.getState();
  const election = state.snapshot && electionOf(event, eventsShown(state), state.snapshot);
  if (!election) return null;
  const { term, winner, needed, ballots, candidates } = election;
  return (
    <section aria-label={t`The election`} className="mt-4 border-t border-line pt-3">
      <div className="flex items-baseline justify-between">
        <h4 className="text-lens font-[650]">
          {t`Election of term`} {term}
        </h4>
        <span className="text-caption text-t3">
          {winner ? t`${winner} won` : t`nobody won`} · {needed} {t`votes needed`}
        </span>
      </div>
      <ScrollRegion name={t`Votes`} className="mt-1 overflow-x-auto">
        <table className="w-full border-collapse text-small">
          <thead>
            <tr className="text-caption text-t3">
              {[t`voter`, ...(candidates.length > 1 ? [t`for`] : []), t`answer`, t`because`, t`at`].map((column) => (
                <th key={column} scope="col" className={`${cell} font-normal`}>
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {ballots.map(({ voter, candidate, answer, reason, at }) => (
              <tr key={`${voter} ${candidate}`} className="leading-5 text-t2">
                <td className={cell}>{voter}</td>
                {candidates.length > 1 && <td className={cell}>{candidate}</td>}
                <td className={`${cell} font-[650] whitespace-nowrap text-t1`}>{answer}</td>
                <td className={cell}>{reason}</td>
                <td className={`${cell} font-mono`}>{at === null ? '' : timeText(at, 3)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollRegion>
      <RuleLine event={event} />
    </section>
  );
}

/** Nothing for a service that has not been updated. */
export function UpdateReceipt({ service, own }: { service: ServiceView; own: readonly TraceEvent[] }) {
  const slots = updateOf(service, own);
  if (slots.length === 0) return null;
  return (
    <section aria-label={t`The update`} className="mt-4 border-t border-line pt-3">
      <div className="flex items-baseline justify-between">
        <h4 className="text-lens font-[650]">{t`Last update`}</h4>
        <span className="text-caption text-t3">{service.updateStatus?.state.replaceAll('_', ' ')}</span>
      </div>
      <ScrollRegion name={t`Slots updated`} className="mt-1 overflow-x-auto">
        <table className="w-full border-collapse text-small">
          <thead>
            <tr className="text-caption text-t3">
              {[t`slot`, t`new task`, t`on`, t`runs after`, t`is`].map((column) => (
                <th key={column} scope="col" className={`${cell} font-normal`}>
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {slots.map((slot) => (
              <tr key={`${slot.slot} ${slot.created}`} className="leading-5 text-t2">
                <td className={cell}>
                  {service.name}.{slot.slot}
                </td>
                <td className={`${cell} font-mono`}>{timeText(slot.created, 2)}</td>
                <td className={cell}>{slot.machine}</td>
                <td className={cell}>{slot.running === null ? t`never yet` : spanText(slot.running - slot.created)}</td>
                <td className={cell}>{slot.state}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollRegion>
    </section>
  );
}
