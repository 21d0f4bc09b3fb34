/**
 * The scheduler at work, drawn: the task in its tray with what it asks for, a gate per filter for every node, the podium of those that pass, and
 * the flight to the winner. A decision that comes while one looks is shown beat by beat; any earlier one can be gone back to.
 */
import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type JSX, useEffect, useMemo, useState } from 'react';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { serviceIdentity } from '../../look/identity.ts';
import { useMedia } from '../../state/hooks.ts';
import { useWorld } from '../../state/world.ts';
import { type Beats, beatsOf, type GateRow, type GateState, gates } from './beats.ts';

const beatNames = [t`Tray`, t`Gates`, t`Podium`, t`Flight and receipt`] as const;
/** Each beat is shown for so long, by the wall, before the next one. */
const BEAT_MS = 750;
const WIDTH = 348;
const MOST_NODES = 9;

export function SchedulerBeats(props: { service: ServiceView; decisions: readonly TraceEvent[] }): JSX.Element {
  const { service, decisions } = props;
  const [held, setHeld] = useState<number | null>(null);
  const at =
    held === null
      ? decisions.length - 1
      : Math.max(
          0,
          decisions.findIndex(({ id }) => id === held),
        );
  const event = decisions[at];
  const go = (index: number) => setHeld(index >= decisions.length - 1 ? null : (decisions[index]?.id ?? null));
  const beats = useMemo(() => {
    const { snapshot } = useWorld.getState();
    return event && snapshot ? beatsOf(event, snapshot) : null;
  }, [event]);
  const [beat, setBeat] = useBeat(event?.id ?? 0);
  const [also, setAlso] = useState(false);
  if (!event || !beats)
    return (
      <p className="mt-1 text-small text-t2">
        {t`It has placed nothing of`} {service.name} {t`that is still remembered.`}
      </p>
    );
  return (
    <>
      <div className="flex items-center gap-1">
        <p className="min-w-0 flex-1 truncate text-small text-t2">
          {beats.chosen === null ? t`No node fits ` : t`A place for `}
          <button
            type="button"
            className="underline decoration-dotted underline-offset-2 hover:text-t1"
            onClick={() => useWorld.getState().select(`event:${event.id}`)}
          >
            {beats.task}
          </button>
        </p>
        <span className="text-caption text-t3">
          {at + 1} {t`of`} {decisions.length}
        </span>
        <IconButton icon={ChevronLeft} name={t`The decision before`} onClick={() => go(at - 1)} className="size-7" />
        <IconButton icon={ChevronRight} name={t`The next decision`} onClick={() => go(at + 1)} className="size-7" />
      </div>
      <fieldset aria-label={t`Beats`} className="mt-1 flex gap-1">
        {beatNames.map((name, index) => (
          <button
            key={name}
            type="button"
            aria-pressed={index + 1 === beat}
            onClick={() => setBeat(index + 1)}
            className="h-7 flex-auto rounded-control border border-line px-1 text-caption text-t2 hover:bg-raise aria-pressed:border-t1 aria-pressed:font-[650] aria-pressed:text-t1"
          >
            {index + 1} {name.split(' ')[0]}
          </button>
        ))}
      </fieldset>
      <Drawing beats={beats} beat={beat} also={also} service={service} />
      {beats.rows.some(({ states }) => states.some((state) => state === 'would fail')) && (
        <label className="flex items-center gap-2 text-caption text-t2">
          <input
            type="checkbox"
            checked={also}
            onChange={(change) => setAlso(change.target.checked)}
            className="size-4 accent-(--t1)"
          />
          {t`also what would have failed next`}
        </label>
      )}
    </>
  );
}

/** The beat that is shown: for a new decision the first, then one after the other. */
function useBeat(event: number): [number, (beat: number) => void] {
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const [state, setState] = useState({ event, beat: 4 });
  const isPlaying = useWorld((world) => world.time.playing);
  useEffect(() => {
    setState((before) => (before.event === event ? before : { event, beat: isStill || !isPlaying ? 4 : 1 }));
  }, [event, isStill, isPlaying]);
  useEffect(() => {
    if (state.beat >= 4 || !isPlaying) return;
    const timer = setTimeout(() => setState((before) => ({ ...before, beat: Math.min(4, before.beat + 1) })), BEAT_MS);
    return () => clearTimeout(timer);
  }, [state, isPlaying]);
  return [state.event === event ? state.beat : 4, (beat) => setState({ event, beat })];
}

interface Look {
  fill: string;
  edge: string;
  ink: string;
}

