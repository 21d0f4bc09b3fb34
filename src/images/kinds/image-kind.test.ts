import { expect, test } from 'vitest';
import { MODELLED_IMAGES, SERVER_IMAGES } from '../catalogue/entries.ts';
import { imageKind } from './image-kind.ts';

test('every image of the catalogue has a kind, except the one whose tags are different programs', () => {
  const repositories = Object.keys({ ...MODELLED_IMAGES, ...SERVER_IMAGES });
  expect(repositories.filter((name) => imageKind(name) === 'other')).toEqual(['embair/swarm-demo']);
});

test.each([
  ['postgres:17-alpine', 'database'],
  ['traefik/whoami', 'web'],
  ['traefik:v3', 'proxy'],
  ['prom/node-exporter', 'monitor'],
  ['dockersamples/examplevotingapp_worker', 'worker'],
  ['embair/swarm-demo:api-gateway', 'proxy'],
  ['localhost:5000/redis@sha256:abc', 'queue'],
  ['student/thing:1-alpine', 'other'],
  ['', 'other'],
])('%s is of the kind %s', (image, kind) => expect(imageKind(image)).toBe(kind));
