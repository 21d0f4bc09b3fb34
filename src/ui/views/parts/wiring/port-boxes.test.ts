import { expect, test } from 'vitest';
import { placePorts, portBox } from './port-boxes.ts';

const node = { ports: [8080, 32768, 32769], hostPorts: [32768, 32769] };
const card = (w) => ({ x: 0, y: 0, w, h: 200 });

test.each([
  [114, [':8080 +2']],
  [220, [':8080', ':32768', ':32769']],
  [300, [':8080', 'host :32768', 'host :32769']],
])('on a card of %d px, the ports stand apart', (width, labels) => {
  const ports = placePorts(node, card(width), false);
  expect(ports.map(({ label }) => label)).toEqual(labels);
  const edges = [0, ...ports.map(portBox).flatMap(({ x, w }) => [x, x + w]), width];
  for (const [index, edge] of edges.slice(1).entries()) expect(edge - edges[index]).toBeGreaterThanOrEqual(4);
});

test('the port of a followed request has a box, even if it is not published', () => {
  expect(placePorts({ ...node, dialledPorts: [9000] }, card(160), false)).toMatchObject([
    { label: ':9000', mode: 'unpublished' },
    { label: ':8080 +2', mode: 'ingress' },
  ]);
});
