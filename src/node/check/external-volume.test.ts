// @module-tag slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readArguments } from './arguments.ts';
import { checkStack } from './check-stack.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmscope-volume-'));
afterAll(() => rmSync(folder, { recursive: true }));

function check(replicas, value) {
  const path = join(folder, 'shop.yml');
  const stack = `services:
  db:
    image: postgres:15
    environment: { POSTGRES_PASSWORD: example }
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: { replicas: ${replicas} }
volumes: { data: { external: true, name: orders } }
`;
  writeFileSync(path, stack);
  return checkStack(readArguments([path, '--nodes', '3+0', '--assume', `external:volume orders=${value}`]), {});
}

test.each([
  [1, 'shared', []],
  [2, 'shared', ['two-writers']],
  [1, 'separate', ['data-left-behind']],
  [1, '', ['data-left-behind']],
])('%i PostgreSQL on an external volume that is "%s": %j', { timeout: 60_000 }, async (replicas, value, ids) => {
  expect((await check(replicas, value)).problems.map(({ id }) => id)).toEqual(ids);
});

test('another value is refused', async () => {
  await expect(check(1, 'nfs')).rejects.toThrow('Choose one of: separate, shared.');
});
