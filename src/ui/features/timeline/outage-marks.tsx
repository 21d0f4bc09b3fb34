/** The outages, as a strip below the scrubber's track. Those of the whole swarm are higher. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { OutageKind, OutageSpan } from '../../../protocol/outage-span.ts';
import { lookAt } from '../../actions/time-control.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { outageLines, outageText } from './outage-text.ts';
import type { TrackMap } from './track-map.ts';

const OF_THE_SWARM: readonly OutageKind[] = ['unreadable', 'quorum', 'leader', 'no-manager', 'several-swarms'];

const barOf = (kind: OutageKind): string =>
  kind === 'unknown'
    ? 'border-b-[3px] border-dotted border-line2'
    : `rounded-[2px] bg-danger ${OF_THE_SWARM.includes(kind) ? 'h-[3px]' : 'h-[1.5px]'}`;

interface Props {
  spans: readonly OutageSpan[];
  /** Gives the marks their first places. The track moves them afterwards. */
  map: TrackMap;
}

export default function OutageMarks({ spans, map }: Props): JSX.Element {
  const lengthOf = ({ from, to }: OutageSpan): number => (to ?? Number.MAX_SAFE_INTEGER) - from;
  const lowestFirst = spans.toSorted(
    (a, b) =>
      Number(OF_THE_SWARM.includes(a.kind)) - Number(OF_THE_SWARM.includes(b.kind)) || lengthOf(b) - lengthOf(a),
  );
  const percent = (at: Micros): number => 100 * map.shareOf(at);
  return (
    <ul
      aria-label={t`Outages`}
      data-control="history"
      className="pointer-events-none absolute inset-x-0 bottom-0 isolate h-1.5 contain-layout contain-size"
    >
      {spans.map((span) => (
        <Tooltip key={`${span.kind} ${span.from} ${span.to}`} content={<Hint span={span} spans={spans} />}>
          {/* biome-ignore lint/a11y/useKeyWithClickEvents: With Shift, Page Up and Page Down on the playhead stop at each outage. */}
          <li
            data-at={span.from}
            data-until={span.to ?? Number.MAX_SAFE_INTEGER}
            data-outage={span.kind}
            style={{
              left: `${percent(span.from)}%`,
              right: `${100 - percent(span.to ?? Number.MAX_SAFE_INTEGER)}%`,
              zIndex: lowestFirst.indexOf(span),
            }}
            className="pointer-events-auto absolute inset-y-0 flex min-w-1.5 cursor-pointer items-end in-data-[track=tall]:pb-px"
            onClick={() => void lookAt({ at: span.seenAt })}
          >
            <span className={`w-full ${barOf(span.kind)}`} />
            <span className="sr-only">{outageText(span)}</span>
          </li>
        </Tooltip>
      ))}
    </ul>
  );
}

function Hint({ span, spans }: { span: OutageSpan; spans: readonly OutageSpan[] }): JSX.Element {
  return <span className="whitespace-pre-line first-line:font-bold">{outageLines(span, spans).join('\n')}</span>;
}
