// @module-tag slow
/** Each proposed change has been tested on a copy, and has the same effect in the real simulation. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import { CommandRunner } from '../commands/command-runner.ts';
import { createMessageTurn } from '../simulation/message-turn.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { makeFit } from './make-fit.ts';

const start = scenarioNamed('first-swarm')!;
const turn = createMessageTurn();
const platform = { wallNow: () => 0, turn };

class Ground {
  readonly world = createCluster(start);
  readonly driver = new WorldDriver(this.world, { turn });
  readonly runner = new CommandRunner(this.driver, start.hosts);

  async type(...commands: string[]): Promise<void> {
    for (const line of commands) {
      const { exit, screen } = await this.runner.run('node1', line, 120, 60);
      if (exit !== 0) throw new Error(screen.join(' '));
    }
    await this.pass(5);
  }

  async pass(seconds: number): Promise<void> {
    await this.driver.advance(this.world.now + seconds * 1e6);
  }

  task(service: string, slot = 1) {
    return this.world
      .snapshot()
      .tasks.findLast((task) => task.serviceName === service && task.slot === slot && task.desiredState === 'running')!;
  }

  fit(service: string, machine: string) {
    return makeFit({ world: this.world, runner: this.runner, platform }, this.task(service).id, machine);
  }
}

describe('a task that fits nowhere', () => {
  test.each<[string, string, string, string]>([
    [
      '--constraint node.labels.zone==b',
      { code: 'constraint', key: 'node.labels.zone', actual: '' },
      'Add the label zone=b to node4.',
      'docker node update --label-add zone=b node4',
    ],
    [
      '--constraint node.hostname==nowhere',
      { code: 'constraint', key: 'node.hostname', actual: 'node4' },
      'Remove the constraint node.hostname==nowhere.',
      'docker service update -d --constraint-rm node.hostname==nowhere big',
    ],
    ['--reserve-memory 900g', { code: 'memory', neededBytes: 900 * 2 ** 30 }, 'Reserve', '--reserve-memory'],
  ])('%s', async (flags, why, words, step) => {
    const ground = new Ground();
    await ground.type(`docker service create -d --name big ${flags} nginx:1.26`);
    const hash = ground.world.eventHash;
    const fit = (await ground.fit('big', 'node4'))!;
    expect(fit.rejections).toMatchObject([why]);
    const works = fit.changes.find(({ result }) => result !== 'not')!;
    expect(works.words).toContain(words);
    expect(works.commands.join()).toContain(step);
    // Testing the changes has not touched the simulation.
    expect(ground.world.eventHash).toBe(hash);
    // The proposed change works.
    await ground.type(...works.commands);
    await ground.pass(5);
    const { machine } = ground.task('big');
    expect(machine).toBe(works.machine);
    if (works.result === 'here') expect(machine).toBe('node4');
  });

  test('is placed where a drained node is set to active', async () => {
    const ground = new Ground();
    await ground.type(
      'docker node update --availability drain node4',
      'docker service create -d --name big --constraint node.hostname==node4 nginx:1.26',
    );
    const fit = (await ground.fit('big', 'node4'))!;
    expect(fit).toMatchObject({ task: 'big.1', rejections: [{ code: 'availability', availability: 'drain' }] });
    expect(fit.changes).toMatchObject([{ words: 'Set node4 to Active.', result: 'here', machine: 'node4' }]);
  });

  test('is placed where a dead machine comes back', async () => {
    const ground = new Ground();
    ground.world.fault({ kind: 'power-off', machine: 'node4' });
    await ground.pass(25);
    await ground.type('docker service create -d --name big --constraint node.hostname==node4 nginx:1.26');
    const fit = (await ground.fit('big', 'node4'))!;
    expect(fit.rejections).toEqual([{ code: 'not-ready', state: 'down' }]);
    expect(fit.changes).toMatchObject([
      { words: 'Power on node4.', faults: [{ kind: 'power-on', machine: 'node4' }], result: 'here' },
    ]);
  });

  test('needs two changes when two filters reject the node', async () => {
    const ground = new Ground();
    await ground.type(
      'docker node update --availability drain node4',
      'docker service create -d --name big --constraint node.labels.zone==b nginx:1.26',
    );
    const fit = (await ground.fit('big', 'node4'))!;
    expect(fit.rejections.map(({ code }) => code)).toEqual(['availability', 'constraint']);
    expect(fit.changes[0]).toMatchObject({
      words: 'Set node4 to Active. Add the label zone=b to node4.',
      result: 'here',
      machine: 'node4',
    });
  });

  test('is placed after raising the replicas per node, or after freeing a port', async () => {
    const ground = new Ground();
    await ground.type(
      'docker service create -d --name most --replicas 6 --replicas-max-per-node 1 nginx:1.26',
      'docker service create -d --name one --mode global --publish mode=host,published=8080,target=80 nginx:1.26',
      'docker service create -d --name two --publish mode=host,published=8080,target=80 nginx:1.26',
    );
    const waiting = ground.world
      .snapshot()
      .tasks.find(({ serviceName, machine }) => serviceName === 'most' && !machine)!;
    const fit = (await makeFit({ world: ground.world, runner: ground.runner, platform }, waiting.id, 'node2'))!;
    expect(fit.rejections).toEqual([{ code: 'max-replicas', count: 1, limit: 1 }]);
    expect(fit.changes[0]).toMatchObject({ words: 'Allow 2 replicas per node.' });
    expect(['here', 'fits']).toContain(fit.changes[0]!.result);
    const port = (await ground.fit('two', 'node2'))!;
    expect(port.rejections).toEqual([{ code: 'host-ports', ports: ['8080/tcp'] }]);
  });
});

test('a task that is elsewhere by preference is brought over by a constraint, and one that is here needs nothing', async () => {
  const ground = new Ground();
  await ground.pass(2);
  const task = ground.task('web');
  const other = start.hosts.find(({ name }) => name !== task.machine)!.name;
  const fit = (await ground.fit('web', other))!;
  expect(fit.rejections).toEqual([]);
  expect(fit.changes[0]).toMatchObject({ words: `Constrain web to ${other}.`, result: 'here', machine: other });
  expect(await ground.fit('web', task.machine!)).toMatchObject({ isHere: true, changes: [] });
});

test('a node is judged by the labels that it has now', async () => {
  const ground = new Ground();
  await ground.type(
    'docker node update --label-add z=b node5',
    'docker node update --label-add z=b node3',
    'docker service create -d --name db --constraint node.labels.z==b nginx:1.26',
  );
  const spare = ground.task('db').machine === 'node5' ? 'node3' : 'node5';
  await ground.type('docker node update --label-add z=b node4', `docker node update --label-rm z ${spare}`);
  expect((await ground.fit('db', 'node4'))!.rejections).toEqual([]);
  expect((await ground.fit('db', spare))!.rejections).toMatchObject([{ code: 'constraint', actual: '' }]);
});

test.each(['power-off', 'cable-cut'])(
  'no task is sent to a node whose %s the managers have not noticed',
  async (kind) => {
    const ground = new Ground();
    ground.world.fault({ kind, machine: 'node4' });
    await ground.pass(1);
    expect(await ground.fit('web', 'node4')).toMatchObject({ rejections: [], isSilent: true, changes: [] });
  },
);

test.each([
  ['a constraint with spaces', ['--name big --constraint "node.role == manger"']],
  ['two unmet constraints', ['--name big --constraint node.labels.a==1 --constraint node.role==manger']],
  [
    'a constraint and two reservations',
    ['--name big --reserve-cpu 64 --reserve-memory 900g --constraint node.hostname==nod4'],
  ],
  [
    'a host port of its own',
    ['--name big --replicas 3 --constraint node.role==worker -p mode=host,published=8081,target=80'],
  ],
  [
    'the host port of a global service',
    [
      '--name a --mode global -p mode=host,published=8081,target=80',
      '--name big -p mode=host,published=8081,target=80',
    ],
  ],
])('the commands offered for %s get the task running', async (_, services) => {
  const ground = new Ground();
  for (const flags of services) await ground.type(`docker service create -d ${flags} nginx:1.26`);
  const { id, slot } = ground.world.snapshot().tasks.find(({ state }) => state === 'pending');
  const fit = await makeFit({ world: ground.world, runner: ground.runner, platform }, id, 'node4');
  const [change] = fit.changes;
  expect(change.machine).not.toBeNull();
  await ground.type(...change.commands);
  await ground.pass(20);
  expect(ground.task('big', slot).state).toBe('running');
});
