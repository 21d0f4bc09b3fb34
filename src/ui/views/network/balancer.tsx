/** One node's load balancer inside its card: the tasks that it takes in turn, and a pointer to the next. */
import { plural, t } from '@lingui/core/macro';
import { Split } from 'lucide-react';
import type { JSX } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { BalancerView } from '../../../protocol/network-view.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { rowsThatFit, tallyText } from '../canvas/backends/backend-list.tsx';
import { addressText, useBackends } from '../canvas/backends/backend-strip.tsx';
import { type Backend, isListed } from '../canvas/backends/backends.ts';
import { useServiceHue } from '../canvas/backends/service-hue.ts';
import { firstThatFits as fittingWords, rulerOf } from '../canvas/fit-text.ts';
import { boxStyle, type Measure } from '../canvas/geometry.ts';
import { shortener } from '../canvas/task-names.ts';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { useTaskStyle } from '../parts/task-style.ts';
import { BALANCER } from './layout.ts';

/** The widths of the frame's padding, the icon, the pointer, and a backend's padding with the gap after it. */
const WIDTH = { padding: 10, icon: 17, pointer: 9, backend: 12, count: 26 } as const;
const BACKEND_LOOKS = { serving: 'running', stopping: 'stopping', dead: 'failed' } as const;

interface Props {
  balancer: BalancerView;
  box: Box;
  /** The task that this load balancer has picked for the request that is drawn. */
  picked: ObjectRef | undefined;
  /** The request in the picture does not pass it. */
  isBystander: boolean;
  measure: Measure;
}

export function Balancer({ balancer, box, picked, isBystander, measure }: Props): JSX.Element {
  const { name: service, machine: node } = balancer;
  const shorten = shortener(useCluster(({ snapshot }) => snapshot?.services) ?? [], 0);
  const rows = useBackends(balancer)
    .rows.filter(isListed)
    .map((row) => ({ ...row, isLast: picked === `task:${row.task}` }));
  const hueIndex = useServiceHue(balancer.service);
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  const hasTitle = box.h >= BALANCER.titled;
  const hasIcon = hasTitle || box.w >= 90;
  const availableWidth = box.w - WIDTH.padding - WIDTH.pointer - (hasIcon && !hasTitle ? WIDTH.icon : 0);
  const widthOf = (label: string): number => ruler(label) + WIDTH.backend;
  const allFit = (labelOf: (row: Backend) => string): boolean =>
    rows.reduce((total, row) => total + widthOf(labelOf(row)), 0) <= availableWidth;
  const nameOf = ({ name }: Backend): string => shorten(name);
  const slotOf = ({ name }: Backend): string => /\d+$/.exec(name)?.[0] ?? name.slice(0, 2);
  // Backends are shown by name if all fit, or else by slot number. Those that still do not fit are only counted.
  const labelOf = allFit(nameOf) ? nameOf : slotOf;
  const fitting = allFit(labelOf)
    ? rows
    : rowsThatFit(rows, availableWidth - WIDTH.count, (row) => widthOf(labelOf(row)));
  // One backend of many would say nothing, unless it is the request's.
  const shown = fitting.length === 1 && rows.length > 1 && !picked ? [] : fitting;
  const rest = rows.length - shown.length;
  // In narrow cards, the same count in every node would crowd out the request.
  const isReceded = isBystander && hasTitle && shown.length === 0 && rest > 0;
  const count = plural(rest, { one: 'to # task', other: 'to # tasks' });
  const address = addressText(balancer);
  const title = t`Load balancer`;
  // Without a title, the numbers at least get their service's name.
  const spareWidth =
    availableWidth - shown.reduce((total, row) => total + widthOf(labelOf(row)), rest > 0 ? WIDTH.count : 0);
  const serviceLabel = labelOf === slotOf ? fittingWords([shorten(service)], spareWidth - 4, ruler) : undefined;
  const titles =
    balancer.ports.length > 0 ? [`${title} ${address}`, `${t`Balancer`} ${address}`, t`Balancer`] : [address, title];
  return (
    <section
      aria-label={t`Load balancer for ${service} on ${node}`}
      data-drawing="backends"
      data-of={node}
      data-shows={`balancer:${balancer.key}`}
      data-passed={picked && true}
      data-receded={isReceded || undefined}
      data-titled={hasTitle || undefined}
      className="balancer"
      style={boxStyle(box)}
    >
      <Tooltip content={t`The load balancer on ${node} gives each new connection to the next task of ${service}.`}>
        <p>
          {hasIcon && <Split aria-hidden="true" />}
          {hasTitle
            ? fittingWords(titles, box.w - WIDTH.padding - WIDTH.icon, rulerOf(measure, SMALL_FONT_SIZE, 600))
            : serviceLabel}
        </p>
      </Tooltip>
      <ol aria-label={t`Backends in round-robin order`} className={isReceded ? 'sr-only' : undefined}>
        {shown.map((row) => (
          <BackendChip key={row.task} row={row} label={labelOf(row)} hueIndex={hueIndex} />
        ))}
        {rest > 0 && (
          <li className="text-t2">
            {shown.length > 0
              ? `+${rest}`
              : (fittingWords([count], availableWidth + WIDTH.pointer, ruler) ?? `→ ${rest}`)}
          </li>
        )}
      </ol>
    </section>
  );
}

function BackendChip({ row, label, hueIndex }: { row: Backend; label: string; hueIndex: number }): JSX.Element {
  const { task, name, state, address, note, isNext, isLast, sent, failed = 0 } = row;
  const tally = sent !== undefined && tallyText(sent, failed);
  const look = BACKEND_LOOKS[state as keyof typeof BACKEND_LOOKS];
  const next = isNext ? t`gets the next connection` : '';
  const { setHover } = useCluster.getState();
  return (
    <li
      data-task={task}
      data-state={state}
      aria-current={isLast || undefined}
      data-next={isNext || undefined}
      aria-label={[name, tally, note, next].filter(Boolean).join(', ')}
      data-hint={[name, address, tally, note, next].filter(Boolean).join(' · ')}
      onPointerOver={(event) => {
        event.stopPropagation();
        setHover(`task:${task}`);
      }}
    >
      <b style={useTaskStyle({ look, hueIndex }, 'square')}>{label}</b>
    </li>
  );
}
