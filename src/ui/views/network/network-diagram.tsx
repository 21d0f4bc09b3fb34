/** Draws the Network view's nodes with their tasks and load balancers, and the numbered path of one request. */

import type { JSX } from 'react';
import { useCanFault } from '../../actions/quick-actions.ts';
import type { Box } from '../../state/geometry.ts';
import { serviceWithId } from '../../state/rows.ts';
import { Walls } from '../parts/columns/islands.tsx';
import { Partition } from '../parts/columns/partition.tsx';
import { PendingTray } from '../parts/columns/pending-tray.tsx';
import { diagramHandlers } from '../parts/columns/pointer.ts';
import { placeTray } from '../parts/columns/tray.ts';
import { ZoneFrames } from '../parts/columns/zone-frames.tsx';
import { LINE_HEIGHT } from '../parts/sizes.ts';
import FollowedRequest from '../parts/wiring/followed-request.tsx';
import { NetworkLine, NetworkNames } from '../parts/wiring/networks.tsx';
import { hostsPassed } from '../parts/wiring/parties.ts';
import { portBox } from '../parts/wiring/port-boxes.ts';
import { ClientLines } from '../parts/wiring/ports.tsx';
import { translated } from '../shared/geometry.ts';
import { useMeasure } from '../shared/measure.ts';
import { Balancer } from './balancer.tsx';
import { callsTo } from './direct-calls.ts';
import type { Layout } from './layout.ts';
import { NetworkCard, NetworkPort } from './network-card.tsx';
import { useViewContext } from './view-context.ts';

/** The tray of pending tasks stands `above` pixels over the cards, unless the controls, up to `from`, are there. */
const TRAY = { above: 44, from: 30 } as const;

export function NetworkDiagram({ layout }: { layout: Layout }): JSX.Element {
  const { snapshot, subject, stage } = useViewContext();
  const measure = useMeasure();
  const canKill = useCanFault();
  const { drawn, followed, source, serviceId } = subject;
  const passed = hostsPassed(source === 'background' ? [] : (drawn?.story.steps ?? []));
  const { width, height, title, isSideways, model: scene } = layout;
  const cards = [...layout.cards.values()];
  const trayTop = isSideways ? title.y : (layout.boxes[0]?.y ?? 0) - TRAY.above;
  const tray = isSideways || trayTop >= TRAY.from ? placeTray(scene.pending, { ...title, y: trayTop }, measure) : null;
  const sides = isSideways ? layout : { ...layout, laneTop: Math.min(TRAY.from + 2, trayTop + LINE_HEIGHT) };
  const service = serviceWithId(snapshot, serviceId ?? null)?.name;
  // Hides the numbers of earlier requests while one is followed, because they would be taken for step numbers.
  const calls = followed ? [] : callsTo(snapshot, service, subject.route);
  return (
    <div
      data-sideways={isSideways || undefined}
      data-following={followed ? true : undefined}
      className="wired"
      style={{ width, height, zoom: stage.zoom }}
      {...diagramHandlers}
    >
      <Partition layout={sides} taken={tray ? [tray.box] : []} measure={measure} />
      <ZoneFrames layout={sides} measure={measure} canKill={canKill} />
      {cards.map((card) => (
        <NetworkCard key={card.node.name} {...{ card, layout, calls }} hasAddress={passed.has(card.node.name)} />
      ))}
      <svg role="presentation" width={width} height={height} fill="none" className="wired-lines">
        <ClientLines layout={layout} />
        {scene.networks.map((network) => (
          <NetworkLine key={network.id} layout={layout} network={network} />
        ))}
        <Walls layout={sides} />
      </svg>
      <NetworkNames layout={layout} />
      {cards.map(
        ({ node: { name, balancer }, balancer: place }) =>
          balancer && place && <Balancer key={name} balancer={balancer} {...place} />,
      )}
      {cards.flatMap((card) =>
        card.ports.map((port) => <NetworkPort key={`${card.node.name} ${port.numbers[0]}`} card={card} port={port} />),
      )}
      {tray && <PendingTray tray={tray} subject={[]} />}
      <FollowedRequest layout={layout} obstacles={textBoxes(layout)} atRest={drawn} />
    </div>
  );
}

/** Returns the boxes that hold text, which the request's numbers and label must not cover. */
function textBoxes({ cards, names }: Layout): Box[] {
  return [...cards.values()]
    .flatMap(({ box, head, tiles, ports, balancer }) => [
      ...[head.name, head.status, head.power].map((part) => translated(part, box)),
      ...tiles.map((placed) => placed.box),
      ...ports.map(portBox),
      ...(balancer ? [balancer.box] : []),
    ])
    .concat(names);
}
