/** Tests that the commands that read a Compose file report an `x-swarmscope` block that has no effect. */
import { expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

test.each([
  ['docker stack deploy -c a.yml a', 'x-swarmScope: { ports: [80] }', 'web.x-swarmScope is ignored: did you mean'],
  ['docker compose -f a.yml config', 'x-swarmScope: { ports: [80] }', 'web.x-swarmScope is ignored: did you mean'],
  [
    'docker compose -f a.yml config',
    'deploy: { x-swarmscope: { ports: [80] } }',
    'deploy.x-swarmscope is ignored: put',
  ],
])('%s warns of %s', async (command, field, warning) => {
  const user = swarmOf(1, 0);
  user.file('node1', 'a.yml', `services:\n  web:\n    image: nginx\n    ${field}\n`);
  expect(await user.ok('node1', command)).toContain(warning);
});
