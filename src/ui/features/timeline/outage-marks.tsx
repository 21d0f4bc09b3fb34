/** Tints the time bar's track during outages: fully for those of the whole swarm, else along its lower edge. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { OutageKind, OutageSpan } from '../../../protocol/outage-span.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { outageLines, outageText } from './outage-text.ts';
import type { TrackMap } from './track-map.ts';

const SWARM_WIDE_OUTAGES: readonly OutageKind[] = ['unreadable', 'quorum', 'leader', 'no-manager', 'several-swarms'];

function tintOf(kind: OutageKind): string {
  if (kind === 'unknown') return 'border-b-2 border-dotted border-stage';
  return SWARM_WIDE_OUTAGES.includes(kind) ? 'bg-(--outage)' : 'border-b-2 border-(--outage)';
}

interface Props {
  spans: readonly OutageSpan[];
  /** Gives the marks their initial positions. `followTime` in `track.tsx` moves them afterwards. */
  map: TrackMap;
}

export default function OutageMarks({ spans, map }: Props): JSX.Element {
  const lengthOf = ({ from, to }: OutageSpan): number => (to ?? Number.MAX_SAFE_INTEGER) - from;
  // Swarm-wide outages lie on top of the others, and short ones on top of long ones.
  const stackingOrder = spans.toSorted(
    (a, b) =>
      Number(SWARM_WIDE_OUTAGES.includes(a.kind)) - Number(SWARM_WIDE_OUTAGES.includes(b.kind)) ||
      lengthOf(b) - lengthOf(a),
  );
  const percent = (at: Micros): number => 100 * map.shareOf(at);
  return (
    <ul aria-label={t`Outages`} data-control="history" className="track-outages">
      {spans.map((span) => (
        <Tooltip key={`${span.kind} ${span.from} ${span.to}`} content={<OutageTooltip span={span} spans={spans} />}>
          <li
            data-at={span.from}
            data-until={span.to ?? Number.MAX_SAFE_INTEGER}
            data-outage={span.kind}
            data-seen-at={span.seenAt}
            style={{
              left: `${percent(span.from)}%`,
              right: `${100 - percent(span.to ?? Number.MAX_SAFE_INTEGER)}%`,
              zIndex: stackingOrder.indexOf(span),
            }}
            className="pointer-events-auto absolute top-0 -bottom-2.5 min-w-1.5"
          >
            <span className={`block h-(--rail) ${tintOf(span.kind)}`} />
            <span className="sr-only">{outageText(span)}</span>
          </li>
        </Tooltip>
      ))}
    </ul>
  );
}

function OutageTooltip({ span, spans }: { span: OutageSpan; spans: readonly OutageSpan[] }): JSX.Element {
  return <span className="whitespace-pre-line first-line:font-bold">{outageLines(span, spans).join('\n')}</span>;
}
