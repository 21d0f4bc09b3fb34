/**
 * The Orchestration lens: one service as lanes over time - what fills each slot, through which states, and how an update goes from slot to
 * slot - with the scheduler's last decision beside it. Some dozens of bars: they are SVG, so that each can be pointed at and read.
 */

import { t } from '@lingui/core/macro';
import { type JSX, type PointerEvent, useCallback, useEffect, useRef, useState } from 'react';
import type { Micros, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { serviceIdentity } from '../../look/identity.ts';
import { timeText } from '../../narration/time-text.ts';
import { useComparison } from '../../state/comparison.ts';
import { ownSize } from '../../state/element-scale.ts';
import { onBeat } from '../../state/frames.ts';
import { useMedia, useThrottled } from '../../state/hooks.ts';
import { pulse, startPulse } from '../../state/pulse.ts';
import { splitRef, taskWithId } from '../../state/rows.ts';
import { countText } from '../../state/service-count.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { useWatched } from '../../state/watched.ts';
import { eventsShown, subscribeToEvents, useWorld } from '../../state/world.ts';
import { CommandButton } from '../canvas/command-button.tsx';
import { laneThings, tellThings } from '../canvas/lens-things.ts';
import { axisStep, spanFor } from '../canvas/time-axis.ts';
import { LADDER_HEADER, LadderBeats, LadderNames, RUNG } from './heartbeat-ladder.tsx';
import { heartbeatRungs, type Rung } from './heartbeats.ts';
import { SchedulerBeats } from './scheduler-beats.tsx';
import { type Bar, type Lane, type Mark, type Stretch, slotLanes } from './slot-lanes.ts';

/** Two lines: times, and what was done to the service. */
const AXIS = 46;
const TIMES = 24;
const LEAST_ROW = 20;
const MOST_ROW = 46;
/** More lanes than this are counted, not drawn. */
const MOST_LANES = 60;
const REFRESH_MS = 120;
/** Of the span that the rate gives, so much: what an update does takes longer than what an election does. */
const SPAN_FACTOR = 1.6;

export default function OrchestrationStage(): JSX.Element {
  const service = useShownService();
  const isBesideAnother = useComparison((state) => state.active !== null);
  const isNarrow = useMedia('(max-width: 1000px)') || isBesideAnother;
  if (!service)
    return (
      <div className="grid h-full place-content-center justify-items-center gap-3 px-5 text-center">
        <p className="text-lens font-semibold">{t`No service yet.`}</p>
        <p className="text-t2">{t`Its tasks would be seen here, slot by slot.`}</p>
        <CommandButton command="docker service create --name web --replicas 4 nginx" />
      </div>
    );
  return (
    <section aria-label={t`Stage`} className="flex h-full w-full min-w-0 bg-stage">
      <div className="flex min-h-0 min-w-0 flex-1 flex-col">
        <ServiceChoice service={service} />
        <Lanes key={service.id} service={service} />
        <Legend service={service} />
      </div>
      {!isNarrow && <LastDecision service={service} />}
    </section>
  );
}

/** The selected service, or that of the selected task; else the one chosen last, else the first. */
function useShownService(): ServiceView | null {
  const chosen = useRef<string | null>(null);
  return useWorld((state) => {
    const { snapshot, selection } = state;
    if (!snapshot) return null;
    const { kind, id } = selection ? splitRef(selection) : { kind: '', id: '' };
    const wanted = kind === 'service' ? id : kind === 'task' ? taskWithId(snapshot, id)?.serviceId : null;
    if (wanted) chosen.current = wanted;
    return snapshot.services.find((service) => service.id === chosen.current) ?? snapshot.services[0] ?? null;
  });
}

function ServiceChoice({ service }: { service: ServiceView }): JSX.Element {
  const services = useWorld((state) => state.snapshot?.services ?? []);
  const theme = useWorld((state) => state.theme);
  return (
    <div className="flex flex-none flex-wrap items-center gap-2 px-5 py-1 max-[720px]:px-[14px]">
      {services.slice(0, 8).map((one) => (
        <button
          key={one.id}
          type="button"
          aria-pressed={one.id === service.id}
          data-shows={`service:${one.id}`}
          onClick={() => useWorld.getState().select(`service:${one.id}`)}
          className="inline-flex h-8 items-center gap-2 rounded-control border border-line px-[10px] text-small text-t2 hover:bg-raise aria-pressed:border-t1 aria-pressed:font-[650] aria-pressed:text-t1 pointer-coarse:h-11"
        >
          <span
            aria-hidden="true"
            className="size-3 rounded-[2px]"
            style={{ background: serviceIdentity(one.hueIndex, theme).fill }}
          />
          {one.name}
          <span className="font-mono">{countText(one)}</span>
        </button>
      ))}
      {service.updateStatus && (
        <p className="min-w-0 truncate text-small text-t2">
          <b className="font-[650] text-t1">{service.updateStatus.state.replaceAll('_', ' ')}</b>{' '}
          {service.updateStatus.message}
        </p>
      )}
    </div>
  );
}

interface Picture {
  lanes: Lane[];
  marks: Mark[];
  rungs: Rung[];
  /** Time at the right edge when it was drawn; it slides on from there. */
  now: Micros;
  /** Until the world is as old as that, it begins at the left edge and is pressed together instead. */
  span: Micros;
}

function Lanes({ service }: { service: ServiceView }): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const sliding = useRef<SVGGElement>(null);
  const [size, setSize] = useState({ width: 800, height: 300 });
  const theme = useWorld((state) => state.theme);
  const selection = useWorld((state) => state.selection);
  useEffect(startPulse, []);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ width: entry.contentRect.width, height: entry.contentRect.height });
    });
    observer.observe(place.current!);
    const leave = tellThings('orchestration', () => {
      const stage = document.getElementById('stage');
      if (!stage || !place.current) return null;
      const { scale } = ownSize(stage);
      return laneThings(place.current, stage.getBoundingClientRect(), scale, useWorld.getState().theme);
    });
    return () => {
      observer.disconnect();
      leave();
    };
  }, []);
  const read = useCallback(() => pictureOf(service.id), [service.id]);
  const picture = useThrottled(subscribeToPictures, read, REFRESH_MS);

  const labels = size.width < 600 ? 74 : 124;
  const right = 26;
  const width = Math.max(60, size.width - labels - right);
  const perPixel = picture.span / width;
  const shown = picture.lanes.slice(0, MOST_LANES);
  const ladder = LADDER_HEADER + RUNG * picture.rungs.length + 4;
  const hasLadder = picture.rungs.length > 0 && size.height >= AXIS + LEAST_ROW * shown.length + ladder;
  const foot = hasLadder ? ladder : 0;
  const row = Math.max(LEAST_ROW, Math.min(MOST_ROW, (size.height - AXIS - foot) / Math.max(1, shown.length)));
  const ladderY = size.height - foot;
  const x = (at: Micros) => labels + width - (picture.now - at) / perPixel;
  const height = Math.max(size.height, AXIS + row * shown.length);

  // Between two drawings everything moves to the left with time.
  useEffect(() => {
    const slide = () => {
      const now = virtualNow();
      const moved =
        picture.span === picture.now
          ? `translate(${labels} 0) scale(${picture.now / Math.max(picture.now, now)} 1) translate(${-labels} 0)`
          : `translate(${-(now - picture.now) / perPixel} 0)`;
      sliding.current?.setAttribute('transform', moved);
    };
    slide();
    return onBeat(slide);
  }, [picture, perPixel, labels]);

  const look = serviceIdentity(service.hueIndex, theme);
  const selected = selection ? splitRef(selection) : null;
  return (
    <div ref={place} className="relative min-h-0 flex-1 overflow-x-hidden overflow-y-auto">
      <svg
        width={size.width}
        height={height}
        role="img"
        aria-label={t`Slots of ${service.name} over the last ${Math.round(picture.span / 1e6)} seconds`}
        className="block"
      >
        <defs>
          <clipPath id="lanes-time">
            <rect x={labels} y={0} width={width} height={height} />
          </clipPath>
          <pattern id="stopping-lines" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <path d="M0 0V6" stroke={look.edge} strokeWidth="3" />
          </pattern>
        </defs>
        {shown.map((lane, index) => (
          <path key={lane.key} d={`M0 ${AXIS + row * (index + 1)}H${size.width}`} stroke="var(--line)" />
        ))}
        <g clipPath="url(#lanes-time)">
          <g ref={sliding}>
            <Axis x={x} picture={picture} width={width} height={height} />
            {shown.map((lane, index) => (
              <g key={lane.key} transform={`translate(0 ${AXIS + row * index})`}>
                {lane.bars.map((bar) => (
                  <TaskBar
                    key={bar.task}
                    bar={bar}
                    lane={lane}
                    row={row}
                    x={x}
                    edge={labels + width + 400}
                    look={look}
                    hue={service.hueIndex}
                    isSelected={selected?.kind === 'task' && selected.id === bar.task}
                  />
                ))}
              </g>
            ))}
            {hasLadder && (
              <LadderBeats rungs={picture.rungs} from={picture.now - picture.span} to={picture.now} x={x} y={ladderY} />
            )}
          </g>
        </g>
        {hasLadder && <LadderNames rungs={picture.rungs} now={picture.now} width={size.width} y={ladderY} />}
        <path d={`M${labels + width} ${TIMES - 6}V${height}`} stroke="var(--t1)" strokeWidth="2" />
      </svg>
      <div className="absolute left-0" style={{ top: AXIS }}>
        {shown.map((lane) => (
          <LaneLabel key={lane.key} lane={lane} row={row} width={labels - 4} />
        ))}
      </div>
      {picture.lanes.length > MOST_LANES && (
        <p className="px-5 py-2 text-small text-t2">
          {t`and`} {picture.lanes.length - MOST_LANES} {t`more`}
        </p>
      )}
    </div>
  );
}

