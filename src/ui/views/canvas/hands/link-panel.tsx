/**
 * The links of a machine, to one other or to all: delay, jitter and loss as sliders, cuts and clogs by direction. Beside the map, not over it: what a
 * link does is seen while it is changed. A slider acts when it is let go.
 */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { type JSX, useEffect, useRef, useState } from 'react';
import { usualLink } from '../../../../protocol/snapshot.ts';
import {
  directionActs,
  linkActs,
  linkBetween,
  type QualityField,
  qualityActs,
  qualityOf,
} from '../../../actions/link-acts.ts';
import { carryOut } from '../../../actions/perform.ts';
import { IconButton } from '../../../components/icon-button.tsx';
import { type LinkChoice, useTools } from '../../../state/tools.ts';
import { useWorld } from '../../../state/world.ts';

interface Scale {
  field: QualityField;
  name: string;
  /** The slider's stops; the first one is the usual. */
  stops: readonly number[];
  text(value: number): string;
}

const milliseconds = (value: number): string => (value >= 1000 ? `${value / 1000} s` : `${value} ms`);
const scales: readonly Scale[] = [
  {
    field: 'delayMs',
    name: t`Delay`,
    stops: [usualLink.delayMs, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000],
    text: milliseconds,
  },
  {
    field: 'jitterMs',
    name: t`Jitter`,
    stops: [usualLink.jitterMs, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000],
    text: (value) => `± ${milliseconds(value)}`,
  },
  {
    field: 'loss',
    name: t`Loss`,
    stops: [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 0.9, 1],
    text: (value) => `${Math.round(value * 100)} %`,
  },
];

/** Shows the panel while a link is chosen. */
export function LinkPanelPlace(): JSX.Element | null {
  const link = useTools((state) => state.link);
  const isThere = useWorld(
    ({ snapshot }) =>
      link !== null &&
      (snapshot?.machines.some(({ name }) => name === link.from) ?? false) &&
      (link.to === null || snapshot!.machines.some(({ name }) => name === link.to)),
  );
  return link && isThere ? <LinkPanel key={`${link.from} ${link.to}`} link={link} /> : null;
}

const close = () => useTools.getState().set({ link: null });

function LinkPanel({ link: { from, to } }: { link: LinkChoice }): JSX.Element {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    const before = document.activeElement;
    panel.current?.querySelector<HTMLElement>('input')?.focus();
    return () => {
      if (before instanceof HTMLElement) before.focus({ preventScroll: true });
    };
  }, []);
  const names = useWorld((state) => state.snapshot?.machines.map(({ name }) => name).join(' ') ?? '').split(' ');
  const act = (effects: ReturnType<typeof linkActs>) => carryOut(effects);
  const links = () => useWorld.getState().snapshot?.links ?? [];
  return (
    <section
      ref={panel}
      aria-label={t`Links of ${from}`}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
      className="absolute top-11 right-2 z-10 max-h-[calc(100%-56px)] w-[280px] overflow-y-auto border border-line2 bg-chrome p-3 text-small shadow-[0_8px_24px_#0006]"
    >
      <div className="mb-2 flex items-center justify-between gap-2">
        <h3 className="text-body font-[650]">
          {t`Link of`} {from}
        </h3>
        <IconButton
          icon={X}
          name={t`Close the links`}
          onClick={close}
          className="-mt-1 -mr-1 size-8 max-[720px]:size-11"
        />
      </div>
      <label className="flex items-center gap-2 text-t2">
        {t`to`}
        <select
          aria-label={t`To which machine`}
          value={to ?? ''}
          onChange={(event) => useTools.getState().set({ link: { from, to: event.target.value || null } })}
          className="h-8 min-w-0 flex-1 border border-line2 bg-stage px-2 text-t1"
        >
          <option value="">{t`all others`}</option>
          {names
            .filter((name) => name !== from)
            .map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
        </select>
      </label>
      {scales.map((scale) => (
        <QualitySlider key={scale.field} scale={scale} from={from} to={to} />
      ))}
      {to !== null && <Directions from={from} to={to} />}
      <button
        type="button"
        onClick={() => {
          const { snapshot } = useWorld.getState();
          if (!snapshot) return;
          if (to !== null) {
            act(linkActs(links(), [from, to], false));
            for (const [a, b] of [
              [from, to],
              [to, from],
            ] as const)
              if (linkBetween(links(), a, b)?.clogged) act(directionActs('link-unclog', a, b));
          }
          const { delayMs, jitterMs, loss } = usualLink;
          act(qualityActs(snapshot, from, to, { delayMs, jitterMs, loss }));
        }}
        className={`${buttonLook} mt-2 w-full justify-center`}
      >
        {t`As it was made`}
      </button>
    </section>
  );
}

