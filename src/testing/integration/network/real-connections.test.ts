// @module-tag slow
// Repeats experiments of Docker 28.5.2 with nginx 1.22.1. conformance/README.md has their method.
import { describe, expect, it } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

const MESH = '-p 80:80';
const HOST = '-p published=80,target=80,mode=host';
const UPDATE = 'docker service update -d --force shop';
const DRAIN = 'docker node update --availability drain node2';

/** Stops the only task 1 s after a request has reached it. Times are in seconds since the request. */
async function stopWhileAnswering(options, command, seconds, entry = 'node2') {
  const user = swarmOf(1, 2);
  for (const node of ['node1', 'node2', 'node3']) await user.ok(node, 'docker pull nginx');
  const flags = `${options} --constraint node.hostname==node2 -l swarmscope.cpu=${seconds}s`;
  await user.ok('node1', `docker service create --name shop ${flags} nginx`);
  const [container] = user.world.machines[1].runtime.state.containers.values();
  const began = user.now;
  const { screen } = await user.run(
    'node1',
    `(sleep 1; ${command} >/dev/null) & curl -s -o /dev/null -w 'status=%{http_code}' ${entry}`,
  );
  const ended = user.now - began;
  await user.wait(2);
  const status = Number(/status=(\d+)/.exec(screen)[1]);
  return { status, ended, signalled: container.stopping.since / 1e6 - began, exitCode: container.exitCode };
}

const expectNear = (simulated, real) => expect(Math.abs(simulated - real)).toBeLessThan(0.3);

describe('a task that is stopped while it answers', () => {
  it.each([
    [MESH, UPDATE, 'node3', 4.2],
    [MESH, UPDATE, 'node2', 4.2],
    [MESH, DRAIN, 'node3', 4.2],
    [HOST, UPDATE, 'node2', 2.2],
    [HOST, DRAIN, 'node2', 2.2],
  ])('finishes on SIGQUIT: %s, %s, at %s', async (port, command, entry, signalled) => {
    const seen = await stopWhileAnswering(port, command, 8, entry);
    expect(seen).toMatchObject({ status: 200, exitCode: 0 });
    expect(seen.ended).toBeCloseTo(8, 0);
    expectNear(seen.signalled, signalled);
  });

  it.each([
    [MESH, UPDATE, 4.2],
    [MESH, DRAIN, 4.2],
    [HOST, UPDATE, 2.2],
    [HOST, DRAIN, 2.2],
  ])('is cut by SIGTERM: %s, %s', async (port, command, cut) => {
    const seen = await stopWhileAnswering(`${port} --stop-signal SIGTERM`, command, 8);
    expect(seen.status).toBe(0);
    expectNear(seen.ended, cut);
  });

  it.each([
    [MESH, 14.3],
    [HOST, 12.2],
  ])('is killed when the grace period ends: %s', async (port, cut) => {
    // A cost is at most 10 s, so half a CPU makes the answer take 20 s.
    const seen = await stopWhileAnswering(`${port} --limit-cpu 0.5`, UPDATE, 10);
    expect(seen).toMatchObject({ status: 0, exitCode: 137 });
    expectNear(seen.ended, cut);
  });

  it('refuses new connections meanwhile, and a proxy waits for its upstream', async () => {
    const user = swarmOf(1, 0);
    user.file('node1', 'site.conf', 'server { listen 80; location / { proxy_pass http://back; } }');
    await user.ok('node1', 'docker network create net');
    await user.ok('node1', 'docker run -d --name back --network net -l swarmscope.cpu=5s traefik/whoami');
    await user.ok(
      'node1',
      'docker run -d --name front --network net -p 80:80 -v ~/site.conf:/etc/nginx/conf.d/default.conf nginx',
    );
    const { screen } = await user.run(
      'node1',
      '(sleep 1; docker stop front) & (sleep 2; curl -s node1; echo second=$?) & curl -s node1; wait',
    );
    expect(screen).toMatch(/second=7.*Hostname:.*front/s);
  });
});

