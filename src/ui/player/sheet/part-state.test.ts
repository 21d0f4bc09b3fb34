import { expect, test } from 'vitest';
import { type PartEvent, type PartResult, type PartState, partStatusOf, reducePart } from './part-state.ts';

const STARTED: PartEvent = { is: 'started', run: { is: 'running' } };
const ended = (end: Partial<PartResult> = {}): PartEvent => ({ is: 'ended', end: { failure: '', serial: 1, ...end } });
const after = (...events: PartEvent[]): PartState => events.reduce(reducePart, {});

test.each<[string, PartEvent[]]>([
  ['done', [ended()]],
  ['ran', [ended({ isUnsure: true })]],
  ['skipped', [{ is: 'skipped', end: { serial: 1 } }]],
  ['open', [ended({ failure: 'No.', next: 0 }), { is: 'remedied' }]],
  ['open', [ended(), STARTED]],
  ['open', [ended(), { is: 'corrected', keepsProgress: true }]],
])('a part is %s after %j', (status, events) => {
  expect(partStatusOf(after(STARTED, ...events).end)).toBe(status);
});

test('a correction of a later command does not forget that an earlier one was skipped or unsure', () => {
  const failed = ended({ failure: 'No.', next: 2, isSkipped: true, isUnsure: true });
  expect(after(failed, { is: 'corrected', keepsProgress: true }).end).toMatchObject({
    failure: '',
    next: 2,
    isSkipped: true,
    isUnsure: true,
  });
  expect(after(failed, { is: 'corrected', keepsProgress: false })).toEqual({});
});

test('a run that the user has stopped says how far it got, and asks nothing', () => {
  const asks: PartEvent = { is: 'ended', end: { failure: '', serial: 1, next: 1 }, question: { is: 'overwriting' } };
  expect(after(STARTED, asks).run).toEqual({ is: 'overwriting' });
  expect(after(STARTED, { is: 'abandoned' }, asks)).toEqual({ end: asks.end });
});

test('only the part that has deployed a service is changed by a later command for it', () => {
  const state = after(ended({ deployed: ['a', 'b'] }));
  expect(reducePart(state, { is: 'superseded', ids: ['a'] }).end?.deployed).toEqual(['b']);
  expect(reducePart(state, { is: 'superseded', ids: ['c'] })).toBe(state);
});
