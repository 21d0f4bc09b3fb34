// @module-tag slow
import { describe, expect, test } from 'vitest';
import { testStack } from '../../testing/fixtures/tested-stack.ts';

const HEALTH = 'healthcheck: { test: "curl -f localhost", interval: 2s }';
const stack = (name, ...lines) => `services:\n  ${name}:\n${lines.map((line) => `    ${line}\n`).join('')}`;
const NFS = 'volumes:\n  data:\n    driver_opts: { type: nfs, o: "addr=nas,rw", device: ":/data" }\n';

const postgres = (path) =>
  stack('db', 'image: postgres:16', 'environment: { POSTGRES_PASSWORD: x }', `volumes: ["data:${path}"]`) + NFS;

const WAYS = [
  {
    is: 'tasks-missing',
    about: 'a constraint that one node meets',
    fragile: stack('web', 'image: nginx:1.26', 'deploy:', '  placement: { constraints: [node.hostname == node4] }'),
    remedy: /constraint/,
    line: 5,
    cured: stack('web', 'image: nginx:1.26', 'deploy:', '  placement: { constraints: [node.role == worker] }'),
  },
  {
    is: 'tasks-missing',
    about: 'a restart policy that never restarts',
    fragile: stack('web', 'image: nginx:1.26', 'deploy:', '  restart_policy: { condition: none }'),
    remedy: /condition/,
    line: 5,
    cured: stack('web', 'image: nginx:1.26', 'deploy:', '  restart_policy: { condition: any }'),
  },
  {
    is: 'data-lost',
    about: 'a local volume',
    fragile: `${stack('db', 'image: redis:7', 'volumes: ["data:/data"]')}volumes:\n  data:\n`,
    remedy: /^Pin/,
    line: 4,
    cured: stack('db', 'image: redis:7', 'volumes: ["data:/data"]') + NFS,
  },
  {
    is: 'data-lost',
    about: "a volume above the image's own",
    fragile: postgres('/var/lib/postgresql'),
    remedy: /^Mount a named volume/,
    line: 5,
    cured: postgres('/var/lib/postgresql/data'),
  },
  {
    is: 'data-lost',
    about: 'a host folder under /usr/local',
    fragile: stack('db', 'image: redis:7', 'volumes: ["/usr/local/redis:/data"]'),
    remedy: /shared storage.*pin/,
    line: 4,
    cured: stack('db', 'image: redis:7', 'volumes: ["data:/data"]') + NFS,
  },
  {
    is: 'requests-failing',
    about: 'a published port on which nothing listens',
    fragile: stack('web', 'image: nginx:1.26', 'ports: ["80:8080"]'),
    remedy: /target port/,
    line: 4,
    cured: stack('web', 'image: nginx:1.26', 'ports: ["80:80", "443:443"]', 'deploy: { replicas: 2 }'),
  },
  {
    is: 'requests-lost',
    about: 'an update without a health check',
    fragile: stack('web', 'image: acme/web:1', 'ports: ["8080:80"]', 'deploy: { replicas: 2 }'),
    remedy: /health/,
    line: 3,
    cured: stack('web', 'image: acme/web:1', 'ports: ["8080:80"]', HEALTH, 'deploy: { replicas: 2 }'),
  },
];

