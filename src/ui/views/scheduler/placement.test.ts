import { describe, expect, it } from 'vitest';
import { testEvent } from '../../../testing/fixtures/protocol/test-event.ts';
import { filterText, hasDetails, placementOf, rankText } from './placement.ts';

const place = (ranking, rest = {}) =>
  placementOf(
    testEvent('scheduler.decision', { node: 'a', candidates: ranking.length, ranking, ...rest }),
    null,
    'web',
  );

describe('a scheduling decision', () => {
  it.each([
    ['The node with the fewest web tasks wins', ['b', 0, 2, 2]],
    ['Among those nodes, fewest in total wins', ['b', 0, 1, 4]],
    ['5 or more recent failures of web', ['b', 5, 0, 0]],
    // Fewer than five failures do not count.
    ['Chance breaks the tie', ['b', 4, 1, 3]],
  ])('names what decided: %s', (text, second) => {
    expect(rankText(place([['a', 0, 1, 3], second]))).toContain(text);
  });

  it('names the failures of an empty node that is ranked behind a tie', () => {
    const ranking = [
      ['a', 0, 1, 1],
      ['b', 0, 1, 1],
      ['c', 5, 0, 0],
    ];
    expect(rankText(place(ranking))).toContain('5 or more recent failures of web');
  });

  it('names the preference that leaves one of several nodes', () => {
    const requirements = [{ code: 'spread', descriptor: 'node.labels.dc' }];
    expect(rankText(place([['a', 0, 1, 1]], { candidates: 5, requirements }))).toContain(
      'spreads the tasks over node.labels.dc',
    );
  });

  it('counts the rejected nodes that are not listed', () => {
    expect(filterText(place([['a', 0, 0, 0]], { filters: { constraints: 2, ready: 1 } }))).toBe(
      'Eligible nodes: 1 of 4',
    );
  });

  it('has nothing to show without a ranking', () => {
    expect(hasDetails(testEvent('scheduler.decision', { node: 'a', candidates: 2 }))).toBe(false);
  });

  it('counts the rejected nodes and says why', () => {
    const refused = [['b', 'ready', '', [], [{ code: 'availability', availability: 'drain' }]]];
    const placement = place([['a', 0, 0, 0]], { refused });
    expect(filterText(placement)).toBe('Eligible nodes: 1 of 2');
    expect(placement.rejected).toMatchObject([{ node: 'b', reason: 'Its availability is Drain.' }]);
  });
});
