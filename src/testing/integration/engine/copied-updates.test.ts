// @module-tag slow
/** The copy of a swarm keeps the state of its updates. The originals are simulated, and their answers are made to look real. */

import { describe, expect, it } from 'vitest';
import type { Service } from '../../../docker/engine-api.ts';
import type { Start } from '../../../protocol/start.ts';
import { copyWatchedSwarm } from '../../../stacks/docker-output/copy-watched-swarm.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';
import { type Call, connect } from '../../saved-work/page-calls.ts';

const CREATE = 'docker service create -q --name web --replicas 3 shop/web:1';
const MISSING = 'docker service update -d --image shop/web:nosuch web';
const KILLED = '"State": "failed", "Err": "task: non-zero exit (137): dockerexec: unhealthy container"';

/** Nothing in the result tells the simulator that an image is missing or a program fails. */
async function original(...commands: string[]): Promise<Record<'nodes' | 'services' | 'tasks' | 'info', string>> {
  const world = new ShellWorld();
  for (const command of commands) {
    await world.all('node1', command);
    await world.pass(40);
  }
  const read = async (command: string): Promise<string> =>
    (await world.run('node1', command)).replaceAll('nosuch', '2').replaceAll('swarmscope.', 'real.');
  return {
    nodes: await read('docker node inspect $(docker node ls -q)'),
    services: await read('docker service inspect web'),
    // A stand-in stops cleanly when it is unhealthy. Most real programs have to be killed.
    tasks: (await read('docker inspect $(docker service ps -q web)')).replaceAll('"State": "complete"', KILLED),
    info: await read(`docker info -f '{"SystemTime": "{{.SystemTime}}"}'`),
  };
}

function user(call: Call) {
  const run = async (command: string): Promise<string> =>
    (await call({ call: 'run', host: 'node1', command })).result.screen.trim();
  const format = "--format '{{.Name}} {{.Image}} {{.CurrentState}}' | grep Running | cut -d' ' -f1,2 | sort";
  return {
    call,
    run,
    service: async (): Promise<Service> =>
      JSON.parse(
        await run('docker service inspect -f "{{json .}}" web | fold').then((text) => text.replaceAll('\n', '')),
      ),
    state: () => run('docker service inspect -f "{{.UpdateStatus.State}}" web'),
    running: async () => (await run(`docker service ps web ${format}`)).split('\n'),
    errors: () => run('docker service ps --no-trunc --format "{{.Error}}" web'),
  };
}

async function open(start: Start) {
  const call = connect();
  await call({ call: 'load', start, paused: true });
  return user(call);
}

async function watched(...commands: string[]) {
  const answers: Record<string, string> = await original(...commands);
  const { start, notes } = await copyWatchedSwarm(async (path) => ({
    status: 200,
    body: JSON.parse(answers[path.slice(1)] ?? '[]'),
  }));
  return {
    ...(await open(start)),
    notes: notes.join('\n'),
    before: JSON.parse(answers.services!)[0] as Service,
    answers,
  };
}

const imagesOf = (running: string[]): string[] => running.map((line) => line.split(' ')[1]!).sort();

