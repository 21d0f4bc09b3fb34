/** Computes each animation frame of the dots on the arrows, which show a sample of each connection's requests. */
import { CONNECTION_SAMPLE_MS } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import { earlyCallOn } from '../../state/early-calls.ts';
import type { Polyline } from '../shared/geometry.ts';
import { dotSprite } from '../shared/marks/dot.ts';
import {
  firstInEachInterval,
  LOST_AT,
  type Mark,
  marksAt,
  nextChange,
  screenToVirtualTime,
  showsRoutine,
} from '../shared/marks/mark.ts';
import { journeyMarks } from '../shared/marks/request-marks.ts';
import type { FrameInput, MarkFrame } from '../shared/marks/sprite.ts';

/** The line that carries each connection, by its key. Connections to several ports share one. */
type Lines = ReadonlyMap<string, Polyline>;

const DOT_STYLES = {
  answered: { className: 'size-2.5 text-t1 data-arrow:z-10', travelMs: 1100, end: 1 },
  failed: { className: 'size-2.5 text-danger data-arrow:z-11', travelMs: 700, end: LOST_AT },
  waiting: { className: 'size-2.5 text-t2 data-arrow:z-10', travelMs: 700, end: LOST_AT },
  overloaded: { className: 'size-2.5 text-danger data-arrow:z-11', travelMs: 1100, end: 1 },
} as const;

interface Dot extends Mark {
  line: Polyline;
  look: keyof typeof DOT_STYLES;
}

export function trafficFrame(lines: Lines, moment: FrameInput): MarkFrame {
  const { snapshot, now, speed } = moment;
  // No request that ended earlier is drawn, or keeps another from being drawn.
  const oldest = now - screenToVirtualTime(DOT_STYLES.answered.travelMs + CONNECTION_SAMPLE_MS, speed);
  // Connections that share a line are sampled together, under one of their keys.
  const lanes = new Map([...lines].map(([key, line]) => [line, key]));
  const connections = showsRoutine(speed) ? (snapshot.network?.connections ?? []) : [];
  const dots = connections.flatMap(({ key, successTimes, failureTimes, lastFailure }) => {
    const line = lines.get(key);
    if (!line) return [];
    const dotsAt = (times: readonly Micros[], look: Dot['look']): Dot[] =>
      times.filter((at) => at >= oldest).flatMap((at) => dotsOfRequest(key, at, line, look, speed));
    const failedLook = lastFailure?.drop === 'overloaded' ? 'overloaded' : 'failed';
    return [
      ...dotsAt(successTimes, 'answered'),
      ...dotsAt(failureTimes, earlyCallOn(snapshot, key) ? 'waiting' : failedLook),
    ];
  });
  const sample = firstInEachInterval(
    dots.sort((a, b) => a.since - b.since || (a.key < b.key ? -1 : 1)),
    screenToVirtualTime(CONNECTION_SAMPLE_MS, speed),
    ({ line, look, since }) => [`${lanes.get(line)} ${look}`, since],
  );
  const sprites = marksAt(sample, now).map((mark) => {
    const className = `bg-current ring-2 ring-stage ${DOT_STYLES[mark.look].className}`;
    return dotSprite(mark, mark.line, moment, { className, data: { flight: 'request', look: mark.look } });
  });
  return { sprites, trails: [], changesAt: nextChange(sample, now) };
}

function dotsOfRequest(connection: string, since: Micros, line: Polyline, look: Dot['look'], speed: number): Dot[] {
  const { travelMs, end } = DOT_STYLES[look];
  const restMs = 0;
  return journeyMarks(`${connection} ${look} ${since}`, since, speed, restMs, travelMs).map((mark) => ({
    ...mark,
    end,
    line,
    look,
  }));
}
