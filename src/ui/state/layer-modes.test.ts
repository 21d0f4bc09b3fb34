import { expect, test } from 'vitest';
import { DEFAULT_MODES, focusWithin, parseLayerModes, shownLayers, urlWithLayers } from './layer-modes.ts';

const { page, projector } = DEFAULT_MODES;
const inputs = { topical: [], scripted: null, hidden: [], drawings: {}, isFollowing: false };

test.each([
  ['the ordinary page has all but gossip', { modes: page }, 'services managers networks clients volumes'],
  ['automatic layers follow the caption', { modes: projector, topical: ['volumes'] }, 'volumes'],
  [
    'a switch comes before the caption',
    { modes: { ...projector, volumes: 'off', gossip: 'on' }, topical: ['volumes'] },
    'gossip',
  ],
  ['a scene comes before the caption', { modes: projector, topical: ['volumes'], scripted: ['managers'] }, 'managers'],
  ["a lesson's word hides all that it includes", { modes: page, hidden: ['network', 'tasks'] }, 'managers'],
  ['a drawing brings its wires', { modes: projector, drawings: { leader: '' } }, 'managers'],
  ['a followed request has its networks', { modes: { ...projector, networks: 'off' }, isFollowing: true }, 'networks'],
])('%s', (_, situation, expected) => {
  expect(shownLayers({ ...inputs, ...situation }).join(' ')).toBe(expected);
});

test("only a layer that the caption alone has brought is narrowed to the caption's subject", () => {
  const topicalFocus = { networks: ['backend'], managers: 'raft' };
  const focusIn = (situation) => focusWithin({ ...inputs, modes: projector, topicalFocus, ...situation });
  expect(focusIn({})).toEqual(topicalFocus);
  expect(focusIn({ modes: { ...projector, networks: 'on' } })).toEqual({ managers: 'raft' });
  expect(focusIn({ drawings: { leader: '' } })).toEqual({ networks: ['backend'] });
  for (const other of [{ modes: page }, { scripted: [] }, { isFollowing: true }]) expect(focusIn(other)).toEqual({});
});

test('a link keeps the switches and its other parameters', () => {
  const choices = { networks: 'off', volumes: 'auto' };
  const address = urlWithLayers('https://example.org/?start=1+2&layers=on#s=abc', choices);
  expect(address).toBe('https://example.org/?start=1+2&layers=networks:off,volumes:auto#s=abc');
  expect(parseLayerModes(new URL(address).searchParams.get('layers'))).toEqual(choices);
  expect(urlWithLayers('https://example.org/#s=abc', {})).toBe('https://example.org/#s=abc');
});

test('a mode alone is for all layers, and what is unknown is left out', () => {
  expect(shownLayers({ ...inputs, modes: parseLayerModes('off, Volumes:on,wires:on,gossip:yes') })).toEqual([
    'volumes',
  ]);
});
