import { expect, it, onTestFinished } from 'vitest';
import { palettes } from '../../../look/palette.ts';
import { TASK_LOOKS } from '../../parts/task-looks.ts';
import { tileStyle } from './draw-tile.ts';
import type { PaintContext } from './paint-context.ts';
import type { MapTile } from './steady-tile.ts';

it('takes the colour of its smallest tiles from the table of looks', () => {
  const { running } = TASK_LOOKS;
  onTestFinished(() => void Object.assign(TASK_LOOKS, { running }));
  TASK_LOOKS.running = { ...running, surface: 'accent' };
  const tile = { look: 'running', hueIndex: 0, outdated: false } as MapTile;
  const frame = { theme: 'light', palette: palettes.light } as PaintContext;
  expect(tileStyle(tile, frame, 'square').speck).toBe(palettes.light.accent);
});