/** Time passes, events come: both make another picture. */
function subscribeToPictures(listener: () => void): () => void {
  const stopEvents = subscribeToEvents(listener);
  const stopBeat = onBeat(listener);
  return () => {
    stopEvents();
    stopBeat();
  };
}

let last: { key: string; picture: Picture } | null = null;

/** A new one only when something has happened or a good part of what is shown has gone by. */
function pictureOf(serviceId: string): Picture {
  const state = useWorld.getState();
  const { snapshot, time, eventsVersion, worldNumber } = state;
  const now = virtualNow();
  const usual = spanFor(time.rate) * SPAN_FACTOR;
  const span = Math.min(usual, Math.max(now, usual / 4));
  const second = Math.floor(now / 1e6);
  const page = Math.floor(now / (usual / 24));
  const beats = pulse.beats.length;
  const key = `${serviceId} ${eventsVersion} ${worldNumber} ${time.newest} ${snapshot?.eventCount} ${usual} ${page} ${second} ${beats}`;
  if (last?.key === key) return last.picture;
  const service = snapshot?.services.find(({ id }) => id === serviceId);
  const lanes =
    snapshot && service ? slotLanes(snapshot, service, eventsShown(state), now - span) : { lanes: [], marks: [] };
  const rungs = snapshot ? heartbeatRungs(snapshot, pulse.beats, now - span) : [];
  last = { key, picture: { ...lanes, rungs, now, span } };
  return last.picture;
}

