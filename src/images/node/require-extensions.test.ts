// @module-tag slow
import { expect, test } from 'vitest';
import { createSwarm } from '../../node/library/index.ts';
import { writeFile } from '../../testing/conformance/cases/terminal-case.ts';

test('a program may add a loader, as ejs 2 does, and only its use is reported as our gap', async () => {
  const swarm = await createSwarm({ start: '1+0' });
  const main = "'use strict'; require.extensions['.ejs'] = () => {}; console.log('added'); require('./page.ejs');";
  await writeFile(swarm, 'node1', '/tmp/app/main.js', main);
  await writeFile(swarm, 'node1', '/tmp/app/page.ejs', '<p>');
  const { screen } = await swarm.run('node1', 'docker run --rm -v /tmp/app:/app node:26-alpine node /app/main.js');
  expect(screen).toMatch(/^added$/m);
  expect(screen).toContain('does not simulate require.extensions');
});
