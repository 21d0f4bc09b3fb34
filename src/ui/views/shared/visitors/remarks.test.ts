import { expect, it } from 'vitest';
import { applicationToShow, briefRemarkOn, remarksOn } from './remarks.ts';

const voting = (state, shortfalls = {}, more = {}) => ({
  id: 'voting',
  isPlain: false,
  visits: [{ name: 'Voting', state }],
  tallies: [{ items: 'votes', uncounted: 0, missing: 0, lost: 0, ...shortfalls }],
  ...more,
});

it.each([
  ['unknown', {}, ['No answer yet']],
  ['works', {}, ['Voting works']],
  ['works', { uncounted: 23 }, ['23 votes are not yet counted', 'Voting works']],
  ['works', { lost: 1 }, ['1 vote was lost', 'Voting works']],
  ['slow', { missing: 41 }, ['41 votes are missing', 'Voting is slow']],
  ['fails', { lost: 41, uncounted: 1 }, ['Voting fails', '1 vote is not yet counted', '41 votes were lost']],
])('says the worst first: %s, %o', (state, shortfalls, texts) => {
  expect(remarksOn(voting(state, shortfalls)).map(({ text }) => text)).toEqual(texts);
});

it('does not call a service slow if none of its tasks runs', () => {
  const application = voting('slow', {}, { visits: [{ name: 'Voting', service: 'vote', state: 'slow' }] });
  expect(remarksOn(application, { stopped: ['vote'] })[0].text).toBe('Voting hangs');
  expect(remarksOn(application, { stopped: ['db'] })[0].text).toBe('Voting is slow');
});

it('fits a loss and the recovery on one line, but puts a new failure first', () => {
  expect(briefRemarkOn(voting('works', { lost: 41 })).text).toBe('Works, 41 votes lost');
  expect(briefRemarkOn(voting('fails', { lost: 41 })).text).toBe('Voting fails');
});

const plain = (state) => voting(state, {}, { id: 'plain', isPlain: true });
const second = (state) => voting(state, {}, { id: 'second' });

it.each([
  ['a plain service that is alone', [plain('works')], undefined, 'plain'],
  ['the first again when all is well', [voting('works'), plain('works')], 'plain', 'voting'],
  ['a failure before an old loss', [voting('works', { lost: 3 }), plain('fails')], 'voting', 'plain'],
  ['an application before a plain service', [voting('unreliable'), plain('fails')], 'plain', 'voting'],
  ['the same one while both are in trouble', [voting('fails'), second('unreliable')], 'second', 'second'],
])('shows %s', (_, applications, shownId, id) => {
  expect(applicationToShow(applications, shownId).id).toBe(id);
});
