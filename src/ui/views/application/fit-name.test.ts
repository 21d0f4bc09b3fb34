import { expect, test } from 'vitest';
import { fitName } from './fit-name.ts';

const room = { besideCount: 52, alone: 82 };

test.each([
  ['viz', { lines: ['viz'], isAlone: false }],
  ['customers', { lines: ['customers'], isAlone: true }],
  ['customers_db', { lines: ['customers_', 'db'], isAlone: true }],
])('%s is shown whole in a narrow box', (name, fitted) => {
  expect(fitName(name, 14, room)).toMatchObject(fitted);
});

test('a name is shortened only as a last resort', () => {
  expect(fitName('internationalization', 14, room).lines).toEqual([expect.stringContaining('…')]);
});

test('the count stays beside the name if it has no other place', () => {
  expect(fitName('customers', 14, { besideCount: 52, alone: null }).isAlone).toBe(false);
});
