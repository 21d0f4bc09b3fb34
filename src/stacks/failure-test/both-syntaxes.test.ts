// @module-tag slow
/** Each key of a stack file that has two syntaxes gets the same verdict in both. */
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { testStack } from '../../testing/fixtures/tested-stack.ts';

const PAIRS = [['WORKERS=4', 'RATIO=0.5'], { WORKERS: 4, RATIO: 0.5 }];
const GRANT = [['key'], [{ source: 'key', mode: 0o444 }]];

async function verdictWith(values: [path: string, value: unknown][]) {
  const stack = {
    // Its updates lose requests, so the search for a remedy reads and edits the file too.
    services: {
      web: {
        image: 'nginx:1.27',
        ports: ['80:80'],
        networks: ['back'],
        deploy: { replicas: 2 },
        'x-swarmscope': { startup: '3s' },
      },
    },
    networks: { back: {} },
    volumes: { data: {} },
    secrets: { key: { file: 'key' } },
    configs: { key: { file: 'key' } },
  };
  for (const [path, value] of values) {
    const keys = path.replace(/^web/, 'services.web').split('.');
    keys.slice(0, -1).reduce((parent, key) => (parent[key] ??= {}), stack)[keys.at(-1)] = value;
  }
  const files = { 'shop.yml': stringify(stack), key: 'some-text', 'web.env': 'A=1' };
  const { report } = await testStack(undefined, { files });
  return [report.coverage, report.problems.map(({ id, fix }) => [id, fix?.price])];
}

/** A failure test takes seconds, so keys that cannot hide each other's effect share one. */
const GROUPS = {
  'the keys that leave the remedy as it is': [
    ['web.ports', ['80:80'], [{ target: 80, published: 80 }]],
    ['web.expose', ['80'], [80]],
    ['web.environment', ...PAIRS],
    ['web.labels', ...PAIRS],
    ['web.deploy.labels', ...PAIRS],
    ['web.sysctls', ['net.core.somaxconn=1024'], { 'net.core.somaxconn': 1024 }],
    ['web.extra_hosts', ['nas:10.1.1.1'], { nas: '10.1.1.1' }],
    ['web.secrets', ...GRANT],
    ['web.configs', ...GRANT],
    ['web.networks', ['back'], { back: { aliases: ['site'] } }],
    ['web.ulimits.nofile', 1024, { soft: 1024, hard: 1024 }],
    ['web.command', 'nginx -g "daemon off;"', ['nginx', '-g', 'daemon off;']],
    ['web.env_file', 'web.env', ['web.env']],
    ['web.dns', '10.1.1.1', ['10.1.1.1']],
    ['web.dns_search', 'school.test', ['school.test']],
    ['web.tmpfs', '/run', ['/run']],
    ['web.build', '.', { context: '.', args: { WORKERS: 4 } }],
    ['web.logging.options.max-file', '3', 3],
    ['networks.back.labels', ...PAIRS],
    ['networks.back.driver_opts.mtu', '1400', 1400],
    ['volumes.data.labels', ...PAIRS],
    ['secrets.key.labels', ...PAIRS],
    ['configs.key.labels', ...PAIRS],
  ],
  'a port that Swarm chooses': [['web.ports', ['80'], [80]]],
  'a bind mount': [['web.volumes', ['/srv/data:/data'], [{ type: 'bind', source: '/srv/data', target: '/data' }]]],
  'a volume, an entrypoint and a health check': [
    ['web.volumes', ['data:/data'], [{ type: 'volume', source: 'data', target: '/data' }]],
    ['web.entrypoint', 'nginx -g "daemon off;"', ['nginx', '-g', 'daemon off;']],
    ['web.healthcheck.test', 'curl -f localhost', ['CMD', 'curl', '-f', 'localhost']],
  ],
  'external objects': [
    ['networks.back.external', true, { name: 'back' }],
    ['volumes.data.external', true, { name: 'data' }],
    ['secrets.key', { external: true }, { external: { name: 'key' } }],
    ['configs.key', { external: true }, { external: { name: 'key' } }],
  ],
};

test.each(Object.entries(GROUPS))('%s', async (_, rows) => {
  const verdict = await verdictWith(rows.map(([path, short]) => [path, short]));
  expect(JSON.stringify(verdict)).not.toContain('not-running');
  expect(await verdictWith(rows.map(([path, , long]) => [path, long]))).toEqual(verdict);
});