function Drawing(props: { beats: Beats; beat: number; also: boolean; service: ServiceView }): JSX.Element {
  const { beats, beat, also, service } = props;
  const theme = useWorld((state) => state.theme);
  const look = serviceIdentity(service.hueIndex, theme);
  const rows = beats.rows.slice(0, MOST_NODES);
  const chips = chipRows(beats.demands);
  const gatesTop = 50 + Math.max(0, chips.length - 1) * 26;
  const gatesHeight = 24 + rows.reduce((sum, row) => sum + rowHeight(row), 0);
  const podiumTop = gatesTop + gatesHeight + 24;
  const places = beats.podium.slice(0, 6);
  const receiptTop = podiumTop + (places.length > 0 ? 124 : 8);
  const lines = wrapped(beats.chosen === null ? `${beats.error} · ${beats.receipt}` : beats.receipt, 56);
  const winner = places.findIndex(({ node }) => node === beats.chosen);
  const isFlown = beat >= 4 && winner >= 0;
  const target =
    winner < 0 ? null : { x: placeX(winner, places.length), y: podiumTop + 66 - stepHeight(places[winner]!.rank) - 34 };
  const dim = (from: number) => ({ opacity: beat >= from ? 1 : 0.25, transition: 'opacity 160ms var(--ease)' });
  return (
    <svg
      width={WIDTH}
      height={receiptTop + lines.length * 16 + 12}
      role="img"
      aria-label={spoken(beats)}
      className="mt-2 block max-w-full"
    >
      <path d={`M6 14V40H40V14`} fill="none" stroke="var(--t2)" strokeWidth="1.75" />
      {chips.map((row, line) =>
        row.map(({ text, x, width }) => (
          <g key={text} transform={`translate(${x} ${12 + line * 26})`}>
            <rect width={width} height="21" rx="4" fill="none" stroke="var(--line2)" />
            <text
              x={width / 2}
              y="11"
              textAnchor="middle"
              dominantBaseline="middle"
              fontSize="12"
              fill="var(--t1)"
              fontFamily="var(--mono)"
            >
              {text}
            </text>
          </g>
        )),
      )}
      <g style={dim(2)}>
        <Gates rows={rows} top={gatesTop} also={also} hidden={beats.rows.length - rows.length} />
      </g>
      {places.length > 0 && (
        <g style={dim(3)}>
          {places.map((place, index) => (
            <Step
              key={place.node}
              place={place}
              x={placeX(index, places.length)}
              top={podiumTop}
              decidedBy={beats.decidedBy}
              isBest={place.rank === 0}
            />
          ))}
          <text x="6" y={podiumTop + 114} fontSize="12" fill="var(--t2)">
            {t`failures · tasks of ${beats.service} · all tasks; the fewest win`}
          </text>
        </g>
      )}
      {target && isFlown && (
        <path
          d={`M6 44H3V${target.y - 20}Q3 ${target.y - 8} ${target.x} ${target.y - 8}V${target.y}`}
          fill="none"
          stroke="var(--t2)"
          strokeDasharray="2 4"
        />
      )}
      <g
        style={{
          transform: isFlown && target ? `translate(${target.x - 12}px, ${target.y}px)` : 'translate(11px, 13px)',
          transition: 'transform 480ms linear',
        }}
      >
        <TaskSquare look={look} name={beats.task} isPlaced={isFlown} />
      </g>
      <g style={dim(4)}>
        {lines.map((line, index) => (
          <text
            key={line}
            x="6"
            y={receiptTop + 14 + index * 16}
            fontSize="12.5"
            fill="var(--t1)"
            fontWeight={index === 0 ? 650 : 450}
          >
            {line}
          </text>
        ))}
      </g>
    </svg>
  );
}

function TaskSquare({ look, name, isPlaced }: { look: Look; name: string; isPlaced: boolean }): JSX.Element {
  const slot = /\.(\d+)$/.exec(name)?.[1] ?? '';
  return (
    <>
      <rect
        width="24"
        height="24"
        rx="4"
        fill={isPlaced ? look.fill : 'var(--stage)'}
        stroke={look.edge}
        strokeWidth="1.5"
        strokeDasharray={isPlaced ? undefined : '4 3'}
      />
      <text
        x="12"
        y="13"
        textAnchor="middle"
        dominantBaseline="middle"
        fontSize="12"
        fontWeight="700"
        fill={isPlaced ? look.ink : 'var(--t1)'}
      >
        {slot}
      </text>
    </>
  );
}

const rowHeight = (row: GateRow) => (row.words ? 37 : 20);
const gateX = (index: number) => 74 + index * 39;

