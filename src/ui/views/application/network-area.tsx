/** A network as an area around its members, and its name in that area or in a legend. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { networkColour } from '../../look/network-colour.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { boxStyle, type Measure } from '../shared/geometry.ts';
import { objectProps, useEmphasis } from '../shared/objects/object-props.ts';
import { withoutStack } from '../shared/short-names.ts';
import { monoWidth } from './box-sizes.ts';
import { LABEL_HEIGHT } from './layout/metrics.ts';
import type { PlacedNetwork } from './layout/types.ts';
import { NetworkMark } from './network-marks.tsx';
import type { Prominence } from './prominence.ts';
import type { NetworkInfo } from './workloads.ts';

/** The opacity of an area's fill, in percent. */
const TINT: Record<Prominence, number> = { active: 14, plain: 6, receded: 0 };

interface Props {
  network: NetworkInfo;
  stack: string | null;
  placed: PlacedNetwork;
  measure: Measure;
  prominence: Prominence;
}

export function NetworkArea({ network, stack, placed: { area, label }, measure, prominence }: Props): JSX.Element {
  const { id, name, subnet, position } = network;
  const colour = useCluster(({ theme }) => (prominence === 'receded' ? 'var(--t3)' : networkColour(position, theme)));
  const emphasis = useEmphasis(`network:${id}`);
  const title = t`Network ${name}`;
  const description = `${title} ${subnet}`.trim();
  const shortName = withoutStack({ name, stack });
  const hasSubnet = area && measure(shortName, SMALL_FONT_SIZE, 700) + monoWidth(` ${subnet}`) <= label.w;
  return (
    <>
      {area && (
        <div
          data-network={name}
          data-prominence={prominence}
          data-hint={title}
          className="absolute rounded-card border-[1.5px]"
          style={{
            ...boxStyle(area),
            borderColor: prominence === 'receded' ? 'var(--line)' : colour,
            background: `color-mix(in srgb, ${colour} ${TINT[emphasis ? 'active' : prominence]}%, transparent)`,
          }}
        />
      )}
      <button
        type="button"
        {...objectProps(`network:${id}`)}
        aria-label={description}
        aria-current={emphasis === 'selected' || undefined}
        data-hint={description}
        data-prominence={prominence}
        className="absolute z-1 flex items-center gap-0.5 leading-none whitespace-nowrap underline-offset-4 hover:underline aria-[current]:underline data-[prominence=active]:underline"
        style={{ left: label.x, top: label.y, height: label.h, minWidth: LABEL_HEIGHT, color: colour }}
      >
        {!area && <NetworkMark network={network} />}
        <b>{shortName}</b>
        {hasSubnet && <span className="ml-1.5 font-mono text-t2">{subnet}</span>}
      </button>
    </>
  );
}