describe('ab', () => {
  async function shop(options = '') {
    const user = swarmOf(1, 2);
    await user.ok('node1', 'docker network create -d overlay --attachable net');
    await user.ok('node1', `docker service create --name shop --network net --replicas 3 -p 80:80 ${options} nginx`);
    const shares = async () => {
      const log = await user.ok('node1', 'docker service logs shop 2>&1 | grep ApacheBench');
      const lines = Map.groupBy(log.split('\n'), (line) => line.split(' ')[0]);
      return [...lines.values()].map(({ length }) => length);
    };
    return { user, shares };
  }

  it.each([
    ['ab -k -n 30 -c 1 http://node1/', [30]],
    ['ab -n 30 -c 1 http://node1/', [10, 10, 10]],
    ['docker run --rm --network net httpd ab -k -n 30 -c 1 http://shop/', [30]],
  ])('%s', async (command, expected) => {
    const { user, shares } = await shop();
    const report = await user.ok('node1', command);
    expect(/Keep-Alive requests: +30/.test(report)).toBe(command.includes('-k'));
    expect(await shares()).toEqual(expected);
    expect(user.world.fabric.state.flows.size).toBe(0);
  });

  it('goes on with -k on a new connection when its task is replaced', async () => {
    const { user } = await shop('-l swarmscope.cpu=500ms');
    const report = await user.ok('node1', `${UPDATE} >/dev/null; ab -k -n 90 -c 3 http://node1/`);
    expect(report).toMatch(/Complete requests: +90/);
  });

  it('says that its figure means nothing until a task on the way has a cost', async () => {
    const { user } = await shop('--limit-cpu 0.1');
    user.file('node1', 'site.conf', 'server { listen 80; location / { proxy_pass http://shop; } }');
    await user.ok('node1', 'docker run -d --network net -p 81:80 -v ~/site.conf:/etc/nginx/conf.d/default.conf nginx');
    const notes = async () =>
      (await user.ok('node1', 'ab -n 9 http://node1/; ab -k -n 9 http://node1:81/')).match(
        /means nothing\.\n.*swarmscope\.cpu/g,
      ) ?? [];
    expect(await notes()).toHaveLength(2);
    await user.ok('node1', 'docker service update --label-add swarmscope.cpu=10ms shop');
    expect(await notes()).toHaveLength(0);
  });
});

describe('scaling from 2 to 30 after the leader has lost power', () => {
  async function withoutLeader(seed) {
    const user = swarmOf(3, 2, 0, seed);
    await user.ok('node1', 'docker service create --name web --replicas 2 nginx');
    user.powerOff('node1');
    const newTasks = async () => {
      await user.wait(30);
      const tasks = user.world.snapshot().tasks.filter(({ desiredState }) => desiredState === 'running');
      const counts = (some) =>
        [...Map.groupBy(some, ({ machine }) => machine).values()].map(({ length }) => length).sort();
      return { added: counts(tasks.filter(({ slot }) => slot > 2)), all: counts(tasks) };
    };
    return { user, newTasks };
  }

  it.each([1, 2, 3])('gives all new tasks to the first node that registers, with seed %i', async (seed) => {
    const { user, newTasks } = await withoutLeader(seed);
    const leader = () => user.world.machines.slice(1).find(({ swarm }) => swarm.manager?.isLeading);
    const cut = user.now;
    while (!leader()) await user.wait(0.01);
    expect(user.now - cut).toBeGreaterThan(9);
    expect(user.now - cut).toBeLessThan(25);
    await user.ok(leader().name, 'docker service scale -d web=30');
    expect((await newTasks()).added).toEqual([28]);
  });

  it('has the first node register 0.7 to 4.3 s after the election, and the last after 3.0 to 7.5 s', async () => {
    const [first, last] = [[], []];
    for (const seed of [1, 2, 3, 4, 5]) {
      const { user } = await withoutLeader(seed);
      while (!user.world.machines.slice(1).some(({ swarm }) => swarm.manager?.isLeading)) await user.wait(0.01);
      const elected = user.now;
      const ready = () => user.world.snapshot().nodes.filter(({ state }) => state === 'ready').length;
      while (ready() === 5) await user.wait(0.01);
      while (ready() < 1) await user.wait(0.05);
      first.push(user.now - elected);
      while (ready() < 4) await user.wait(0.05);
      last.push(user.now - elected);
    }
    const median = (times) => times.toSorted((a, b) => a - b)[2];
    expect(median(first)).toSatisfy((seconds) => seconds >= 0.7 && seconds <= 4.3);
    expect(median(last)).toSatisfy((seconds) => seconds >= 3 && seconds <= 7.5);
  });

  it('spreads them once the nodes are Ready again', async () => {
    const { user, newTasks } = await withoutLeader(1);
    const cut = user.now;
    await user.refused('node2', 'docker service scale -d web=30');
    expect(user.now - cut).toBeCloseTo(20, 0);
    await user.ok('node2', 'docker service scale -d web=30');
    expect((await newTasks()).all).toEqual([7, 7, 8, 8]);
  });
});
