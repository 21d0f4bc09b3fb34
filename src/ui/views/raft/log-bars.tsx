/**
 * Shows the managers' whole logs as bars, once a Raft snapshot has replaced entries. The table shows only the newest.
 */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { rangeText } from './log-entries.ts';
import { type LogSpan, logSpans } from './log-spans.ts';
import { comparableLog, type Manager } from './managers.ts';

/** A bar's height in pixels, with the gap below it. */
export const BAR_HEIGHT = 36;

const COLORS: Record<LogSpan['kind'], string> = {
  snapshot: 'border-inverse bg-inverse text-on-inverse',
  kept: 'border-accent bg-accent-soft',
  missing: 'border-dashed border-danger text-danger',
};

export function LogBars({ managers }: { managers: readonly Manager[] }): JSX.Element {
  const rows = managers.flatMap((manager) => {
    const log = comparableLog(manager);
    return log ? [{ name: manager.name, log }] : [];
  });
  const end = Math.max(...rows.map(({ log }) => log.lastIndex));
  const names = { snapshot: t`Only in snapshot`, kept: t`Entries`, missing: t`Missing entries` };
  return (
    <dl className="grid flex-none grid-cols-[auto_1fr] items-center gap-x-3 gap-y-1 px-1.5 pb-1 text-small/3.5">
      {rows.map(({ name, log }) => (
        <div key={name} className="contents">
          <dt className="text-small font-bold">{name}</dt>
          <dd className="flex h-8 min-w-0">
            {logSpans(log, end).map((span) => (
              <div
                key={span.kind}
                data-hint={`${names[span.kind]}: ${rangeText(span)}`}
                className={`@container content-center border text-center ${COLORS[span.kind]}`}
                style={{ width: `${(100 * (span.to - span.from + 1)) / end}%` }}
              >
                <div className="truncate @max-[4rem]:sr-only">
                  <b className="block truncate">{names[span.kind]}</b>
                  {rangeText(span)}
                </div>
              </div>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
