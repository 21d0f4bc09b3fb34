/** The area of a network, with its name and, if there is room, its subnet. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { networkColour } from '../../look/network-colour.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { objectProps } from '../canvas/objects/object-props.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { fitText, textWidth } from './fit-text.ts';
import { DETAIL_FONT, NAME_FONT } from './graph.ts';
import { LABEL_HEIGHT } from './layout/metrics.ts';
import type { Density, PlacedArea } from './layout/types.ts';
import type { Prominence } from './prominence.ts';
import { rectStyle } from './rect-style.ts';
import type { NetworkInfo } from './workloads.ts';

/** In percent. */
const TINT: Record<Prominence, number> = { active: 14, plain: 7, receded: 0 };

interface Props {
  area: PlacedArea;
  network: NetworkInfo;
  stack: string | null;
  density: Density;
  prominence: Prominence;
}

export function NetworkArea({ area: { rect, label }, network, stack, density, prominence }: Props): JSX.Element {
  const { id, name, subnet, position } = network;
  const colour = useCluster(({ theme }) => (prominence === 'receded' ? 'var(--t3)' : networkColour(position, theme)));
  const isMarked = useCluster(({ selection, hover }) => [selection, hover].includes(`network:${id}`));
  const shown = fitText(withoutStack({ name, stack }), label.width, NAME_FONT);
  const hasSubnet = textWidth(shown, NAME_FONT) + textWidth(subnet, DETAIL_FONT) + 8 <= label.width;
  const isSmall = density === 'tiny' || density === 'compact';
  return (
    <>
      <div
        data-network={name}
        data-prominence={prominence}
        data-hint={t`Network ${name}`}
        className={`absolute ${isSmall ? 'rounded-card border' : 'rounded-area border-2'}`}
        style={{
          ...rectStyle(rect),
          borderColor: prominence === 'receded' ? 'var(--line)' : colour,
          background: `color-mix(in srgb, ${colour} ${TINT[isMarked ? 'active' : prominence]}%, transparent)`,
        }}
      />
      <button
        type="button"
        {...objectProps(`network:${id}`)}
        aria-label={t`Network ${name}`}
        data-hint={t`Network ${name}`}
        className="absolute z-1 flex items-center gap-2 whitespace-nowrap"
        style={{
          left: label.x,
          top: label.y + label.height - LABEL_HEIGHT,
          height: LABEL_HEIGHT,
          minWidth: LABEL_HEIGHT,
          paddingTop: LABEL_HEIGHT - label.height,
        }}
      >
        <b className="text-body leading-none" style={{ color: colour }}>
          {shown}
        </b>
        {hasSubnet && <span className="font-mono text-caption leading-none text-t2">{subnet}</span>}
      </button>
    </>
  );
}
