// @module-tag slow
/** A health check that is only assumed to pass says so in its log and in the failure test's report. */
import { expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';
import { testStack } from '../../fixtures/tested-stack.ts';

const user = swarmOf(1, 0);

/** Returns the exit code and the output of the container's last check. */
async function lastCheck(image: string, command: string): Promise<{ ExitCode: number; Output: string }> {
  await user.ok('node1', `docker run -d --name box --health-interval 4s --health-cmd '${command}' ${image}; sleep 10`);
  const log = await user.ok(
    'node1',
    "docker inspect -f '{{json .State.Health.Log}}' box; docker rm -f box > /dev/null",
  );
  return JSON.parse(log.replaceAll('\n', '')).at(-1);
}

test.each([
  ['acme/api', 'node check.js > /dev/null 2>&1'],
  ['acme/api', 'curl -s localhost | grep -q UP'],
  ['acme/api', 'test -f /tmp/ready'],
  ['acme/api', 'curl -fso /dev/null localhost/status'],
  ['nginx:alpine', 'apk info > /dev/null 2>&1'],
])('in %s, %s is assumed to pass', async (image, command) => {
  const Output = expect.stringMatching(/^swarmscope: .*assumed/m);
  expect(await lastCheck(image, command)).toMatchObject({ ExitCode: 0, Output });
});

test('a check that is simulated has no note', async () => {
  expect(await lastCheck('nginx', 'curl -fso /dev/null localhost')).toMatchObject({ ExitCode: 0, Output: '' });
});

test.each([
  ['redis:alpine', 'curl localhost'],
  ['redis:alpine', 'pgrep redis && curl localhost || exit 1'],
  ['redis:alpine', 'pgrep redis && curl localhost > /dev/null 2>&1'],
  ['python:3-alpine python server.py', 'timeout 2 curl localhost | grep UP'],
])('in %s, %s fails for lack of curl', async (image, command) => {
  expect((await lastCheck(image, command)).ExitCode).toBeGreaterThan(0);
});

test('the failure test lists the services whose check is assumed to pass', async () => {
  const service = (name: string, image: string, check: string): string =>
    `  ${name}:\n    image: ${image}\n    healthcheck: { test: "${check}", interval: 2s }\n`;
  const { report } = await testStack(
    `services:\n${service('api', 'acme/api', 'node check.js')}${service('web', 'nginx', 'curl -f localhost')}`,
  );
  expect(report.assumptions).toContainEqual(expect.stringMatching(/^The health checks of api are assumed to pass/));
});
