import { expect, test } from 'vitest';
import { draftsReadBy } from './bypassed-drafts.ts';

const drafts = ['a.yml', 'compose.yaml', 'Dockerfile'].map((name) => ({
  host: 'node1',
  path: `/app/${name}`,
  text: '',
}));

test.each([
  ['node1', 'docker stack deploy -c a.yml app', ['/app/a.yml']],
  ['node1', 'cd / && docker stack deploy --compose-file="app/a.yml" app', ['/app/a.yml']],
  ['node1', 'docker compose up -d', ['/app/compose.yaml']],
  ['node1', 'docker build -t shop .', ['/app/Dockerfile']],
  ['node1', 'docker stack deploy -c data.yml app', []],
  ['node1', 'nano a.yml', []],
  ['node2', 'docker stack deploy -c a.yml app', []],
])('on %s, `%s` passes over the edits to %j', (host, line, paths) => {
  expect(draftsReadBy(host, line, drafts).map(({ path }) => path)).toEqual(paths);
});
