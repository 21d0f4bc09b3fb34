/** The scheduler's receipt for one decision: docker's own words with the nodes they count, who was refused and why, and how the rest compare. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../protocol/events.ts';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { type DecisionText, readDecision } from '../../narration/read-decision.ts';
import { RuleLine } from '../../narration/rule-line.tsx';
import { serviceWithId } from '../../state/rows.ts';
import { useWorld } from '../../state/world.ts';
import { WhyNot } from './why-not.tsx';

export function Decision({ event }: { event: TraceEvent }) {
  const decision = useDecision(event);
  const task = event.objects.find((ref) => ref.startsWith('task:'))?.slice('task:'.length);
  if (!decision) return null;
  return (
    <section aria-label={t`The scheduler's decision`} className="mt-4 border-t border-line pt-3">
      <div className="flex items-baseline justify-between">
        <h4 className="text-lens font-[650]">{t`Decision`}</h4>
        <span className="text-caption text-t3">{decision.summary}</span>
      </div>
      {decision.error && <DockersError decision={decision} />}
      {decision.rows.length > 0 && <Ranking decision={decision} />}
      {decision.refused.length > 0 && <Refused decision={decision} />}
      {decision.refused.length === 0 && decision.refusals.length > 0 && (
        <p className="mt-1 text-small text-t2">
          {t`Refused by:`} {decision.refusals.map(([filter, count]) => `${filter} ${count}`).join(', ')}.
        </p>
      )}
      {decision.note && <p className="mt-[6px] text-small text-t2">{decision.note}</p>}
      {task && <WhyNot task={task} preferred={decision.refused[0]?.node} />}
      <RuleLine event={event} />
    </section>
  );
}

/** The receipt of an event, with the service by its name. */
export function useDecision(event: TraceEvent): DecisionText | null {
  const serviceId = event.objects.find((ref) => ref.startsWith('service:'))?.slice('service:'.length) ?? '';
  return readDecision(event, serviceWithId(useWorld.getState().snapshot, serviceId)?.name);
}

/** Verbatim; each clause says which nodes it counts. */
function DockersError({ decision }: { decision: DecisionText }) {
  return (
    <div className="mt-2 border-l-2 border-t1 pl-3">
      <p className="font-mono text-small break-words">{decision.error}</p>
      <ul className="mt-1 text-small text-t2">
        {decision.clauses.map(({ text, nodes }) => (
          <li key={text}>
            {text}: {nodes.length === 0 ? t`not traced` : nodes.map((node) => <NodeLink key={node} node={node} />)}
          </li>
        ))}
      </ul>
    </div>
  );
}

function NodeLink({ node }: { node: string }) {
  const hover = (ref: `machine:${string}` | null) => () => useWorld.getState().setHover(ref);
  return (
    <button
      type="button"
      onClick={() => useWorld.getState().select(`machine:${node}`)}
      onMouseEnter={hover(`machine:${node}`)}
      onMouseLeave={hover(null)}
      onFocus={hover(`machine:${node}`)}
      onBlur={hover(null)}
      className="mr-2 text-t1 underline decoration-line2 underline-offset-2 hover:decoration-t1"
    >
      {node}
    </button>
  );
}

function Refused({ decision: { refused } }: { decision: DecisionText }) {
  return (
    <ScrollRegion name={t`Nodes refused`} className="mt-2 overflow-x-auto">
      <table className="w-full border-collapse text-small">
        <thead>
          <tr className="text-left text-caption text-t3">
            {[t`refused`, t`first by`, t`because`].map((column) => (
              <th key={column} scope="col" className="px-[6px] font-normal">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {refused.map(({ node, filter, words, also }) => (
            <tr key={node} className="align-top leading-5 text-t2">
              <td className="px-[6px]">
                <NodeLink node={node} />
              </td>
              <td className="px-[6px] whitespace-nowrap">{filter}</td>
              <td className="px-[6px]">
                {words}
                {also.length > 0 && (
                  <span className="text-t3">
                    {t`; would fail`} {also.join(', ')}
                    {t`, too`}
                  </span>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

function Ranking({ decision: { columns, rows, decidedBy } }: { decision: DecisionText }) {
  return (
    <ScrollRegion name={t`Nodes compared`} className="mt-[6px] overflow-x-auto">
      <table className="w-full border-collapse text-small">
        <thead>
          <tr className="text-caption text-t3">
            {columns.map((column, index) => (
              <th
                key={column}
                scope="col"
                className={`px-[6px] font-normal ${index === 0 ? 'text-left' : 'text-right'}`}
              >
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, place) => (
            <tr key={row[0]} className="leading-5 text-t2 first:bg-raise first:font-bold first:text-t1">
              {row.map((cell, index) => (
                <td
                  key={columns[index]}
                  className={`px-[6px] ${index === 0 ? 'text-left' : 'text-right font-mono'} ${
                    index === decidedBy && place > 0 && cell !== rows[0]?.[index] ? 'underline underline-offset-2' : ''
                  }`}
                >
                  {cell}
                  {index === 0 && place === 0 ? ' ✓' : ''}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}
