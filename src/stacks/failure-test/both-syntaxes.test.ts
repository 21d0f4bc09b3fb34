// @module-tag slow
/** Each key of a stack file that has two syntaxes gets the same verdict in both. */
import { expect } from 'vitest';
import { stringify } from 'yaml';
import { testEvery } from '../../testing/fixtures/sample.ts';
import { testStack } from '../../testing/fixtures/tested-stack.ts';

const PAIRS = [['WORKERS=4', 'RATIO=0.5'], { WORKERS: 4, RATIO: 0.5 }];
const GRANT = [['key'], [{ source: 'key', mode: 0o444 }]];

async function verdictWith(path: string, value: unknown) {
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
  const keys = path.replace(/^web/, 'services.web').split('.');
  keys.slice(0, -1).reduce((parent, key) => (parent[key] ??= {}), stack)[keys.at(-1)] = value;
  const files = { 'shop.yml': stringify(stack), key: 'some-text', 'web.env': 'A=1' };
  const { report } = await testStack(undefined, { files });
  return [report.coverage, report.problems.map(({ id, fix }) => [id, fix?.price])];
}

testEvery(30, [
  ['web.ports', ['80:80'], [{ target: 80, published: 80 }]],
  ['web.ports', ['80'], [80]],
  ['web.expose', ['80'], [80]],
  ['web.environment', ...PAIRS],
  ['web.labels', ...PAIRS],
  ['web.deploy.labels', ...PAIRS],
  ['web.sysctls', ['net.core.somaxconn=1024'], { 'net.core.somaxconn': 1024 }],
  ['web.extra_hosts', ['nas:10.1.1.1'], { nas: '10.1.1.1' }],
  ['web.volumes', ['data:/data'], [{ type: 'volume', source: 'data', target: '/data' }]],
  ['web.volumes', ['/srv/data:/data'], [{ type: 'bind', source: '/srv/data', target: '/data' }]],
  ['web.secrets', ...GRANT],
  ['web.configs', ...GRANT],
  ['web.networks', ['back'], { back: { aliases: ['site'] } }],
  ['web.ulimits.nofile', 1024, { soft: 1024, hard: 1024 }],
  ['web.command', 'nginx -g "daemon off;"', ['nginx', '-g', 'daemon off;']],
  ['web.entrypoint', 'nginx -g "daemon off;"', ['nginx', '-g', 'daemon off;']],
  ['web.healthcheck.test', 'curl -f localhost', ['CMD', 'curl', '-f', 'localhost']],
  ['web.env_file', 'web.env', ['web.env']],
  ['web.dns', '10.1.1.1', ['10.1.1.1']],
  ['web.dns_search', 'school.test', ['school.test']],
  ['web.tmpfs', '/run', ['/run']],
  ['web.build', '.', { context: '.', args: { WORKERS: 4 } }],
  ['web.logging.options.max-file', '3', 3],
  ['networks.back.labels', ...PAIRS],
  ['networks.back.driver_opts.mtu', '1400', 1400],
  ['networks.back.external', true, { name: 'back' }],
  ['volumes.data.labels', ...PAIRS],
  ['volumes.data.external', true, { name: 'data' }],
  ['secrets.key.labels', ...PAIRS],
  ['secrets.key', { external: true }, { external: { name: 'key' } }],
  ['configs.key.labels', ...PAIRS],
  ['configs.key', { external: true }, { external: { name: 'key' } }],
])('%s: %j or %j', async (path, short, long) => {
  expect(await verdictWith(path, long)).toEqual(await verdictWith(path, short));
});
