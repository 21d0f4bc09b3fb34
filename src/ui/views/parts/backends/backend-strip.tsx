/** Shows one node's load balancer as a strip under the nodes: its backends in a frame, other tasks beside it. */

import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useMemo } from 'react';
import { keep } from '../../../../lib/keep-rows.ts';
import type { BalancerView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useThrottled } from '../../../state/hooks.ts';
import { serviceWithId } from '../../../state/rows.ts';
import { type Backend, backendsOf, balancerOf, isListed } from '../../shared/backends/backends.ts';
import { isNarrowStrip, stripHeight } from '../../shared/backends/strip-size.ts';
import type { BalancerId } from '../../shared/backends/subject.ts';
import { useElementSize } from '../../shared/element-size.ts';
import { fitOrTruncate } from '../../shared/fit-text.ts';
import { useShortNames } from '../../shared/task-names.ts';
import { BackendList, requestBadgesWidth, rowsThatFit } from './backend-list.tsx';

const REFRESH_MS = 150;
/** The pixels taken by the frame's border and padding, and by the counts of the rows that do not fit. */
const FRAME_WIDTH = 64;

export const addressText = ({ ports, virtualIp }: BalancerView): string => {
  const [first, second] = ports;
  if (!first) return `VIP ${virtualIp}`;
  if (ports.length > 2) return `:${first.published} +${ports.length - 1}`;
  return second ? `:${first.published} :${second.published}` : `:${first.published}`;
};

interface Props {
  id: BalancerId;
  width: number;
  /** The x at which the line from the node arrives. */
  connectorX: number;
  /** Buttons beside the title. */
  children?: ReactNode;
}

export function BackendStrip({ id, width, connectorX, children }: Props): JSX.Element {
  const { rows, address } = useBackends(id);
  const shorten = useShortNames();
  const [title, titleSize] = useElementSize<HTMLDivElement>();
  const { name: service, machine: node } = id;
  const isNarrow = isNarrowStrip(width);
  // The title stays under its node, and the list grows towards the side that has room.
  const growsLeft = !isNarrow && connectorX > width * 0.55;
  const indent = isNarrow ? 0 : Math.max(0, (growsLeft ? width - connectorX : connectorX) - titleSize.width * 0.7);
  const space = width - FRAME_WIDTH - (isNarrow ? 0 : titleSize.width);
  const labelOf = ({ name }: Backend): string =>
    fitOrTruncate([shorten(name)], isNarrow ? 12 : 26, ({ length }) => length, 'end');
  const shown = rowsThatFit(rows, space, (row) => widthOf(labelOf(row), row));
  const listProps = { service: id.service, form: 'strip', labelOf } as const;
  const total = rows.filter(isListed).length;
  return (
    <section
      data-drawing="backends"
      data-of={node}
      aria-label={t`Load balancer for ${service} on ${node}`}
      data-grows-left={growsLeft || undefined}
      data-narrow={isNarrow || undefined}
      className="backend-strip"
      style={{ width, height: stripHeight(width) }}
    >
      <div style={{ flex: `0 1 ${indent}px` }} />
      <div className="backend-frame">
        <div ref={title} className="backend-title">
          <p>
            <b>{t`Load balancer on ${node}`}</b>{' '}
            <span>
              <code>{address}</code>{' '}
              <span aria-hidden="true" className="backend-legend">
                {t({ message: 'next', context: 'backend in a round robin' })}
                <i className="backend-dots mr-0.5 ml-1.5 inline-block w-[9px] align-text-bottom" />
                {t`requests`}
              </span>
            </span>
          </p>
          {children}
        </div>
        {total > 0 ? (
          <BackendList {...listProps} rows={shown.filter(isListed)} total={total} />
        ) : (
          <p className="px-3 font-bold text-danger">{t`Knows no ready task`}</p>
        )}
      </div>
      {rows.length > total && (
        <BackendList {...listProps} rows={shown.filter((row) => !isListed(row))} total={rows.length - total} />
      )}
    </section>
  );
}

/**
 * Estimates a row's width in pixels, a little too generously. It has two lines: the name (7.4 per character) with its
 * badges, and the counts (38 each) with a note (6 per character).
 */
function widthOf(label: string, { calls = [], gossip, note, sent = 0, failed }: Backend): number {
  const text = gossip?.text ?? note;
  const second = (sent > 0 ? 38 : 10) + (failed ? 38 : 0) + (text ? text.length * 6 + 20 : 0);
  return 24 + Math.max(38, label.length * 7.4 + requestBadgesWidth(calls), second);
}

/** Formats a service's first two published ports, for when it has no backends and so no load balancer. */
const portsOf = (snapshot: Snapshot, id: string): string =>
  (serviceWithId(snapshot, id)?.ports ?? [])
    .slice(0, 2)
    .map(({ published }) => `:${published}`)
    .join(' ');

/** Returns a load balancer's rows and address, and renders again only when they have changed. */
export function useBackends({ name, service, machine, network }: BalancerId): { rows: Backend[]; address: string } {
  const read = useMemo(() => {
    const id = { name, service, machine, network };
    let previous = { rows: [] as Backend[], address: '' };
    return () => {
      const { snapshot, events } = useCluster.getState();
      if (!snapshot) return previous;
      const balancer = balancerOf(snapshot, id);
      previous = keep(previous, {
        rows: backendsOf(snapshot, events.list, id),
        address: balancer ? addressText(balancer) : portsOf(snapshot, service),
      });
      return previous;
    };
  }, [name, service, machine, network]);
  return useThrottled(useCluster.subscribe, read, REFRESH_MS);
}
