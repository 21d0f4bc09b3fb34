// @module-tag slow
import { expect, test } from 'vitest';
import { whyNotRunning } from './why-not-running.ts';

const once = { restart_policy: { condition: 'none' } };
const script = (text: string, image = 'alpine') => ({ image, entrypoint: ['sh', '-c', text] });
const checked = (text: string) => ({
  image: 'postgres:16',
  environment: ['POSTGRES_PASSWORD=a'],
  healthcheck: { test: ['CMD', 'bash', '-c', text] },
});

const causeFor = (service: object): Promise<string | null> =>
  whyNotRunning({ text: JSON.stringify({ services: { a: service } }), nodes: { managers: 1, workers: 0 } });

test.each([
  ['a one-shot', { ...script('true'), deploy: once }],
  ['a global one-shot', { ...script('true'), deploy: { ...once, mode: 'global' } }],
  ['a job', { ...script('true'), deploy: { mode: 'replicated-job' } }],
  [
    "a script that writes into a folder of a stand-in's image",
    script('set -e; echo a > /etc/grafana/provisioning/datasources/a; app', 'grafana/grafana'),
  ],
  ['a health check with a bash array', checked('a=(\n# (the role)\n-U postgres\n)\npsql "$${a[@]}" -c "select 1"')],
  ['a flag that ends in the name of a tool', { image: 'acme/exporter', command: ['--root=/host'] }],
  ['a script in an unknown image', { image: 'acme/app', command: ['bash', '/app/start.sh'] }],
  ['a missing start script', { image: 'redis', entrypoint: '/start.sh', volumes: ['./start.sh:/start.sh'] }],
  ['a script in a missing folder', { image: 'alpine', command: 'sh /jobs/run.sh', volumes: ['/opt/jobs:/jobs'] }],
  [
    'a job whose script is missing',
    { image: 'alpine', command: 'sh /run.sh', volumes: ['./run.sh:/run.sh'], deploy: { mode: 'replicated-job' } },
  ],
  ['a shell behind the entry point of Traefik', { image: 'traefik:v2.11', command: ['sh', '-c', 'traefik --api'] }],
  ["Traefik 1's storeconfig", { image: 'traefik:1.7', command: ['storeconfig', '--consul'], deploy: once }],
  ['a subcommand of the registry', { image: 'registry:2', command: 'serve /etc/docker/registry/config.yml' }],
  [
    'nginx with a missing configuration and a check of another port',
    {
      image: 'nginx',
      volumes: ['/srv/nginx.conf:/etc/nginx/nginx.conf'],
      healthcheck: { test: 'curl -f http://localhost:9000/up' },
    },
  ],
  [
    'Traefik with a missing configuration and its own check',
    {
      image: 'traefik:v3.1',
      volumes: ['/srv/traefik.yml:/etc/traefik/traefik.yml'],
      healthcheck: { test: 'traefik healthcheck' },
    },
  ],
  [
    'a secret that is read below /var/run',
    { image: 'postgres:16', secrets: ['key'], environment: ['POSTGRES_PASSWORD_FILE=/var/run/secrets/key'] },
  ],
])('%s runs', async (_, service) => {
  expect(await causeFor(service)).toBeNull();
});

test.each([
  [script('sleep 100'), 'its tasks are complete, running'],
  [{ ...script('false'), deploy: { ...once, mode: 'global' } }, 'non-zero exit (1)'],
  [{ ...script('false'), deploy: { mode: 'replicated-job' } }, 'non-zero exit (1)'],
  [{ image: 'nginx', deploy: { mode: 'global', placement: { constraints: ['node.role == worker'] } } }, 'no node'],
  [script('set -e; echo a > /missing/a; app', 'grafana/grafana'), 'non-zero exit (1)'],
  [checked('exit 1'), 'starting'],
  [{ image: 'alpine', command: ['sh', '/app/start.sh'] }, 'non-zero exit (2)'],
])('%j does not run', async (service, cause) => {
  expect(await causeFor(service)).toContain(cause);
});
