/** The registry under a row of cards, with an arrow for each node's latest push or pull. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { type Layout, REGISTRY, type Row } from '../layout/layout.ts';

export function RegistryBar({ layout, row }: { layout: Layout; row: Row }): JSX.Element {
  const { model, left, right, density } = layout;
  const cards = [...layout.cards.values()].filter((card) => card.row === row);
  const style = { left, top: row.end, width: right - left, fontSize: density.taskName };
  return (
    <div data-drawing="registry" className="absolute text-center" style={style}>
      <div className="flex items-center" style={{ gap: density.gap, height: REGISTRY.arrow }}>
        {cards.map(({ node, box }) => (
          <b key={node.name} className="truncate" style={{ width: box.w }}>
            {node.transfer}
          </b>
        ))}
      </div>
      <p className="truncate rounded-card bg-raise px-2 ring" style={{ lineHeight: `${REGISTRY.bar}px` }}>
        <b>{t`Registry`}:</b> {model.registry?.join(', ') || t`none of your builds`}
      </p>
    </div>
  );
}