const buttonLook =
  'flex min-h-8 items-center rounded-control border border-line2 px-[10px] py-1 text-left hover:bg-raise max-[720px]:min-h-11';

function QualitySlider({ scale, from, to }: { scale: Scale; from: string; to: string | null }): JSX.Element {
  const { field, name, stops, text } = scale;
  const value = useWorld((state) => (state.snapshot ? qualityOf(state.snapshot, from, to)[field] : stops[0]!));
  // While it is being moved, and until the world has heard of it, the hand is right.
  const [held, setHeld] = useState<number | null>(null);
  const pressed = useRef(false);
  const stop = held ?? nearest(stops, value);
  const shown = held === null ? value : stops[held]!;
  useEffect(() => {
    if (held === null) return;
    const settle = () => {
      if (stops[held] === value) setHeld(null);
      else if (!pressed.current) actOn(field, from, to, stops[held]!);
    };
    // Keys come one after the other: what is meant is where they end.
    const timer = setTimeout(settle, KEYS_MS);
    return () => clearTimeout(timer);
  }, [held, value, stops, field, from, to]);
  const letGo = () => {
    pressed.current = false;
    if (held !== null && stops[held] !== value) actOn(field, from, to, stops[held]!);
  };
  return (
    <label className="mt-2 flex items-center gap-2">
      <span className="w-11 flex-none text-t2">{name}</span>
      <input
        type="range"
        min={0}
        max={stops.length - 1}
        step={1}
        value={stop}
        aria-valuetext={text(shown)}
        onChange={(event) => setHeld(Number(event.target.value))}
        onPointerDown={() => {
          pressed.current = true;
        }}
        onPointerUp={letGo}
        onPointerCancel={letGo}
        className="h-8 min-w-0 flex-1 accent-(--t1) max-[720px]:h-11"
      />
      <span className="w-[70px] flex-none text-right font-mono text-caption">{text(shown)}</span>
    </label>
  );
}

/** A slider moved by keys acts when it has rested for so long. */
const KEYS_MS = 250;

function actOn(field: QualityField, from: string, to: string | null, value: number): void {
  const { snapshot } = useWorld.getState();
  if (snapshot) carryOut(qualityActs(snapshot, from, to, { [field]: value }));
}

function nearest(stops: readonly number[], value: number): number {
  const found = stops.findIndex((stop) => stop >= value);
  return found < 0 ? stops.length - 1 : found;
}

function Directions({ from, to }: { from: string; to: string }): JSX.Element {
  return (
    <div className="mt-3 grid grid-cols-2 gap-2">
      {[
        [from, to],
        [to, from],
      ].map(([a, b]) => (
        <Direction key={a} from={a!} to={b!} />
      ))}
    </div>
  );
}

function Direction({ from, to }: { from: string; to: string }): JSX.Element {
  const cut = useWorld((state) => linkBetween(state.snapshot?.links ?? [], from, to)?.cut ?? false);
  const clogged = useWorld((state) => linkBetween(state.snapshot?.links ?? [], from, to)?.clogged ?? false);
  const button = (words: string, kind: Parameters<typeof directionActs>[0]) => (
    <button type="button" onClick={() => carryOut(directionActs(kind, from, to))} className={buttonLook}>
      {words}
    </button>
  );
  return (
    <fieldset className="flex min-w-0 flex-col gap-1" aria-label={t`From ${from} to ${to}`}>
      <span className="truncate text-caption text-t2">
        {from} → {to}
      </span>
      {cut ? button(t`Mend`, 'link-mend') : button(t`Cut`, 'link-cut')}
      {clogged ? button(t`Unclog`, 'link-unclog') : button(t`Clog`, 'link-clog')}
    </fieldset>
  );
}