function Axis(props: { x: (at: Micros) => number; picture: Picture; width: number; height: number }): JSX.Element {
  const { x, picture, width, height } = props;
  const { step, decimals } = axisStep(picture.span, width);
  const ticks: Micros[] = [];
  // A little beyond the right edge: it slides in before the next drawing.
  for (
    let at = Math.max(0, Math.ceil((picture.now - picture.span) / step) * step);
    at <= picture.now + step;
    at += step
  )
    ticks.push(at);
  // What would be cut off at the right edge ends there.
  const fits = (at: Micros): boolean => x(at) + 20 <= x(picture.now);
  const isFirst = (at: Micros): boolean => x(at) - 20 < x(picture.now - picture.span);
  const leftOf = ({ at, text }: Mark): number => Math.min(x(at) + 5, x(picture.now) - widthOf(text) - 5);
  return (
    <>
      {ticks.map((at) => (
        <g key={at}>
          <path d={`M${x(at)} ${TIMES - 5}V${height}`} stroke="var(--line)" />
          {fits(at) && (
            <text
              x={x(at)}
              y={12}
              textAnchor={isFirst(at) ? 'start' : 'middle'}
              fontSize="12"
              fontFamily="var(--mono)"
              fill="var(--t2)"
            >
              {timeText(at, decimals)}
            </text>
          )}
        </g>
      ))}
      {picture.marks.map(({ event, at }) => (
        <path
          key={event}
          d={`M${x(at)} ${TIMES}V${height}`}
          stroke="var(--t1)"
          strokeWidth="1.25"
          strokeDasharray="2 3"
        />
      ))}
      {joined(picture.marks, leftOf).map((mark) => (
        <text
          key={mark.event}
          x={leftOf(mark)}
          y={TIMES + 13}
          fontSize="12"
          fontWeight="650"
          fill="var(--t1)"
          stroke="var(--stage)"
          strokeWidth="4"
          paintOrder="stroke"
        >
          {mark.text}
        </text>
      ))}
    </>
  );
}

