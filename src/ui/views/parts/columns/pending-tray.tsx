/** Renders the tray: the row of tiles above the node cards for tasks that have no node yet. */
import { plural } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { boxStyle } from '../../shared/geometry.ts';
import { CardTile } from './card-tile.tsx';
import type { Tray } from './tray.ts';

export function PendingTray({
  tray: { box, title, tiles },
  subject,
}: {
  tray: Tray;
  subject: readonly ObjectRef[];
}): JSX.Element {
  const count = tiles.reduce((sum, { counted }) => sum + (counted?.length ?? 1), 0);
  return (
    // biome-ignore lint/a11y/useSemanticElements: the tray is not a form, so it is no fieldset.
    <div
      role="group"
      aria-label={plural(count, { one: '# task without a node', other: '# tasks without a node' })}
      data-layer="tasks"
      className="pending-tray"
      style={boxStyle(box)}
    >
      <span>{title}</span>
      {tiles.map((placed) => (
        <CardTile key={placed.tile.ref} placed={placed} origin={box} canKill={false} subject={subject} />
      ))}
    </div>
  );
}
