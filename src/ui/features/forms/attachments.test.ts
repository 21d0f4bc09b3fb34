import { expect, it } from 'vitest';
import { likelyOverlay } from './attachments.ts';

it('suggests the network of the newest service, whatever its colour', () => {
  const networks = ['front', 'back'].map((name) => ({ id: name, name, driver: 'overlay' }));
  const services = [
    { name: 'web', hueIndex: 5, networks: [{ id: 'front' }] },
    { name: 'db', hueIndex: 2, networks: [{ id: 'back' }] },
  ];
  expect(likelyOverlay({ networks, services })?.name).toBe('back');
});