/** About as wide as such words are at most. */
const widthOf = (text: string): number => text.length * 6.6;

/** Words that would stand on each other are one text. `leftOf`: where the words of one begin. */
function joined(marks: readonly Mark[], leftOf: (mark: Mark) => number): Mark[] {
  const result: Mark[] = [];
  for (const mark of marks) {
    let last = { ...mark };
    // Words that have grown may now reach those before them.
    for (let before = result.at(-1); before && leftOf(before) + widthOf(before.text) + 7 > leftOf(last); ) {
      result.pop();
      last = { ...before, text: `${before.text}, ${last.text}` };
      before = result.at(-1);
    }
    result.push(last);
  }
  return result;
}

/** Also the keyboard's way to the lane's newest task. */
function LaneLabel({ lane, row, width }: { lane: Lane; row: number; width: number }): JSX.Element {
  const task = lane.bars.at(-1)?.task;
  return (
    <button
      type="button"
      aria-label={laneText(lane)}
      title={lane.label}
      data-shows={task && `task:${task}`}
      onClick={() => task && useWorld.getState().select(`task:${task}`)}
      className={`relative block truncate pl-[14px] text-left text-[13px] hover:bg-raise ${
        lane.isChanging
          ? 'font-[650] before:absolute before:inset-y-1 before:left-1 before:w-[5px] before:border-2 before:border-r-0 before:border-t1'
          : ''
      }`}
      style={{ height: row, width }}
    >
      {lane.label}
    </button>
  );
}

/** A lane in words. */
function laneText(lane: Lane): string {
  const parts = lane.bars.map((bar) => {
    const state = bar.end?.state ?? bar.stretches.at(-1)?.state ?? 'new';
    return `${state}${bar.machine ? t` on ${bar.machine}` : ''}`;
  });
  return `${lane.label}: ${parts.join(t`, then `)}`;
}

interface BarProps {
  bar: Bar;
  lane: Lane;
  row: number;
  x: (at: Micros) => number;
  /** How far what goes on is drawn. */
  edge: number;
  look: ReturnType<typeof serviceIdentity>;
  /** Of its service, by order of creation. */
  hue: number;
  isSelected: boolean;
}

