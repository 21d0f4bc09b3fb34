// Repeats six experiments of a real swarm. conformance/README.md has their method.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

/** By title: the replicas, the rate, and how the requests of each 5 s ended. */
const REAL = new Map(
  readFileSync('src/testing/testdata/capacity.txt', 'utf8')
    .split(/^== /m)
    .slice(1)
    .map((text) => {
      const [, title, replicas, rate] = /^(.*): (\d+) replicas, (\d+)/.exec(text);
      const lines = [...text.matchAll(/(\d+) ok, +(\d+) timed out, +(\d+) refused(?:.*most (\d+))?/g)];
      const parts = lines.map(([, ok, late, reset, most = 0]) => ({
        ok: +ok,
        late: +late,
        reset: +reset,
        most: +most,
      }));
      return [title, { replicas: +replicas, rate: +rate, parts }];
    }),
);

async function repeat(title, [host, command], flags = '') {
  const { replicas, rate, parts: real } = REAL.get(title);
  const user = swarmOf(1, 2);
  for (const node of ['node1', 'node2', 'node3']) await user.ok(node, 'docker pull nginx:alpine');
  const options = `--replicas ${replicas} --limit-cpu 0.1 --container-label swarmscope.cpu=10ms -p 80:80 ${flags}`;
  // nginx only plays the experiments' server, so it does not get the signal on which it would finish its queue.
  await user.ok('node1', `docker service create --name app ${options} --stop-signal SIGTERM nginx:alpine`);

  const { world } = user;
  const began = world.now;
  const parts = real.map(() => ({ ok: 0, late: 0, reset: 0, most: 0 }));
  const { log } = world.fabric;
  const ended = log.ended.bind(log);
  log.ended = (flow, result, now) => {
    const part = flow.load !== null && parts[Math.floor((flow.askedAt - began) / 5e6)];
    if (part) part[result.ok ? 'ok' : result.reason === 'timed out' ? 'late' : 'reset']++;
    if (part && result.ok) part.most = Math.max(part.most, Math.round(result.took / 1000));
    ended(flow, result, now);
  };
  const load = world.startLoad({
    targets: [{ host: 'node1', port: 80 }],
    path: '/',
    perSecond: rate,
    timeoutMs: 10_000,
  });
  await user.wait(10);
  const printed = await user.ok(host, command);
  world.advance(began + real.length * 5e6);
  world.stopLoad(load);
  await user.wait(11);
  return { real, parts, printed, user };
}

const STATS = ['node1', "for n in 1 2 3; do ssh node$n docker stats --no-stream --format '{{.CPUPerc}}'; done"];
const answers = (parts) => parts.reduce((sum, { ok }) => sum + ok, 0);

it.each([
  ['half loaded', STATS, /^5\.00%$/],
  ['overloaded', STATS, /^10\.00%$/],
  ['enough replicas', STATS, /^([67]\.\d\d%\s*){3}$/],
  ['scaled to 4 at 10 s', ['node1', 'docker service scale -d app=4'], /scaled/],
  ['one container killed at 10 s', ['node2', 'docker kill $(docker ps -q)'], /^\w{12}$/],
])('%s', async (title, action, output) => {
  const { real, parts, printed } = await repeat(title, action);
  expect(printed).toMatch(output);
  expect(Math.abs(answers(parts) / answers(real) - 1)).toBeLessThanOrEqual(0.1);
  for (const isBad of [({ ok, late }) => late > ok / 10, ({ late, most }) => late > 0 || most > 1000]) {
    expect(parts.some(isBad)).toBe(real.some(isBad));
    for (const find of ['findIndex', 'findLastIndex'])
      expect(Math.abs(parts[find](isBad) - real[find](isBad))).toBeLessThanOrEqual(1);
  }
});

it('a health check turns the timeouts into refusals, and the cycle repeats', async () => {
  const check = "--health-cmd 'wget -q -O- 127.0.0.1' --health-interval 3s --health-timeout 2s --health-retries 3";
  const { real, parts, user } = await repeat('overloaded, with a health check', ['node1', 'true'], check);
  const course = (list) =>
    list.map(({ ok, late, reset }) => (late + reset === 0 ? 'A' : ok + late === 0 ? 'R' : '-')).join('');
  for (const list of [real, parts]) expect(course(list)).toMatch(/^A-+R+-*A-/);
  expect(user.events('container.exited').length).toBeGreaterThanOrEqual(2);
});
