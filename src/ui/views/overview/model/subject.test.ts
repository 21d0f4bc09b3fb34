import { expect, test } from 'vitest';
import { modelOf, testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { subjectOf } from './subject.ts';

const model = modelOf(testCluster(3, 2, web(5)));
const refOf = (name) => model.nodes.flatMap(({ tiles }) => tiles).find((tile) => tile.name === name).ref;

test('the halo goes to the tasks that the headline names, or else to its nodes', () => {
  expect(subjectOf(model, ['web.2', 'runs', 'on', 'node2'])).toEqual([refOf('web.2')]);
  expect(subjectOf(model, ['node3', 'and', 'node4', 'are', 'off'])).toEqual(['machine:node3', 'machine:node4']);
});

test('a service, or nearly everything, gets none', () => {
  expect(subjectOf(model, ['web', 'was', 'scaled'])).toEqual([]);
  expect(
    subjectOf(
      model,
      model.nodes.map(({ name }) => name),
    ),
  ).toEqual([]);
});

test('the first names of a long list get none', () => {
  expect(subjectOf(model, 'web.1 web.2 web.3 and 2 more have started'.split(' '))).toEqual([]);
  expect(subjectOf(model, 'node2 needs 1 more vote'.split(' '))).toEqual(['machine:node2']);
});

test('a stopped task gets none beside its running namesake, also when no manager can tell which is older', () => {
  const running = model.nodes.flatMap(({ tiles }) => tiles).find(({ name }) => name === 'web.2');
  const stopped = { ...running, ref: 'task:earlier', look: 'unconfirmed' };
  const [first, ...others] = model.nodes;
  const withBoth = { ...model, nodes: [{ ...first, tiles: [...first.tiles, stopped] }, ...others] };
  expect(subjectOf(withBoth, ['web.2', 'answered'])).toEqual([running.ref]);
});
