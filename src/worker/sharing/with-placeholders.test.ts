import { expect, test, vi } from 'vitest';
import { PRIVATE_PROJECT } from '../../testing/fixtures/private-project.ts';
import { openStack } from '../../testing/fixtures/tested-stack.ts';
import { decodeLink } from './decode-link.ts';

vi.setConfig({ testTimeout: 120_000 });

const nodes = { managers: 1, workers: 0 };
const share = { call: 'share', lens: 'cluster' } as const;

/** Also looks into the base64 of secrets and configs. */
const leaksIn = (json: string): string[] =>
  json.replace(/"Data":"(.*?)"/g, (_, data: string) => atob(data)).match(/.{0,30}(PRIVATE(?! KEY)|UNUSED).{0,20}/g) ??
  [];

test.each([true, false])('a shared stack has no private value, and runs (only used files: %s)', async (onlyUsed) => {
  const { swarm, port } = await openStack('', { files: PRIVATE_PROJECT, nodes, onlyUsed });
  await swarm.waitFor('converged');
  const { link, file, contents } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  expect(leaksIn(JSON.stringify([await decodeLink(link), contents]))).toEqual([]);
  expect(contents).toEqual(
    expect.arrayContaining([
      { kind: 'variable', name: 'DB_PASSWORD', is: 'replaced' },
      { kind: 'variable', name: 'TAG', is: 'kept' },
      { kind: 'secret', name: 'stack_token', is: 'replaced' },
      { kind: 'file', name: 'tls/site.key', is: 'replaced' },
      { kind: 'file', name: 'conf/default.conf', is: 'kept' },
      ...(onlyUsed ? [] : [{ kind: 'file', name: 'terraform.tfvars', is: 'left-out' }]),
    ]),
  );
  expect((await port.call<'share'>({ ...share, privateValues: true })).file).toContain('PRIVATE-db');

  expect((await port.call<'open'>({ call: 'open', moment: { link } })).replay?.match).toBe('exact');
  const again = await swarm.run(
    'node1',
    'source stack-variables.sh && PORT=9443 docker stack deploy -c stack.yml copy',
  );
  expect(again.exit).toBe(0);
  expect((await swarm.waitFor('converged')).services).toHaveLength(6);
});

test('replaces what was chosen, edited or typed after the import', async () => {
  const stack = `services:
  db: { image: "postgres:16", environment: [A=$CHOSEN, B=$EDITED], env_file: db.env, secrets: [key] }
  sql: { image: "mysql:8", environment: [MYSQL_ROOT_PASSWORD=mysql] }
secrets: { key: { external: true } }
`;
  const choices = {
    'variable:CHOSEN': 'PRIVATE-chosen',
    'variable:GONE': 'PRIVATE-gone',
    'file:db.env': 'POSTGRES_PASSWORD=PRIVATE-file',
    'external:secret key': 'PRIVATE first\nPRIVATE second',
  };
  const { swarm, port } = await openStack('', { files: { 's.yml': stack, '.env': 'EDITED=1' }, nodes, choices });
  await swarm.run('node1', 'echo EDITED=PRIVATE-edit > .env; echo PRIVATE-typed | docker secret create more -');
  await swarm.run('node1', 'docker service update -d --env-add API_KEY=PRIVATE-flag s_db');
  await swarm.run('node1', 'docker login -u me -p PRIVATE-login; docker pull nginx');
  const { file, contents } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  expect(contents).toContainEqual({ kind: 'variable', name: 'MYSQL_ROOT_PASSWORD', is: 'kept' });
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('replaces the credentials of a pasted swarm', async () => {
  const { swarm, port } = await openStack(
    'services:\n  a: { image: nginx, environment: [TOKEN=PRIVATE-1, PASS=docker] }',
    {
      nodes,
    },
  );
  await swarm.importSwarm((await swarm.run('node1', 'docker service inspect pasted_a')).stdout);
  const { file } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  expect((await port.call<'open'>({ call: 'open', moment: { file } })).replay?.match).toBe('exact');
});

test('keeps the files that came into use after the import, and masks values from the others', async () => {
  const files = {
    'stack.yml': 'services:\n  a:\n    image: nginx\n',
    'tools.yml': 'services:\n  b: { image: nginx }\n',
    'later.env': 'A=PRIVATE-later\n',
    'once.env': 'B=PRIVATE-once\n',
  };
  const { swarm, port } = await openStack('', { files, nodes });
  await swarm.run('node1', 'docker stack deploy -c tools.yml tools; docker run -d --env-file once.env nginx');
  await swarm.run('node1', 'echo "    env_file: later.env" >> stack.yml');
  const { file } = await port.call<'share'>(share);
  expect(leaksIn(file)).toEqual([]);
  expect(Object.keys(JSON.parse(file).start.files)).toEqual(['stack.yml', 'tools.yml', 'later.env']);
  const { value } = await port.call<'mask'>({ call: 'mask', value: null, as: 'recording' });
  expect(JSON.stringify(value)).toMatch(/^\{"version":1,.*B=placeholder/);
});
