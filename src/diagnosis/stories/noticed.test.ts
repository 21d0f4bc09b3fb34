import { expect, test } from 'vitest';
import { visitorImpactOf } from './noticed.ts';
import { visitorImpactText } from './noticed-words.ts';

const trouble = (kind, from, to, count = 1) => ({
  ...{ application: 'a', subject: 'web', kind, count },
  ...{ from: from * 1e6, worsenedAt: to * 1e6, endedAt: (to + 5) * 1e6 },
});

test.each([
  ['Visitors saw no errors.', trouble('failed', 1, 2)],
  ['Visiting web failed briefly.', trouble('failed', 9.99, 9.99)],
  ['Visiting web had failures for 8\u00a0s.', trouble('failed', 11, 19, 6)],
  ['Visiting web had failures for 5\u00a0s.', trouble('failed', 11, 14, 6), trouble('failed', 30, 32, 4)],
  ['Visiting web had failures for 8\u00a0s.', trouble('failed', 11, 17, 6), trouble('failed', 12, 19, 4)],
  ['Visits work again.', trouble('failed', 1, 19, 30)],
  ['The visitors’ missing data is back.', trouble('lost', 1, 9)],
])('a story from 10 s to 20 s ends with “%s”', (text, ...troubles) => {
  const applications = [{ id: 'a', isPlain: true, visits: [{ name: 'web', state: 'works' }], tallies: [] }];
  expect(visitorImpactText(visitorImpactOf({ since: 0, applications, troubles }, 10e6, 20e6, 40e6))).toBe(text);
});
