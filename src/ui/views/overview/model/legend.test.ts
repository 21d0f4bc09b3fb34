import { expect, test } from 'vitest';
import { testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { legendEntries } from './legend.ts';

test.each([
  ['at rest', undefined, ['node-heartbeat']],
  ['after a node has joined', ['token', 'certificate', 'registers'], ['node-heartbeat']],
  ['after a service was scaled', ['stored', 'created', 'scheduled'], []],
])('names the new marks, or not, %s', (_, steps, marks) => {
  const cluster = testCluster(1, 2, web(3));
  const snapshot = { ...cluster, story: steps && { steps, phase: { is: 'recap' } } };
  const legend = legendEntries(snapshot, [{ kind: 'node.joined', at: cluster.now }], {});
  expect(legend.map(({ mark }) => mark)).toEqual(marks);
});
