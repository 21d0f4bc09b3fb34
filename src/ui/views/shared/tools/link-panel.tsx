/** The panel for a node's links: sliders for delay, jitter and loss, and buttons that cut or hold each direction. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { defaultLink } from '../../../../protocol/snapshot.ts';
import { runEffects } from '../../../actions/effects.ts';
import {
  type DirectionFault,
  directionEffects,
  linkBetween,
  linkEffects,
  type QualityField,
  qualityEffects,
  qualityOf,
} from '../../../actions/link-effects.ts';
import { Button, CloseButton } from '../../../components/button.tsx';
import { Slider } from '../../../components/slider.tsx';
import { usePanelFocus } from '../../../components/use-panel-focus.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { chooseLink, type LinkChoice } from '../../../state/tools.ts';
import { floatingPanel } from './panel-classes.ts';

interface SliderSpec {
  field: QualityField;
  name: string;
  /** The slider's values; the first is the default. */
  stops: readonly number[];
  text(value: number): string;
}

const milliseconds = (value: number): string => (value >= 1000 ? `${value / 1000} s` : `${value} ms`);
const durations = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000];
const sliders: readonly SliderSpec[] = [
  { field: 'delayMs', name: t`Delay`, stops: [defaultLink.delayMs, ...durations, 5000], text: milliseconds },
  {
    field: 'jitterMs',
    name: t`Jitter`,
    stops: [defaultLink.jitterMs, ...durations],
    text: (value) => `± ${milliseconds(value)}`,
  },
  {
    field: 'loss',
    name: t`Loss`,
    stops: [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 0.9, 1],
    text: (value) => `${Math.round(value * 100)} %`,
  },
];

export default function LinkPanel({ link: { from, to } }: { link: LinkChoice }): JSX.Element {
  const panel = usePanelFocus();
  // The selector returns one string, so that the panel renders again only when the names change.
  const names = useCluster(({ snapshot }) => snapshot?.machines.map(({ name }) => name).join(' ') ?? '').split(' ');
  const select = 'h-8 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-1 phone:h-11';
  return (
    <section
      ref={panel}
      aria-label={t`Link quality`}
      data-tool-panel=""
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        chooseLink(null);
      }}
      className={`${floatingPanel} top-2 right-2 grid max-h-[calc(100%-16px)] w-[300px] gap-1 overflow-y-auto px-3 pt-1 pb-3`}
    >
      <div className="flex items-center justify-between gap-2">
        <h2 className="text-prominent font-bold">{t`Link quality`}</h2>
        <CloseButton aria-label={t`Close`} onClick={() => chooseLink(null)} className="-mr-2" />
      </div>
      <div className="flex items-center gap-2">
        <select
          aria-label={t`First node`}
          value={from}
          onChange={({ target: { value } }) => chooseLink({ from: value, to: to === value ? null : to })}
          className={select}
        >
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        ↔
        <select
          aria-label={t`Second node`}
          value={to ?? ''}
          onChange={({ target }) => chooseLink({ from, to: target.value || null })}
          className={select}
        >
          <option value="">{t`all other nodes`}</option>
          {names.map((name) => name !== from && <option key={name}>{name}</option>)}
        </select>
      </div>
      {sliders.map((spec) => (
        <QualitySlider key={`${spec.field} ${from} ${to}`} scale={spec} from={from} to={to} />
      ))}
      {to !== null && <DirectionControls from={from} to={to} />}
      {to !== null && <DirectionControls from={to} to={from} />}
      <Button onClick={() => reset(from, to)} className="mt-1">{t`Reset`}</Button>
    </section>
  );
}

function reset(from: string, to: string | null): void {
  const { snapshot } = useCluster.getState();
  if (!snapshot) return;
  const { links = [], machines } = snapshot;
  const others = to === null ? machines.map(({ name }) => name) : [to];
  const isChosen = (a: string, b: string): boolean => a === from && others.includes(b);
  const clogged = links.filter(
    (link) => link.clogged && (isChosen(link.from, link.to) || isChosen(link.to, link.from)),
  );
  const { delayMs, jitterMs, loss } = defaultLink;
  runEffects([
    ...others.flatMap((other) => linkEffects(links, [from, other], false)),
    ...clogged.flatMap((link) => directionEffects('link-unclog', link.from, link.to)),
    ...qualityEffects(snapshot, from, to, { delayMs, jitterMs, loss }),
  ]);
}

function apply(field: QualityField, from: string, to: string | null, value: number): void {
  const { snapshot } = useCluster.getState();
  if (snapshot) runEffects(qualityEffects(snapshot, from, to, { [field]: value }));
}

function QualitySlider({ scale: spec, from, to }: { scale: SliderSpec } & LinkChoice): JSX.Element {
  const { field, name, stops, text } = spec;
  const value = useCluster(({ snapshot }) => (snapshot ? qualityOf(snapshot, from, to)[field] : stops[0]!));
  return (
    <div className="flex items-center gap-2">
      <span className="min-w-12 flex-none text-t2">{name}</span>
      <Slider
        label={name}
        stops={stops}
        value={value}
        text={text}
        onChoose={(stop) => apply(field, from, to, stop)}
        textClassName="w-16 flex-none text-right font-mono text-small"
      />
    </div>
  );
}

function DirectionControls({ from, to }: { from: string; to: string }): JSX.Element {
  const link = useCluster(({ snapshot }) => linkBetween(snapshot?.links ?? [], from, to));
  const button = (label: string, kind: DirectionFault, tooltip?: string): JSX.Element => (
    <Button size="small" tooltip={tooltip} onClick={() => runEffects(directionEffects(kind, from, to))}>
      {label}
    </Button>
  );
  return (
    <fieldset className="flex min-w-0 items-center gap-1" aria-label={t`From ${from} to ${to}`}>
      <span className="grow truncate text-t2">
        {from} → {to}
      </span>
      {link?.cut ? button(t`Restore`, 'link-mend') : button(t`Cut`, 'link-cut')}
      {link?.clogged
        ? button(t`Release`, 'link-unclog')
        : button(t`Hold`, 'link-clog', t`Holds packets back until you release them`)}
    </fieldset>
  );
}
