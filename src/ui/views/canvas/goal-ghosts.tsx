/**
 * What a lesson's step still lacks, as ghosts over every lens: finely dashed, as all that is expected and not yet true. What belongs to a machine
 * stands in or on it, the rest in a line above the stage. Each goes when it is there. The outline has the same in words.
 */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { type Missing, missingWords } from '../../../scenarios/lessons/missing-words.ts';
import { serviceIdentity } from '../../look/identity.ts';
import { useMissing } from '../../state/still-missing.ts';
import { throttled } from '../../state/throttle.ts';
import { useTools } from '../../state/tools.ts';
import { type Lens, useWorld } from '../../state/world.ts';
import { type Thing, thingsOf } from './lens-things.ts';
import type { Box } from './scene.ts';

/** So often the places are looked up again while the world goes on. */
const LOOK_MS = 120;
/** More squares in a row are counted. */
const MOST_SQUARES = 6;

export default function GoalGhosts(): JSX.Element | null {
  const missing = useMissing((state) => state.missing);
  const lens = useWorld((state) => state.lens);
  const places = usePlaces(missing, lens);
  const shown = missing.filter((one) => isOfLens(one, lens));
  if (shown.length === 0) return null;
  const homeless = shown.filter(({ on }) => on === null || !places[on]);
  const machines = Object.entries(places).filter(([name]) => shown.some(({ on }) => on === name));
  return (
    <section aria-label={t`Still missing`} className="pointer-events-none absolute inset-0 text-small">
      <div className="absolute inset-0 overflow-hidden">
        {machines.map(([name, place]) => (
          <OnMachine key={name} place={place} missing={shown.filter(({ on }) => on === name)} />
        ))}
      </div>
      {homeless.length > 0 && <Tray missing={homeless} />}
    </section>
  );
}

/** A line over the stage, which is there as long as the lesson is, so that nothing moves when it becomes empty. */
function Tray({ missing }: { missing: readonly Missing[] }): JSX.Element {
  return (
    <div className="absolute right-5 bottom-full left-5 flex h-7 items-center gap-x-4 overflow-hidden whitespace-nowrap max-[720px]:right-[14px] max-[720px]:left-[14px]">
      <span aria-hidden="true" className="text-t2">
        {t`Still missing`}
      </span>
      {missing.map((one) => (
        <Ghost key={JSON.stringify(one)} missing={one} named />
      ))}
    </div>
  );
}

/** Raft is of managers only. */
function isOfLens({ kind, service }: Missing, lens: Lens): boolean {
  return lens !== 'raft' || (kind !== 'task' && service === null);
}

/** Where a machine stands, and where in it the next task would. */
interface Place {
  box: Box;
  /** Depth of its points. */
  point: number;
  square: { x: number; y: number; side: number; room: number } | null;
}

/** Places of the machines that lack something, by name. */
function usePlaces(missing: readonly Missing[], lens: Lens): Record<string, Place> {
  const [places, setPlaces] = useState<Record<string, Place>>({});
  useEffect(() => {
    const names = new Set(missing.flatMap(({ on }) => on ?? []));
    const look = () => {
      const things = names.size > 0 ? thingsOf(lens) : null;
      const found = Object.fromEntries(
        [...names].flatMap((name) => {
          const machine = things?.get(`machine:${name}`);
          return machine ? [[name, placeOf(machine, [...things!.values()], lens)]] : [];
        }),
      );
      setPlaces((before) => (JSON.stringify(before) === JSON.stringify(found) ? before : found));
    };
    look();
    // A lens that has just come has not laid out its things yet.
    const later = throttled(look, LOOK_MS);
    later(undefined);
    const stage = document.getElementById('stage');
    const observer = new ResizeObserver(() => later(undefined));
    if (stage) observer.observe(stage);
    const stopWorld = useWorld.subscribe(() => later(undefined));
    const stopTools = useTools.subscribe(() => later(undefined));
    return () => {
      observer.disconnect();
      stopWorld();
      stopTools();
      later.cancel();
    };
  }, [missing, lens]);
  return places;
}

const LARGEST_SQUARE = 48;

/** Beside the last task where there is room for another one, else under the machine's name. */
function placeOf({ box, point, at, size }: Thing, things: readonly Thing[], lens: Lens): Place {
  if (lens !== 'cluster') return { box, point, square: null };
  const tasks = things.filter(({ ref, box: { x, y } }) => ref.startsWith('task:') && isWithin(x, y, box));
  const last = tasks.at(-1)?.box;
  const usual = things.find(({ ref }) => ref.startsWith('task:'))?.box.w ?? LARGEST_SQUARE;
  const side = last?.w ?? Math.min(usual, box.h - at.y - size);
  const gap = side / 6;
  const x = last ? last.x + side + gap : box.x + at.x;
  const y = last?.y ?? box.y + at.y + size * 0.7;
  const room = Math.floor((box.x + box.w - Math.max(12, point) - x + gap) / (side + gap));
  return { box, point, square: side >= 14 && room > 0 ? { x, y, side, room } : null };
}

