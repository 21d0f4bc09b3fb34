/** The published ports on the nodes' far edges, and the clients' line to them. */
import { t } from '@lingui/core/macro';
import { type JSX, useContext } from 'react';
import { Tooltip } from '../../../components/tooltip.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { boxStyle, pathOf, roundedPathOf } from '../../canvas/geometry.ts';
import { useIsDialled } from '../../parts/highlight.ts';
import { namedMark } from '../../parts/named-mark.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { type PlacedPort, portBox } from '../layout/ports.ts';
import { clientRoute } from '../layout/routes.ts';
import { ShownList, togglePort, useListPort } from './open-backends.ts';

export function ClientLines({ layout }: { layout: Layout }): JSX.Element {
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
        {...namedMark(t`The clients' way to the published ports of the nodes`, open.length + closed.length > 0)}
        d={[...open, ...closed.map((line) => line.slice(0, -1))].map((line) => roundedPathOf(line)).join('')}
        stroke="var(--line2)"
      />
      <path d={closed.map((line) => pathOf(line.slice(-2))).join('')} stroke="var(--danger)" strokeDasharray="3 3" />
    </g>
  );
}

function portHint({ node: { name } }: Card, { mode, numbers }: PlacedPort): string {
  const ports = numbers.join(', ');
  if (mode === 'unpublished') return t`Not published on ${name}: ${ports}`;
  return mode === 'host'
    ? t`Published in host mode on ${name}: ${ports}. Requests go straight to the container on this node, without the routing mesh.`
    : t`Published on ${name}: ${ports}`;
}

/** A port of the routing mesh opens into its backends. */
export function PortLabel({ card, port }: { card: Card; port: PlacedPort }): JSX.Element {
  const { name, power, isReachable, hostPorts } = card.node;
  const { mode, numbers, label } = port;
  const ports = numbers.join(', ');
  const list = useContext(ShownList);
  const isOpen = useListPort(list, card) === port;
  const hasIngress = useCluster(({ snapshot }) => snapshot?.network?.overlays.some((one) => one.ingress));
  const shared = {
    className: 'overview-port',
    style: boxStyle(portBox(port)),
    'data-layer': 'network',
    'data-ports': name,
    'data-mode': mode,
    'data-closed': !isReachable || mode === 'unpublished' || undefined,
    'data-involved': useIsDialled(name, numbers) || undefined,
    children: <span>{label}</span>,
  };
  const opens = mode === 'ingress' && hasIngress && power;
  return (
    <Tooltip content={opens ? `${portHint(card, port)} · ${t`Show the backends`}` : portHint(card, port)}>
      {opens ? (
        <button
          type="button"
          data-action
          aria-label={t`Backends of port ${ports} on ${name}`}
          aria-expanded={isOpen}
          onClick={() => togglePort(name, numbers.find((number) => !hostPorts.includes(number))!, list)}
          {...shared}
        />
      ) : (
        <span {...shared} />
      )}
    </Tooltip>
  );
}
