/** The data plane: each overlay network as a named line with a wire to each member, the published ports, and the clients' line. */

import { t } from '@lingui/core/macro';
import { Lock } from 'lucide-react';
import { type JSX, useContext } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { Tooltip } from '../../../components/tooltip.tsx';
import { networkColour } from '../../../look/network-colour.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { type Polyline, pathOf } from '../../canvas/geometry.ts';
import { labelsOf, type StandingLabels } from '../labels/label.ts';
import type { Card, Layout } from '../layout/layout.ts';
import type { PlacedPort } from '../layout/ports.ts';
import { clientRoute, trunkOf, wireOf } from '../layout/routes.ts';
import type { NetworkModel } from '../model/model.ts';
import { useFollowedNetworks, useHighlight, useIsDialled } from '../parts/highlight.ts';
import { namedMark } from '../parts/named-mark.ts';
import { Term } from '../parts/term.tsx';
import { ShownList, togglePort, useListPort } from './open-backends.ts';
import { wireSubject } from './wire-subject.ts';
import './ports.css';

interface NetworkProps {
  layout: Layout;
  network: NetworkModel;
}

function networkHint({ name, position }: NetworkModel): string {
  return position === 'ingress'
    ? t`The routing mesh: every node accepts a published port, and forwards each request over this network to one of the service's tasks.`
    : t`Overlay network ${name}. The containers on this line can reach each other by name, as long as their nodes can reach each other.`;
}

export function NetworkLine({ layout, network }: NetworkProps): JSX.Element {
  const { id, name, position } = network;
  const colour = networkColour(
    position,
    useCluster((state) => state.theme),
  );
  const highlight = useHighlight(`network:${id}`);
  const followed = useFollowedNetworks();
  const subject = useCluster(
    useShallow(({ snapshot, selection }) =>
      snapshot && !highlight ? wireSubject(layout.model, snapshot, selection) : null,
    ),
  );
  const cards = [...layout.cards.values()];
  const { rows } = layout;
  const start = rows.length > 1 ? trunkOf(layout, id) : layout.left - 6;
  // A host that is in no swarm has no overlay network, so the line passes behind it. It ends at an island's shore.
  const lines = cards
    .map(({ node, box, row }, index) => {
      const isJoined = cards[index - 1]?.node.island === node.island;
      const from = box.x === layout.left ? start : box.x - (isJoined ? layout.density.gap : 3);
      return node.isInSwarm ? `M${from} ${row.lines.get(id)}H${box.x + box.w + 3}` : '';
    })
    .join('');
  const trunk = rows
    .map((row, index) => {
      const next = rows[index + 1];
      return next && next.shores[0]!.island === row.shores[0]!.island
        ? `M${start} ${row.lines.get(id)}V${next.lines.get(id)}`
        : '';
    })
    .join('');
  const wiresOf = (card: Card, tiles = card.tiles) =>
    tiles.flatMap((placed) => [wireOf(layout, card, placed, id)].filter((wire) => wire !== null));
  const stubOf = ({ node, ports, row }: Card): string =>
    position === 'ingress' && node.hasMeshPort && node.power
      ? ports.map(({ x, y, mode }) => (mode === 'ingress' ? `M${x} ${y}V${row.lines.get(id)}` : '')).join('')
      : '';
  const connected = cards.filter(({ node }) => node.isConnected);
  const wiresThat = (recede: boolean): Polyline[] =>
    connected.flatMap((card) =>
      wiresOf(
        card,
        card.tiles.filter(({ tile }) => recede === (subject?.includes(tile.ref) === false)),
      ),
    );
  const wires = wiresThat(false);
  const broken = cards
    .filter(({ node }) => !node.isConnected)
    .map((card) => wiresOf(card).map(pathOf).join('') + stubOf(card))
    .join('');
  const joints = new Map(wires.map((wire) => [pathOf(wire.slice(-1)), wire.at(-1)!]));
  return (
    <g
      data-layer="network"
      stroke={colour}
      data-network-line={name}
      data-receded={followed?.includes(name) === false || undefined}
    >
      <path
        d={lines}
        strokeWidth={Math.min(layout.pitch, Math.max(layout.density.pitch, 15)) * 0.62}
        strokeLinecap="round"
        opacity={highlight ? 0.35 : 0.14}
      />
      <path data-hint={networkHint(network)} d={lines + trunk} strokeWidth={2} />
      {subject && <path data-wires="receded" d={wiresThat(true).map(pathOf).join('')} strokeWidth={1.5} />}
      <path
        data-wires
        data-hint={t`A connection to the network ${name}`}
        d={wires.map(pathOf).join('') + connected.map(stubOf).join('')}
        strokeWidth={highlight ? 2.5 : subject ? 2 : 1.5}
      />
      {broken && (
        <path
          data-hint={t`This node is cut off from the network ${name}.`}
          d={broken}
          strokeWidth={1.5}
          stroke="var(--danger)"
          strokeDasharray="3 3"
        />
      )}
      {[...joints].map(([key, { x, y }]) => (
        <circle
          key={key}
          data-wires
          cx={x}
          cy={y}
          r={Math.min(3.5, layout.pitch / 3)}
          strokeWidth={2}
          fill="var(--stage)"
        />
      ))}
    </g>
  );
}

