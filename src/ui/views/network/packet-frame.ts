/** The packet that retraces a request's path once, from the moment at which its outcome was known. */
import type { Micros } from '../../../protocol/events.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import { hasFailed } from '../canvas/backends/calls.ts';
import type { Polyline } from '../canvas/geometry.ts';
import { dot } from '../canvas/marks/dot.ts';
import { marksAt, nextChange } from '../canvas/marks/mark.ts';
import { retraced } from '../canvas/marks/request-marks.ts';
import type { MarkFrame, Moment } from '../canvas/marks/sprite.ts';

const LOOK = { className: 'size-5 border-2 border-stage bg-current text-inverse', data: { flight: 'packet' } };

/** A timeout comes long after the last hop, and a connection may stay open long after its answer. */
export function outcomeAt(flow: FlowView): Micros {
  const lastHopAt = flow.hops.at(-1)?.at ?? flow.openedAt;
  return hasFailed(flow) ? (flow.endedAt ?? lastHopAt) : lastHopAt;
}

export function packetFrame(path: Polyline, since: Micros, moment: Moment): MarkFrame {
  const marks = path.length > 1 ? retraced('packet', since, moment.speed) : [];
  const sprites = marksAt(marks, moment.now).map((mark) => dot(mark, path, moment, LOOK));
  return { sprites, trails: [], changesAt: nextChange(marks, moment.now) };
}