function Gates(props: { rows: readonly GateRow[]; top: number; also: boolean; hidden: number }): JSX.Element {
  const { rows, top, also, hidden } = props;
  let y = top + 22;
  return (
    <>
      {gates.map(({ filter, label }, index) => (
        <text key={filter} x={gateX(index) + 8} y={top + 10} textAnchor="middle" fontSize="12" fill="var(--t2)">
          {label}
        </text>
      ))}
      {rows.map((row) => {
        const rowY = y;
        y += rowHeight(row);
        return (
          <g key={row.node} opacity={row.words ? 0.75 : 1}>
            <text x="11" y={rowY + 9} dominantBaseline="middle" fontSize="13" fontWeight="650" fill="var(--t1)">
              {row.node}
            </text>
            {row.states.map((state, index) => (
              <Gate key={gates[index]!.filter} state={state} also={also} x={gateX(index)} y={rowY} />
            ))}
            {row.words && (
              <text x="74" y={rowY + 28} fontSize="12" fill="var(--t1)">
                {row.words.length > 46 ? `${row.words.slice(0, 45)}…` : row.words}
                <title>{row.words}</title>
              </text>
            )}
          </g>
        );
      })}
      {hidden > 0 && (
        <text x="6" y={y + 4} fontSize="12" fill="var(--t2)">
          {t`and`} {hidden} {t`more`}
        </text>
      )}
    </>
  );
}

function Gate({ state, also, x, y }: { state: GateState; also: boolean; x: number; y: number }): JSX.Element {
  const middle = { cx: x + 8, cy: y + 8 };
  const crossPath = `M${x + 4.5} ${y + 4.5}l7 7m0 -7l-7 7`;
  switch (state) {
    case 'passed':
      return (
        <g fill="none" stroke="var(--t2)" strokeWidth="1.5">
          <rect x={x} y={y} width="16" height="16" rx="2" stroke="var(--line2)" />
          <path d={`M${x + 4} ${y + 8}l3 3.5l5 -7`} />
        </g>
      );
    case 'failed':
      return (
        <>
          <rect x={x} y={y} width="16" height="16" rx="2" fill="var(--t1)" />
          <path d={crossPath} stroke="var(--stage)" strokeWidth="2" />
        </>
      );
    case 'would fail':
      return also ? (
        <g fill="none" stroke="var(--t2)" strokeWidth="1.5">
          <rect x={x} y={y} width="16" height="16" rx="2" strokeDasharray="2 2" />
          <path d={crossPath} />
        </g>
      ) : (
        <circle {...middle} r="2" fill="var(--t3)" />
      );
    case 'not asked':
      return <circle {...middle} r="2" fill="var(--t3)" />;
    default:
      return <path d={`M${x + 4} ${y + 8}h8`} stroke="var(--line2)" />;
  }
}

const placeX = (index: number, count: number) => 34 + index * Math.min(58, (WIDTH - 50) / Math.max(1, count));
const stepHeight = (rank: number) => Math.max(8, 40 - rank * 11);

function Step(props: {
  place: Beats['podium'][number];
  x: number;
  top: number;
  decidedBy: number | null;
  isBest: boolean;
}): JSX.Element {
  const { place, x, top, decidedBy, isBest } = props;
  const height = stepHeight(place.rank);
  const foot = top + 66;
  return (
    <g>
      <rect
        x={x - 24}
        y={foot - height}
        width="48"
        height={height}
        fill="var(--chrome)"
        stroke="var(--node-edge)"
        strokeWidth={isBest ? 1.75 : 1}
      />
      <text x={x} y={foot + 13} textAnchor="middle" fontSize="13" fontFamily="var(--mono)" fill="var(--t1)">
        {place.score.map((digit, index) => (
          <tspan
            key={compareKey(index)}
            textDecoration={index === decidedBy ? 'underline' : undefined}
            fontWeight={index === decidedBy ? 700 : 400}
          >
            {index > 0 ? '·' : ''}
            {digit}
          </tspan>
        ))}
      </text>
      <text x={x} y={foot + 29} textAnchor="middle" fontSize="12" fill="var(--t2)">
        {place.node}
      </text>
    </g>
  );
}

const compareKey = (index: number) => ['failures', 'service', 'all'][index] ?? String(index);

/** Chips side by side, on as many lines as it takes. */
function chipRows(demands: readonly string[]): { text: string; x: number; width: number }[][] {
  const texts = demands.length > 0 ? demands : [t`asks for nothing special`];
  const rows: { text: string; x: number; width: number }[][] = [[]];
  let x = 50;
  for (const text of texts) {
    const width = Math.min(WIDTH - 56, text.length * 7.4 + 14);
    if (x + width > WIDTH && rows.at(-1)!.length > 0) {
      rows.push([]);
      x = 50;
    }
    rows.at(-1)!.push({ text, x, width });
    x += width + 6;
  }
  return rows;
}

/** Lines of at most so many letters. */
function wrapped(text: string, most: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < most) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** The drawing in words. */
function spoken({ task, demands, rows, podium, receipt }: Beats): string {
  const out = rows.filter(({ words }) => words).map(({ node, words }) => t`${node} is refused: ${words}`);
  const ranked = podium.map(({ node, score }) => `${node} ${score.join(', ')}`);
  return [
    t`${task} asks for ${demands.join(', ') || t`nothing special`}.`,
    ...out.map((words) => `${words}.`),
    ranked.length > 0 ? t`Compared by failures, tasks of the service, all tasks: ${ranked.join('; ')}.` : '',
    `${receipt}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