export function NetworkNames({ layout, labels }: { layout: Layout; labels: StandingLabels }): JSX.Element {
  const theme = useCluster((state) => state.theme);
  const followed = useFollowedNetworks();
  const { hasNameColumn, model } = layout;
  return (
    <>
      {labelsOf(labels, 'network')
        .sort((a, b) => a.y - b.y)
        .map(({ of: id, x, y, h }) => {
          const network = model.networks.find((one) => one.id === id)!;
          const { label, position, isEncrypted } = network;
          const row = layout.rows.findLastIndex(({ top }) => top < y);
          const style = { left: Math.round(x), top: y + h / 2, color: networkColour(position, theme) };
          const isIngress = position === 'ingress';
          return (
            <Tooltip key={`${id} ${row}`} content={!isIngress && networkHint(network)}>
              <span
                data-layer="network"
                data-ref={`network:${id}`}
                data-involved={followed?.includes(network.name) || undefined}
                data-receded={followed?.includes(network.name) === false || undefined}
                tabIndex={isIngress ? undefined : 0}
                className="overview-network"
                style={style}
              >
                {isIngress ? <Term explanation={networkHint(network)}>{label}</Term> : label}
                {isEncrypted && (
                  <span
                    className={!hasNameColumn ? undefined : 'absolute left-full ml-5 rounded-control bg-stage pr-1'}
                  >
                    <Lock
                      aria-hidden="true"
                      className="mx-[0.25em] inline size-[1em] align-[-0.12em]"
                      strokeWidth={2.5}
                    />
                    {t`encrypted`}
                  </span>
                )}
                {isIngress && hasNameColumn && !followed && (
                  <span className="absolute top-full right-1 text-caption font-normal">
                    {t({ message: 'network', context: 'under the name ingress' })}
                  </span>
                )}
              </span>
            </Tooltip>
          );
        })}
    </>
  );
}

export function ClientLines({ layout }: { layout: Layout }): JSX.Element {
  const cards = [...layout.cards.values()].flatMap((card) =>
    card.ports.flatMap((port) => (port.mode === 'unpublished' ? [] : { ...card, port })),
  );
  const stubs = (isReachable: boolean): string =>
    cards
      .filter(({ node }) => node.isReachable === isReachable)
      .map(({ port, row }) => `M${port.x} ${port.y}V${row.clientLine}`)
      .join('');
  return (
    <g data-layer="network" data-client-lines strokeWidth={1.25}>
      <path
        {...namedMark(t`The clients' way to the published ports of the nodes`, cards.length > 0)}
        d={cards.map((card) => pathOf(clientRoute(layout, card, card.port))).join('') + stubs(true)}
        stroke="var(--line2)"
      />
      <path d={stubs(false)} stroke="var(--danger)" strokeDasharray="3 3" />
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

export function PortLabel({ card, port }: { card: Card; port: PlacedPort }): JSX.Element {
  const { name, power, isReachable, hostPorts } = card.node;
  const { x, y, mode, numbers, label } = port;
  const ports = numbers.join(', ');
  const list = useContext(ShownList);
  const isOpen = useListPort(list, card) === port;
  const hasIngress = useCluster(({ snapshot }) => snapshot?.network?.overlays.some((one) => one.ingress));
  const look = {
    className: 'overview-port',
    'data-mode': mode,
    'data-closed': !isReachable || mode === 'unpublished' || undefined,
    'data-involved': useIsDialled(name, numbers) || undefined,
  };
  if (mode === 'ingress' && hasIngress && power)
    return (
      <Tooltip content={`${portHint(card, port)} · ${t`Show the backends`}`}>
        <button
          type="button"
          data-action
          data-layer="network"
          data-ports={name}
          aria-label={t`Backends of port ${ports} on ${name}`}
          aria-expanded={isOpen}
          className="overview-port-button"
          style={{ left: x, top: y }}
          onClick={() => togglePort(name, numbers.find((number) => !hostPorts.includes(number))!, list)}
        >
          <span {...look}>{label}</span>
        </button>
      </Tooltip>
    );
  return (
    <Tooltip content={portHint(card, port)}>
      <span data-layer="network" data-ports={name} {...look} style={{ left: x, top: y }}>
        {label}
      </span>
    </Tooltip>
  );
}
