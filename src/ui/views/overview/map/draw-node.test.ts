import { expect, it } from 'vitest';
import { palettes } from '../../../look/palette.ts';
import { drawNode } from './draw-node.ts';

it('dims the tasks of other services, even if they have the colour of the selected one', () => {
  const alphas = [];
  const ignore = () => {};
  const ctx = {
    beginPath: ignore,
    roundRect: ignore,
    fill: ignore,
    stroke: ignore,
    setLineDash: ignore,
    globalAlpha: 1,
    fillRect: () => alphas.push(ctx.globalAlpha),
  };
  const tiles = ['web', 'api'].map((serviceId) => ({ serviceId, look: 'running', hueIndex: 0, outdated: false }));
  const box = { x: 0, y: 0, w: 40, h: 40 };
  drawNode(
    { ctx, service: 'api', scene: { shown: {} }, theme: 'light', palette: palettes.light },
    { tiles, meters: [], tone: 'plain', line: {} },
    { box, body: box, first: { ...box, w: 4, h: 4 }, size: 'square', gap: 1, columns: 4, foot: [] },
  );
  expect(alphas).toEqual([0.3, 1]);
});