describe('the failure test', () => {
  test('passes a replicated web server, and leaves the cluster as it was', async () => {
    const { report, failed, swarm } = await testStack(
      stack('web', 'image: nginx:1.26', 'ports: ["8080:80"]', 'deploy: { replicas: 3 }'),
    );
    expect(failed).toEqual([]);
    expect(new Set(report.experiments.map(({ kind }) => kind))).toEqual(
      new Set([
        'start',
        'leader',
        'node',
        'drain',
        'crash',
        'update',
        'second-crash',
        'broken-release',
        'restart',
        'placement',
      ]),
    );
    expect(report.experiments.at(-1).requests.sent).toBeGreaterThan(0);
    expect(report.coverage).toEqual([{ name: 'web', tasks: true, requests: true, data: null }]);
    expect(report.caveat).toMatch(/images did not run/);
    expect(swarm.time.now()).toBeCloseTo(report.at / 1e6);
  });

  test.each(WAYS)('fails $about as $is, and passes after the remedy', async (way) => {
    const failures = (await testStack(way.fragile)).failed.flatMap((one) => one.failures);
    expect(failures.length).toBeGreaterThan(0);
    for (const failure of failures)
      expect(failure).toMatchObject({
        is: way.is,
        remedy: expect.stringMatching(way.remedy),
        place: { line: way.line },
      });
    expect((await testStack(way.cured)).failed).toEqual([]);
  });

  test('fails a proxy that keeps the address of a task, and passes with a virtual IP', async () => {
    const run = (mode) =>
      testStack(undefined, {
        files: {
          'door.conf': 'server { listen 80; location / { proxy_pass http://back; } }\n',
          'stack.yml': `services:
  door:
    image: nginx:1.26
    ports: ["8080:80"]
    configs: [{ source: door, target: /etc/nginx/conf.d/default.conf }]
  back:
    image: httpd:2.4
    deploy: { endpoint_mode: ${mode} }
configs:
  door: { file: door.conf }
`,
        },
      });
    const crash = (await run('dnsrr')).failed.find(({ kind }) => kind === 'crash');
    expect(crash.failures).toMatchObject([{ is: 'requests-failing', remedy: expect.stringMatching(/vip/) }]);
    expect(crash.failures[0].cause).toMatch(/^door still calls [\d.]+, which no task has/);
    expect((await run('vip')).report.problems).toMatchObject([{ id: 'no-rollback' }]);
  });

  test.each([0, 2])('fails the tasks that die with the only manager, beside %i workers', async (workers) => {
    const { failed } = await testStack(stack('web', 'image: nginx:1.26', 'deploy: { replicas: 3 }'), {
      nodes: { managers: 1, workers },
    });
    expect(failed.find(({ kind }) => kind === 'leader').failures).toMatchObject([
      { is: 'tasks-missing', remedy: expect.stringMatching(/three managers/), place: null },
    ]);
  });

  test('blames an error on the service that answered with it', async () => {
    const { failed } = await testStack(undefined, {
      files: {
        'door.conf': 'server { listen 80; location / { proxy_pass http://back; } }\n',
        'back.conf': 'server { listen 80; return 500; }\n',
        'stack.yml': `services:
  door: { image: "nginx:1.26", ports: ["8080:80"], configs: [{ source: door, target: /etc/nginx/conf.d/default.conf }] }
  back: { image: "nginx:1.26", configs: [{ source: back, target: /etc/nginx/conf.d/default.conf }] }
configs: { door: { file: door.conf }, back: { file: back.conf } }
`,
      },
    });
    expect(failed[0].failures).toMatchObject([{ cause: 'back answers with status 500.', place: { line: 3 } }]);
  });

  test('does not deny the volume of a service that cannot start', async () => {
    const { report } = await testStack(postgres('/var/lib/postgresql/data').replace('POSTGRES_PASSWORD', 'TYPO'), {
      asWritten: true,
    });
    expect(report.coverage).toEqual([{ name: 'db', tasks: false, requests: false, data: false }]);
  });

  test('refuses a stack in which nothing runs', async () => {
    await expect(testStack(stack('web', 'image: nginx:1.26', 'deploy: { replicas: 0 }'))).rejects.toThrow(/No task/);
  });

  test('repeats a failed experiment on the cluster that is shown', async () => {
    const { port, swarm, failed, report } = await testStack(WAYS[0].fragile);
    expect(report.lead).toMatch(/^Result of the experiment "node4 fails": web does not recover/);
    await port.call({ call: 'watch-experiment', id: failed.find(({ kind }) => kind === 'node').id });
    // Watching starts time, which would go on during the other tests of this process.
    await swarm.time.pause();
    await swarm.time.advance(120);
    const { findings } = await swarm.snapshot();
    expect(findings.map(({ code }) => code)).toContain('unschedulable');
  });
});