function TaskBar({ bar, lane, row, x, edge, look, hue, isSelected }: BarProps): JSX.Element {
  const isShared = lane.bars.some(({ isBeside }) => isBeside);
  const height = isShared ? row / 2 - 3 : Math.min(row - 8, 28);
  const y = isShared ? (bar.isBeside ? row / 2 + 1 : 2) : (row - height) / 2;
  const ref: ObjectRef = `task:${bar.task}`;
  const first = bar.stretches[0];
  const left = first ? x(first.from) : 0;
  const right = bar.end ? x(bar.end.at) : edge;
  const running = bar.stretches.find(({ phase }) => phase === 'running');
  const textX = Math.max(x(running?.from ?? first?.from ?? 0), 0) + 6;
  const textRoom = (running?.to ? x(running.to) : edge) - textX;
  const onPointer = (isOver: boolean) => (_: PointerEvent) => useWorld.getState().setHover(isOver ? ref : null);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the lane's label does the same by keyboard.
    <g
      onClick={() => useWorld.getState().select(ref)}
      onPointerEnter={onPointer(true)}
      onPointerLeave={onPointer(false)}
      data-thing={bar.end ? undefined : ref}
      data-hue={hue}
      className="cursor-pointer"
    >
      <title>{barText(bar)}</title>
      {bar.stretches.map((stretch) => (
        <Part
          key={stretch.from}
          stretch={stretch}
          x={x}
          edge={edge}
          y={y}
          height={height}
          look={look}
          isNew={bar.isNew}
        />
      ))}
      {running && bar.machine && height >= 11 && widthOf(bar.machine) < textRoom && (
        <text x={textX} y={y + height / 2 + 0.5} dominantBaseline="middle" fontSize="12" fill={look.ink}>
          {bar.machine}
        </text>
      )}
      {bar.end && <EndMark state={bar.end.state} x={right} y={y + height / 2} />}
      {isSelected && (
        <rect
          x={left - 3}
          y={y - 2.5}
          width={Math.max(6, right - left + 6)}
          height={height + 5}
          fill="none"
          stroke="var(--t1)"
          strokeWidth="2"
        />
      )}
    </g>
  );
}

function Part(props: {
  stretch: Pick<Stretch, 'phase' | 'from' | 'to'>;
  x: (at: Micros) => number;
  edge: number;
  y: number;
  height: number;
  look: BarProps['look'];
  isNew: boolean;
}): JSX.Element {
  const { stretch, x, edge, y, height, look, isNew } = props;
  const left = x(stretch.from);
  const width = Math.max(1, (stretch.to === null ? edge : x(stretch.to)) - left);
  const common = { x: left, width };
  switch (stretch.phase) {
    case 'planned':
      return (
        <rect
          {...common}
          y={y}
          height={height}
          fill="var(--stage)"
          stroke={look.edge}
          strokeWidth="1.25"
          strokeDasharray="3 3"
        />
      );
    case 'working':
      return (
        <>
          <rect {...common} y={y} height={height} fill="var(--stage)" stroke={look.edge} strokeWidth="1.5" />
          <rect {...common} y={y + height - 5} height={5} fill={look.fill} />
        </>
      );
    case 'running':
      return (
        <rect
          {...common}
          y={y}
          height={height}
          fill={look.fill}
          stroke={look.edge}
          strokeWidth="1.25"
          opacity={isNew ? 1 : 0.55}
        />
      );
    case 'stopping':
      return (
        <>
          <rect {...common} y={y} height={height} fill="var(--stage)" stroke={look.edge} strokeWidth="1.25" />
          <rect {...common} y={y} height={height} fill="url(#stopping-lines)" opacity="0.6" />
        </>
      );
  }
}

/** ✕ failed, ⃠ rejected, ✓ complete, ■ stopped. */
function EndMark({ state, x, y }: { state: string; x: number; y: number }): JSX.Element {
  const common = { stroke: 'var(--t1)', strokeWidth: 2, fill: 'none' };
  if (state === 'failed' || state === 'orphaned') return <path d={`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`} {...common} />;
  if (state === 'rejected')
    return (
      <>
        <circle cx={x} cy={y} r="4.5" {...common} />
        <path d={`M${x - 3} ${y - 3}l6 6`} {...common} />
      </>
    );
  if (state === 'complete') return <path d={`M${x - 4} ${y}l3 4l6 -8`} {...common} />;
  return <rect x={x - 3.5} y={y - 3.5} width="7" height="7" fill="var(--t1)" />;
}

