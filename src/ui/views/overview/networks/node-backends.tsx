/** Renders a load balancer's list of backends at the diagram's lower edge, with a line (`stem`) to its port or VIP. */

import { t } from '@lingui/core/macro';
import { ChevronsUpDown, X } from 'lucide-react';
import type { JSX } from 'react';
import type { BalancerView } from '../../../../protocol/network-view.ts';
import { Button } from '../../../components/button.tsx';
import { Menu, type MenuSection } from '../../../components/menu.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { openDrawing } from '../../../state/drawings.ts';
import { addressText, BackendStrip } from '../../parts/backends/backend-strip.tsx';
import { pointOnPortEdge, projectOnto } from '../../parts/wiring/paths.ts';
import { stripHeight } from '../../shared/backends/strip-size.ts';
import { type BalancerId, subjectOf } from '../../shared/backends/subject.ts';
import type { Layout } from '../layout/layout.ts';
import { closeList, useListPort } from './open-backends.ts';

const MAX_MENU_NODES = 48;
/** The width of the "VIP" tag on a network's line, where the stem starts unless the network is ingress. */
const VIP_WIDTH = 32;
const SMALL_BUTTON = {
  variant: 'quiet',
  size: 'small',
  className: 'size-6! min-h-0! min-w-0!',
  'data-on-demand': true,
} as const;

interface Props {
  list: BalancerId;
  /** Null if the map is shown instead of columns. */
  layout: Layout | null;
  left: number;
  width: number;
  /** The height of the bars that stay in sight below it. */
  inset: number;
}

export default function NodeBackends({ list, layout, left, width, inset }: Props): JSX.Element {
  const card = layout?.cards.get(list.machine);
  const height = stripHeight(width) + 1;
  const isPort = layout?.model.networks.find(({ id }) => id === list.network)?.position === 'ingress';
  const port = useListPort(list, card);
  const lane = layout?.lanes.get(list.network);
  const { x, y } =
    port ??
    (layout && card && lane ? projectOnto(layout, pointOnPortEdge(layout, card, 0.82), lane) : { x: left, y: 0 });
  // In a sideways diagram, the stem runs down on the right of the other nodes' ports.
  const stem = layout?.isSideways ? Math.min(layout.clientLine, left + width - 4) : x;
  const close = (): void => {
    document
      .querySelector<HTMLElement>(isPort ? '[data-ports][aria-expanded="true"]' : '[data-vips]')
      ?.focus({ preventScroll: true });
    closeList();
  };
  return (
    <>
      {layout && card && (
        <svg
          aria-hidden="true"
          data-layer="network"
          width={layout.width}
          height={layout.height}
          className="wired-lines"
        >
          <path
            d={`M${x} ${y}H${stem}V${layout.height - height + 2}`}
            fill="none"
            stroke="var(--t1)"
            strokeWidth={3}
            strokeLinejoin="round"
          />
          {!isPort && (
            <g transform={`translate(${x} ${y})`}>
              <rect x={-VIP_WIDTH / 2} y={-8} width={VIP_WIDTH} height={17} rx={6} fill="var(--inverse)" />
              <text y={5} textAnchor="middle" className="fill-on-inverse text-small font-bold">
                VIP
              </text>
            </g>
          )}
        </svg>
      )}
      <div
        data-layer="network"
        className="sticky z-2 phone:bg-stage"
        style={{ bottom: inset, height, marginLeft: left, marginTop: layout ? -height : 0 }}
      >
        <BackendStrip id={list} width={width} connectorX={stem - left}>
          <Menu
            {...SMALL_BUTTON}
            icon={ChevronsUpDown}
            chevron={false}
            aria-label={t`Show another load balancer`}
            sections={() => otherLists(list)}
          />
          <Button {...SMALL_BUTTON} icon={X} aria-label={t`Close the list of backends`} onClick={close} />
        </BackendStrip>
      </div>
    </>
  );
}

/** Offers the node's other ports and VIPs, and the same one on other nodes. */
function otherLists(list: BalancerId): MenuSection[] {
  const balancers = useCluster.getState().snapshot?.network?.balancers ?? [];
  const section = (rows: BalancerView[], labelOf: (row: BalancerView) => string): MenuSection => ({
    selection: 'single',
    items: rows.map((row) => ({
      label: labelOf(row),
      checked: subjectOf(row) === subjectOf(list),
      onAction: () => openDrawing('backends', subjectOf(row)),
    })),
  });
  const elsewhere = balancers.filter(({ service, network }) => service === list.service && network === list.network);
  return [
    section(
      balancers.filter(({ machine }) => machine === list.machine),
      (row) => `${row.name} ${addressText(row)}`,
    ),
    section(elsewhere.slice(0, MAX_MENU_NODES), ({ machine }) => machine),
  ];
}
