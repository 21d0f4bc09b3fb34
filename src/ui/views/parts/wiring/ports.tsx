/** Renders the published ports on the edges of the node cards, and the lines that lead to them from the clients. */
import { t } from '@lingui/core/macro';
import type { ComponentProps, JSX } from 'react';
import { withShownWords } from '../../../components/label-in-name.ts';
import { Tooltip } from '../../../components/tooltip.tsx';
import { boxStyle, pathOf, roundedPathOf } from '../../shared/geometry.ts';
import { useIsPortInStep } from '../highlight.ts';
import { hintAttributes } from '../hint-attributes.ts';
import { clientRoute } from './paths.ts';
import { type PlacedPort, portBox } from './port-boxes.ts';
import type { WiredCard, WiredLayout } from './wired-layout.ts';

export function ClientLines({ layout }: { layout: WiredLayout }): JSX.Element {
  const routesTo = (isReachable: boolean) =>
    [...layout.cards.values()].flatMap(({ node, ports }) =>
      ports.flatMap((port) =>
        port.mode !== 'unpublished' && node.isReachable === isReachable ? [[...clientRoute(layout, port), port]] : [],
      ),
    );
  const [open, closed] = [routesTo(true), routesTo(false)];
  return (
    <g data-layer="network" data-client-lines strokeWidth={1.25}>
      <path
        {...hintAttributes(t`The clients' way to the published ports of the nodes`, open.length + closed.length > 0)}
        d={[...open, ...closed.map((line) => line.slice(0, -1))].map((line) => roundedPathOf(line)).join('')}
        stroke="var(--line2)"
      />
      <path d={closed.map((line) => pathOf(line.slice(-2))).join('')} stroke="var(--danger)" strokeDasharray="3 3" />
    </g>
  );
}

function portHint({ node: { name } }: WiredCard, { mode, numbers }: PlacedPort): string {
  const ports = numbers.join(', ');
  if (mode === 'unpublished') return t`Not published on ${name}: ${ports}`;
  return mode === 'host'
    ? t`Published in host mode on ${name}: ${ports}. Requests go straight to the container on this node, without the routing mesh.`
    : t`Published on ${name}: ${ports}`;
}

interface Props {
  card: WiredCard;
  port: PlacedPort;
  /** Makes it a button. `hint` says what a click does. */
  action?: (ComponentProps<'button'> & { hint: string }) | undefined;
  /** Highlights the port for a request that is drawn but not being stepped through. */
  isPassed?: boolean;
}

export function PortLabel({ card, port, action, isPassed }: Props): JSX.Element {
  const { name, isReachable, blockedPorts } = card.node;
  const { mode, numbers, label } = port;
  const { hint, 'aria-label': actionName = '', ...button } = action ?? {};
  const shared = {
    className: 'wired-port',
    style: boxStyle(portBox(port)),
    'data-layer': 'network',
    'data-ports': name,
    'data-shows': `port:${name}/${numbers[0]}/tcp`,
    'data-mode': mode,
    'data-closed':
      !isReachable || mode === 'unpublished' || numbers.every((one) => blockedPorts.includes(one)) || undefined,
    'data-involved': useIsPortInStep(name, numbers) || isPassed || undefined,
    children: <span>{label}</span>,
  };
  return (
    <Tooltip content={action ? `${portHint(card, port)} · ${hint}` : portHint(card, port)}>
      {action ? (
        <button type="button" data-action aria-label={withShownWords(actionName, label)} {...button} {...shared} />
      ) : (
        <span {...shared} />
      )}
    </Tooltip>
  );
}
