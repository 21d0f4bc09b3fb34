/** Passes a task tile's colours and sizes to `parts.css` as custom properties. */
import type { CSSProperties } from 'react';
import { huePattern } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { TILE_SIZES, type TileSize } from './sizes.ts';
import { taskPaint } from './task-looks.ts';

const cssVariableOf = (token: string): string =>
  `var(--${token.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)})`;

export function useTaskStyle(task: Parameters<typeof taskPaint>[0], size: TileSize): CSSProperties {
  const theme = useCluster((state) => state.theme);
  const paint = taskPaint(task, size === 'square', theme, cssVariableOf);
  const { radius, inset, icon, spacing } = TILE_SIZES[size];
  return {
    '--surface': paint.surface,
    '--outline': `${paint.width}px ${paint.isDashed ? 'dashed' : 'solid'} ${paint.edge}`,
    '--ink': paint.ink,
    '--state-ink': paint.stateInk,
    '--chip': paint.chip,
    '--chip-ink': paint.chipInk,
    '--stripe': paint.stripe,
    '--mark': huePattern(task.hueIndex),
    '--radius': `${radius}px`,
    '--inset': `${inset}px`,
    '--icon': `${icon}px`,
    '--spacing-of-icon': `${spacing}px`,
  } as CSSProperties;
}