function barText({ machine, stretches, end, why }: Bar): string {
  const state = end ? t`${end.state} at ${timeText(end.at, 1)}` : (stretches.at(-1)?.state ?? 'new');
  const from = stretches[0] ? t` since ${timeText(stretches[0].from, 1)}` : '';
  return `${state}${machine ? t` on ${machine}` : ''}${end ? '' : from}${why ? `: ${why}` : ''}`;
}

const phaseKeys: readonly { phase: Stretch['phase']; isNew: boolean; words: string }[] = [
  { phase: 'planned', isNew: true, words: t`Planned` },
  { phase: 'working', isNew: true, words: t`Starting` },
  { phase: 'running', isNew: true, words: t`Runs` },
  { phase: 'running', isNew: false, words: t`Runs, old version` },
  { phase: 'stopping', isNew: true, words: t`Stopping` },
];
const endKeys: readonly { state: string; words: string }[] = [
  { state: 'failed', words: t`Failed` },
  { state: 'shutdown', words: t`Stopped` },
  { state: 'complete', words: t`Complete` },
];

/** What the bars mean, drawn as the bars are. */
function Legend({ service }: { service: ServiceView }): JSX.Element {
  const theme = useWorld((state) => state.theme);
  const look = serviceIdentity(service.hueIndex, theme);
  const entry = 'inline-flex items-center gap-[5px] whitespace-nowrap';
  return (
    <ul
      aria-label={t`Legend`}
      className="flex flex-none flex-wrap gap-x-3 px-5 py-1 text-caption text-t2 max-[720px]:px-[14px]"
    >
      {phaseKeys.map(({ phase, isNew, words }) => (
        <li key={words} className={entry}>
          <svg width="18" height="12" aria-hidden="true">
            <Part
              stretch={{ phase, from: 1, to: 17 }}
              x={(at) => at}
              edge={0}
              y={1}
              height={10}
              look={look}
              isNew={isNew}
            />
          </svg>
          {words}
        </li>
      ))}
      {endKeys.map(({ state, words }) => (
        <li key={words} className={entry}>
          <svg width="12" height="12" aria-hidden="true">
            <EndMark state={state} x={6} y={6} />
          </svg>
          {words}
        </li>
      ))}
    </ul>
  );
}

/** The scheduler's decisions for this service, drawn. */
function LastDecision({ service }: { service: ServiceView }): JSX.Element {
  const read = useCallback(() => decisionsOf(service.id), [service.id]);
  const decisions = useThrottled(subscribeToEvents, read, REFRESH_MS);
  const watched = useWatched();
  return (
    <aside aria-label={t`The scheduler`} className="w-[384px] flex-none overflow-y-auto border-l border-line px-4 py-2">
      <h3 className="text-lens font-[650]">{t`The scheduler`}</h3>
      {watched ? (
        <p className="mt-1 text-small text-t2">{t`A real swarm does not tell how it chose, only where its tasks are.`}</p>
      ) : (
        <SchedulerBeats key={service.id} service={service} decisions={decisions} />
      )}
    </aside>
  );
}

/** Of the decisions for a service so many can be gone back to. */
const MOST_DECISIONS = 60;

let known: { key: string; decisions: readonly TraceEvent[] } | null = null;

/** Those that have left a receipt; the same list while there is no other. */
function decisionsOf(serviceId: string): readonly TraceEvent[] {
  const ref: ObjectRef = `service:${serviceId}`;
  const decisions = eventsShown(useWorld.getState())
    .filter(
      ({ kind, objects, data }) =>
        objects.includes(ref) &&
        (kind === 'scheduler.unfit' || (kind === 'scheduler.decision' && data?.ranking !== undefined)),
    )
    .slice(-MOST_DECISIONS);
  const key = `${serviceId} ${decisions.length} ${decisions.at(-1)?.id} ${useWorld.getState().branch}`;
  if (known?.key !== key) known = { key, decisions };
  return known.decisions;
}
