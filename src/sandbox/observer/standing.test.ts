// @module-tag slow
import { expect, test } from 'vitest';
import { standingsOf } from './standing.ts';

const finished = { id: 't', serviceId: 'a', state: 'complete', successor: null };
const wantedOf = (service) =>
  standingsOf({ services: [{ id: 'a', left: 1, ...service }], tasks: [finished], machines: [], nodes: [] }).get('a')
    .wanted;

test('a finished task is subtracted once', () => {
  expect(wantedOf({ mode: 'replicated', desired: 3 })).toBe(2);
  expect(wantedOf({ mode: 'global', desired: 2 })).toBe(2);
});
