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
])('%j does not run', async (service, cause) => {
  expect(await causeFor(service)).toContain(cause);
});
