import { expect, test } from 'vitest';
import type { NodeModel } from '../model/model.ts';
import { trayDensity } from './density.ts';
import { placePorts } from './ports.ts';

test.each([
  [114, ':8080', '+2'],
  [200, ':8080', ':32768 +1'],
  [260, ':8080', ':32768 :32769'],
])('on a card of %d px, the boxes of mesh and host ports do not overlap', (width, portLabel, hostPortLabel) => {
  const node = { ports: [8080, 32768, 32769], hostPorts: [32768, 32769] } as NodeModel;
  expect(placePorts(node, { x: 0, y: 0 }, width, trayDensity, 0)).toMatchObject({ portLabel, hostPortLabel });
});
