/** An entry of a group's legend: the mark and the name of a network. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Tooltip } from '../../components/tooltip.tsx';
import { networkColour } from '../../look/network-colour.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { fitText } from './fit-text.ts';
import { NAME_FONT } from './graph.ts';
import { MARK_PITCH } from './layout/metrics.ts';
import type { Rect } from './layout/types.ts';
import { NetworkMark } from './network-marks.tsx';
import type { Prominence } from './prominence.ts';
import { rectStyle } from './rect-style.ts';
import type { NetworkInfo } from './workloads.ts';

export function LegendButton(props: {
  network: NetworkInfo;
  stack: string | null;
  rect: Rect;
  prominence: Prominence;
}): JSX.Element {
  const { network, stack, rect, prominence } = props;
  const { id, name, subnet, position } = network;
  const colour = useCluster(({ theme }) => (prominence === 'receded' ? 'var(--t3)' : networkColour(position, theme)));
  const isSelected = useCluster(({ selection }) => selection === `network:${id}`);
  const label = t`Network ${name}`;
  return (
    <Tooltip content={`${label} ${subnet}`}>
      <button
        type="button"
        {...objectProps(`network:${id}`)}
        aria-label={label}
        data-prominence={prominence}
        aria-current={isSelected || undefined}
        className="absolute flex items-center gap-0.5 text-small font-bold whitespace-nowrap underline-offset-4 hover:underline aria-[current]:underline data-[prominence=active]:rounded-control data-[prominence=active]:bg-current/10 data-[prominence=active]:ring-2"
        style={{ ...rectStyle(rect), color: colour }}
      >
        <NetworkMark network={network} />
        {fitText(withoutStack({ name, stack }), rect.width - MARK_PITCH, NAME_FONT)}
      </button>
    </Tooltip>
  );
}
