// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { connect } from '../../testing/saved-work/page-calls.ts';

test('a cluster in which stack files were refused is shared without their values, and opens', async () => {
  const call = connect();
  await call({ call: 'load', start: scenarioNamed('first-swarm'), paused: true });
  const mistakes = [
    'replicas: 2',
    'environment:\n      - A: hermelin',
    'environment:\n      - A = hermelin',
    'environment: hermelin',
    'environment:\n      A:hermelin',
    'environment:\n      A: true',
    'command=hermelin',
    'command: 8675309',
    'command: [hermelin',
    'deploy:\n      replicas: "2"',
  ];
  for (const mistake of mistakes) {
    const file = `services:\n  a:\n    image: nginx\n    ${mistake}\n`;
    await call({ call: 'run', host: 'node1', command: `echo '${file}' > a.yml; docker stack deploy -c a.yml s` });
  }
  await call({ call: 'run', host: 'node1', command: 'docker run busybox "hermelin now"' });
  const { file } = await call({ call: 'share' });
  expect(file).toContain('"mismatch"');
  expect(file).not.toMatch(/hermelin|8675309/);
  expect((await connect()({ call: 'open', moment: { file } })).failure).toBeNull();
});