describe('the copy of a paused update', () => {
  it('stays paused at the same slot, also after reopening, and rolls back without touching the old tasks', async () => {
    const first = await watched(CREATE, MISSING);
    const { link } = await first.call({ call: 'share', view: 'overview', privateValues: true });
    const copy = user(connect());
    expect(await copy.call({ call: 'open', moment: { link } })).toMatchObject({ replay: { match: 'exact' } });
    await copy.run('sleep 30');
    expect(await copy.service()).toMatchObject({
      Spec: { TaskTemplate: { ContainerSpec: { Image: 'shop/web:2' } } },
      PreviousSpec: { TaskTemplate: { ContainerSpec: { Image: 'shop/web:1' } } },
      UpdateStatus: { State: 'paused', Message: first.before.UpdateStatus?.Message },
    });
    const tasks: { Slot: number; Status: { State: string } }[] = JSON.parse(first.answers.tasks!);
    const slots = tasks.filter(({ Status }) => Status.State === 'running').map(({ Slot }) => `web.${Slot} shop/web:1`);
    expect(await copy.running()).toEqual(slots.sort());
    expect(await copy.errors()).toContain('No such image: shop/web:2');
    expect(first.notes).toContain('shop/web:2 cannot be pulled');

    const taskIds = 'docker service ps -q -f desired-state=running web';
    const before = (await copy.run(taskIds)).split('\n');
    await copy.run('docker service rollback -d web; sleep 40');
    expect(await copy.state()).toBe('rollback_completed');
    expect(imagesOf(await copy.running())).toEqual(['shop/web:1', 'shop/web:1', 'shop/web:1']);
    expect((await copy.run(taskIds)).split('\n').filter((id) => before.includes(id))).toHaveLength(2);
  });

  it.each([
    ['crash_after=1s --container-label-add swarmscope.exit_code=3', { code: 'crash-loop', figures: { exitCode: 3 } }],
    ['unhealthy=true', { code: 'unhealthy' }],
  ])(
    'keeps the failure of %s, pauses again when resumed, and completes with another image',
    async (setting, finding) => {
      const copy = await watched(CREATE, `docker service update -d --container-label-add swarmscope.${setting} web`);
      await copy.run('sleep 20');
      const { findings = [] } = (await copy.call({ call: 'snapshot' })).snapshot;
      expect(findings.find(({ code }) => code === finding.code)).toMatchObject(finding);
      await copy.run('docker service update -d web; sleep 40');
      expect(await copy.state()).toBe('paused');
      await copy.run('docker service update -d --image shop/web:3 web; sleep 60');
      expect(await copy.state()).toBe('completed');
      expect(imagesOf(await copy.running())).toEqual(['shop/web:3', 'shop/web:3', 'shop/web:3']);
    },
  );

  it('keeps the old task beside the failing one with start-first', async () => {
    const copy = await watched(CREATE, `${MISSING} --update-order start-first`);
    expect(imagesOf(await copy.running())).toEqual(['shop/web:1', 'shop/web:1', 'shop/web:1']);
    expect(await copy.errors()).toContain('No such image');
  });

  it('fails on the same node if the service is global', async () => {
    const copy = await watched(CREATE.replace('--replicas 3', '--mode global'), MISSING);
    const hosts = new Map<string, string>(
      JSON.parse(copy.answers.nodes!).map((node) => [node.ID, node.Description.Hostname]),
    );
    const failed = JSON.parse(copy.answers.tasks!).find((task) => task.Status.State === 'rejected');
    const rejected = await copy.run(
      "docker service ps --format '{{.Node}} {{.Error}}' web | grep 'No such' | cut -d' ' -f1 | sort -u",
    );
    expect(rejected).toBe(hosts.get(failed.NodeID));
    expect(await copy.running()).toHaveLength(2);
  });

  it('keeps old tasks whose spec is older than the previous one', async () => {
    const copy = await watched(CREATE.replace('3', '4'), MISSING, 'docker service update -d --env-add A=1 web');
    expect((await copy.service()).PreviousSpec?.TaskTemplate?.ContainerSpec?.Image).toBe('shop/web:2');
    expect(new Set(imagesOf(await copy.running()))).toEqual(new Set(['shop/web:1']));
  });
});

it('keeps a paused rollback', async () => {
  const repair = 'docker service update -d --image shop/web:3 web';
  const copy = await watched(CREATE, MISSING, repair, 'docker service rollback -d web');
  expect(await copy.state()).toBe('rollback_paused');
  expect(imagesOf(await copy.running())).toEqual(['shop/web:3', 'shop/web:3']);
});

it('keeps the previous spec of a completed update, with the secret that only it uses', async () => {
  const create = `echo x | docker secret create old -; ${CREATE.replace('-q', '-q --secret old')}`;
  const copy = await watched(create, 'docker service update -d --secret-rm old --image shop/web:3 web');
  expect(await copy.state()).toBe('completed');
  await copy.run('docker service rollback -d web; sleep 60');
  expect(imagesOf(await copy.running())).toEqual(['shop/web:1', 'shop/web:1', 'shop/web:1']);
});

it('continues an update that is in progress', async () => {
  const copy = await watched(CREATE, 'docker service update -d --update-delay 50s --image shop/web:3 web');
  expect(await copy.state()).toBe('updating');
  expect(imagesOf(await copy.running())).toContain('shop/web:1');
  await copy.run('sleep 55');
  await copy.run('sleep 55');
  await copy.run('sleep 55');
  expect(await copy.state()).toBe('completed');
  expect(imagesOf(await copy.running())).toEqual(['shop/web:3', 'shop/web:3', 'shop/web:3']);
});

it('keeps the digests if an update changed nothing else', async () => {
  const copy = await watched(
    CREATE,
    `docker service update -d --update-delay 5m --image shop/web:1@sha256:${'a'.repeat(64)} web`,
  );
  const { Spec, PreviousSpec } = await copy.service();
  expect(Spec?.TaskTemplate?.ContainerSpec?.Image).not.toBe(PreviousSpec?.TaskTemplate?.ContainerSpec?.Image);
  expect(await copy.state()).toBe('updating');
});

it('keeps the paused update of pasted output, and says what it cannot know without the tasks', async () => {
  const { nodes, services, tasks } = await original(CREATE, MISSING);
  const plan = async (text: string) => (await connect()({ call: 'read-import', text })).plan;
  const without = await plan(`${nodes}\n${services}`);
  expect(without.notes.join('\n')).toMatch(/tasks of web were not described/);
  const copy = await open(without.start);
  expect(await copy.state()).toBe('paused');
  expect(imagesOf(await copy.running())).toEqual(['shop/web:1', 'shop/web:1', 'shop/web:2']);

  const whole = await open((await plan(`${nodes}\n${services}\n${tasks}`)).start);
  expect(imagesOf(await whole.running())).toEqual(['shop/web:1', 'shop/web:1']);
});