const isWithin = (x: number, y: number, box: Box): boolean =>
  x >= box.x && x < box.x + box.w && y >= box.y && y < box.y + box.h;

/** Tasks as squares in the machine; what it is to be on its lower edge, as a label that interrupts the line. */
function OnMachine({ place, missing }: { place: Place; missing: readonly Missing[] }): JSX.Element {
  const { box, point, square } = place;
  const tasks = missing.filter(({ kind }) => kind === 'task');
  const fits = square !== null && tasks.reduce((sum, { count }) => sum + count, 0) <= square.room;
  const onEdge = fits ? missing.filter((one) => !tasks.includes(one)) : missing;
  return (
    <>
      {fits && tasks.length > 0 && (
        <div className="absolute flex" style={{ left: square.x, top: square.y, gap: square.side / 6 }}>
          {tasks.map((one) => (
            <Ghost key={JSON.stringify(one)} missing={one} side={square.side} />
          ))}
        </div>
      )}
      {onEdge.length > 0 && (
        <div
          className="absolute flex -translate-x-full -translate-y-1/2 items-center gap-2 bg-stage px-1 whitespace-nowrap"
          style={{ left: box.x + box.w - Math.max(10, point), top: box.y + box.h }}
        >
          {onEdge.map((one) => (
            <Ghost key={JSON.stringify(one)} missing={one} />
          ))}
        </div>
      )}
    </>
  );
}

interface GhostProps {
  missing: Missing;
  /** Of a square, in pixels. */
  side?: number;
  /** It stands alone: whose it is stands beside it. */
  named?: boolean;
}

/** One thing as its shape; readers get the words. */
function Ghost({ missing, side = 20, named = false }: GhostProps): JSX.Element {
  const { kind, count, service, words, on } = missing;
  const label = <span className="sr-only">{missingWords(missing)}</span>;
  if (kind === 'wish')
    return (
      <span className="rounded-control border border-dashed border-t2 px-2 text-t1">
        {label}
        <span aria-hidden="true">{[named && on, service, words].filter(Boolean).join(' ')}</span>
      </span>
    );
  const shapes = Array.from({ length: Math.min(count, MOST_SQUARES) }, (_, index) => index);
  return (
    <span className="flex items-center gap-1">
      {label}
      {shapes.map((index) =>
        kind === 'manager' ? <Hexagon key={index} /> : <Square key={index} service={service ?? ''} side={side} />,
      )}
      <span aria-hidden="true" className="text-t1">
        {count > MOST_SQUARES && `× ${count} `}
        {named && on !== null && `${on} `}
        {kind === 'manager' ? (count > 1 ? t`managers` : 'manager') : named && service}
      </span>
    </span>
  );
}

function Hexagon(): JSX.Element {
  return (
    <svg width="22" height="18" aria-hidden="true">
      <path d="M6 1.5H16L21 9L16 16.5H6L1 9Z" fill="var(--stage)" stroke="var(--t1)" strokeDasharray="2 2" />
    </svg>
  );
}

/** In the service's own hue; one that is not there yet gets the next one. */
function Square({ service, side }: { service: string; side: number }): JSX.Element {
  const theme = useWorld((state) => state.theme);
  const hueIndex = useWorld(({ snapshot }) => {
    const services = snapshot?.services ?? [];
    return (
      services.find(({ name }) => name === service)?.hueIndex ??
      1 + Math.max(-1, ...services.map((one) => one.hueIndex))
    );
  });
  const { edge } = serviceIdentity(hueIndex, theme);
  const isRoomy = side >= 40 && service.length <= 5;
  return (
    <svg width={side} height={side} aria-hidden="true" className="flex-none">
      <rect
        x="1"
        y="1"
        width={side - 2}
        height={side - 2}
        rx="4"
        fill="var(--stage)"
        stroke={edge}
        strokeWidth={side >= 28 ? 2 : 1.5}
        strokeDasharray="2 2"
      />
      {side >= 18 && (
        <text
          x={side / 2}
          y={side / 2}
          dominantBaseline="central"
          textAnchor="middle"
          fontSize={isRoomy ? side * 0.28 : 12}
          fontWeight="650"
          fill="var(--t1)"
        >
          {isRoomy ? service : service.slice(0, 1)}
        </text>
      )}
    </svg>
  );
}
