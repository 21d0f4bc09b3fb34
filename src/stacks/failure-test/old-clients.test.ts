// @module-tag slow
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { testStack } from '../../testing/fixtures/tested-stack.ts';

const SOCKET = ['/var/run/docker.sock:/var/run/docker.sock'];
const OLD = ['--providers.docker.swarmMode'];
const NEW = ['--providers.swarm'];

async function riskOf(image, command, more = {}) {
  const deploy = { placement: { constraints: ['node.role == manager'] } };
  const proxy = { image, command, volumes: SOCKET, deploy, ...more };
  const { report } = await testStack(stringify({ services: { proxy } }), { nodes: { managers: 1, workers: 0 } });
  return report.problems.find(({ id }) => id === 'old-docker-api');
}

test('Traefik 2.10 is a risk, with a tested diff', async () => {
  const risk = await riskOf('traefik:v2.10', OLD);
  expect(risk).toMatchObject({ severity: 'risk', cases: [{ cause: expect.stringContaining('Docker 29 refuses') }] });
  expect(risk.fix.changes[0].diff).toMatch(/^\+ +image: traefik:v2\.11$/m);
});

test.each([
  ['traefik:1.7-alpine', ['--docker', '--docker.swarmMode'], {}, true],
  ['docker.io/library/traefik:2.11.30', OLD, {}, true],
  ['traefik:v3.6.0', ['--providers.swarm.endpoint=tcp://socket:2375'], { volumes: [] }, true],
  ['traefik:v3.3', [], { environment: { TRAEFIK_PROVIDERS_SWARM: 'true' } }, true],
  ['traefik:v3.3', [], { volumes: [...SOCKET, '/srv/traefik.yml:/etc/traefik/traefik.yml'] }, true],
  ['traefik:v2.11', OLD, {}, false],
  ['traefik:v3.6.1', NEW, {}, false],
  ['traefik:v3.10', NEW, {}, false],
  ['traefik:3', NEW, {}, false],
  ['traefik:v2.10', ['--ping'], {}, false],
  ['traefik/whoami:v1.10', [], {}, false],
  ['traefik:v2.10', OLD, { 'x-swarmscope': { accept: { 'old-docker-api': 'We stay on Docker 28' } } }, false],
])('%s with %j and %j is reported: %s', async (image, command, more, isReported) => {
  expect((await riskOf(image, command, more)) !== undefined).toBe(isReported);
});
