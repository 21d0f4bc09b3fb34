/** One node's load balancer inside its card: the tasks that it takes in turn, and a pointer to the next. */
import { plural, t } from '@lingui/core/macro';
import { Split } from 'lucide-react';
import type { JSX } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { BalancerView } from '../../../protocol/network-view.ts';
import type { RequestStep } from '../../../protocol/request-story.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import type { Followed } from '../../state/followed.ts';
import type { Box } from '../../state/geometry.ts';
import { BackendList, rowsThatFit } from '../parts/backends/backend-list.tsx';
import { addressText, useBackends } from '../parts/backends/backend-strip.tsx';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { type Backend, isListed } from '../shared/backends/backends.ts';
import { firstThatFits, rulerOf } from '../shared/fit-text.ts';
import { boxStyle } from '../shared/geometry.ts';
import { useMeasure } from '../shared/measure.ts';
import { shortener } from '../shared/task-names.ts';
import { BALANCER } from './layout.ts';
import { useViewContext } from './view-context.ts';

/** The widths of the frame's padding, the icon, the pointer, and a backend's padding with the gap after it. */
const WIDTH = { padding: 10, icon: 17, pointer: 9, backend: 12, count: 26 } as const;
const LEAST_WIDTH_FOR_ICON = 90;

interface Props {
  balancer: BalancerView;
  box: Box;
  /** The name of the network on which it balances. */
  network: string;
}

export function Balancer({ balancer, box, network }: Props): JSX.Element {
  const { snapshot, subject } = useViewContext();
  const { name: service, machine: node } = balancer;
  const measure = useMeasure();
  const shorten = shortener(snapshot.services, 0);
  const picked = subject.drawn ? pickedTask(subject.drawn, node, network) : undefined;
  const isBystander = subject.drawn !== null && !picked;
  const rows = useBackends(balancer)
    .rows.filter(isListed)
    .map((row) => ({ ...row, isLast: picked === `task:${row.task}` }));
  const ruler = rulerOf(measure, SMALL_FONT_SIZE, 700);
  const hasTitle = box.h >= BALANCER.titled;
  const hasIcon = hasTitle || box.w >= LEAST_WIDTH_FOR_ICON;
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
  // Shows only the count if just one backend of many fits, unless the request passed this load balancer.
  const shown = fitting.length === 1 && rows.length > 1 && !picked ? [] : fitting;
  const rest = rows.length - shown.length;
  const isOnlyCounted = shown.length === 0 && rest > 0;
  // Hides a mere count on nodes that the request did not pass, because it would crowd out the request.
  const isReceded = isBystander && hasTitle && isOnlyCounted;
  const count = plural(rest, { one: 'to # task', other: 'to # tasks' });
  const address = addressText(balancer);
  const title = t`Load balancer`;
  // Without a title, the numbers at least get their service's name.
  const spareWidth =
    availableWidth - shown.reduce((total, row) => total + widthOf(labelOf(row)), rest > 0 ? WIDTH.count : 0);
  const serviceLabel = labelOf === slotOf ? firstThatFits([shorten(service)], spareWidth - 4, ruler) : undefined;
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
            ? firstThatFits(titles, box.w - WIDTH.padding - WIDTH.icon, rulerOf(measure, SMALL_FONT_SIZE, 600))
            : serviceLabel}
        </p>
      </Tooltip>
      {isOnlyCounted ? (
        <span className={isReceded ? 'sr-only' : 'text-t2'}>
          {firstThatFits([count], availableWidth + WIDTH.pointer, ruler) ?? `→ ${rest}`}
        </span>
      ) : (
        <BackendList rows={shown} total={rows.length} service={balancer.service} form="chips" labelOf={labelOf} />
      )}
    </section>
  );
}

/** Returns the task that a node's load balancer has picked last for the request, up to the current step. */
function pickedTask({ story, index }: Followed, node: string, network: string): ObjectRef | undefined {
  const passesBalancer = (step: RequestStep): boolean =>
    step.kind !== 'reply' &&
    step.network === network &&
    step.way.slice(1).some((one) => one.is === 'balancer' && one.machine === node);
  const receiver = story.steps.slice(0, index + 1).findLast(passesBalancer)?.receiver;
  return receiver?.is === 'container' ? receiver.ref : undefined;
}
