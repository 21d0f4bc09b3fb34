// @module-tag slow
import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import type { ButtonRequest } from '../../protocol/buttons.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { PageCall, PageCallResult, WorkerMessage } from '../../protocol/worker-messages.ts';
import { countUserInputs } from '../../sandbox/history/ambient-clients.ts';
import { createMessageTurn } from '../../sandbox/simulation/message-turn.ts';
import { Screen } from '../../shell/text/screen.ts';
import * as commands from '../commands.ts';
import { type PageConnection, Session } from '../session/session.ts';

await commands.fetchTools();

/** A page on a paused session. */
class Page {
  readonly link: PageConnection;
  readonly #screen = new Screen(200, 200);
  readonly #waiting = new Map<number, (message: WorkerMessage) => void>();

  constructor() {
    this.link = new Session({
      wallNow: () => 0,
      later: (callback) => void setTimeout(callback),
      turn: createMessageTurn(),
      createWorld: (start) => createCluster(start),
      startNamed: scenarioNamed,
      loadCommands: async () => commands,
    }).attach((message) => {
      if (message.type === 'result' || message.type === 'failed') this.#waiting.get(message.id)?.(message);
      if (message.type === 'terminal-output' && message.host === 'node1') this.#screen.write(message.data);
    });
  }

  static async open(start: string, clients = false): Promise<Page> {
    const page = new Page();
    await page.call({ call: 'load', start, paused: true, clients });
    return page;
  }

  call<Kind extends PageCall['call']>(call: Extract<PageCall, { call: Kind }>) {
    return new Promise<Extract<PageCallResult, { call: Kind }>>((resolve, reject) => {
      const id = this.#waiting.size + 1;
      this.#waiting.set(id, (message) =>
        message.type === 'result' ? resolve(message.result as never) : reject(new Error(JSON.stringify(message))),
      );
      this.link.receive({ type: 'call', id, call });
    });
  }

  async press(request: ButtonRequest) {
    return (await this.call<'button'>({ call: 'button', request })).result;
  }

  command(command: string, host = 'node1') {
    return this.press({ kind: 'command', terminal: 'node1', host, command, queue: 'test' });
  }

  addNode(role: 'manager' | 'worker') {
    return this.press({ kind: 'add-node', terminal: 'node1', role });
  }

  async after(seconds: number): Promise<Snapshot> {
    await this.call({ call: 'advance', seconds });
    return (await this.call<'snapshot'>({ call: 'snapshot' })).snapshot;
  }

  async clientsAfter(seconds: number): Promise<LoadView> {
    return (await this.after(seconds)).network!.loads.at(-1)!;
  }

  get terminal(): string[] {
    return this.#screen.lines();
  }
}

describe('buttons', () => {
  test('run in order while time is paused, and keep a half-typed line', async () => {
    const page = await Page.open('first-swarm');
    page.link.receive({ type: 'terminal-input', host: 'node1', data: 'docker no' });
    const before = await page.after(0);
    const results = await Promise.all([7, 8, 9].map((count) => page.command(`docker service scale -d web=${count}`)));
    expect(results.map(({ exit }) => exit)).toEqual([0, 0, 0]);
    const after = await page.after(0);
    expect(after.services[0]?.desired).toBe(9);
    expect(after.now - before.now).toBeLessThan(500_000);
    expect(page.terminal.slice(-3)).toEqual([
      'docker@node1:~$ docker service scale -d web=9',
      'web scaled to 9',
      'docker@node1:~$ docker no',
    ]);
  });

  test('leave a paused terminal able to read at once, and to write without a conflict', async () => {
    const page = await Page.open('first-swarm');
    const type = (line: string) => page.link.receive({ type: 'terminal-input', host: 'node1', data: `${line}\r` });
    await page.command('docker service create -d --name a -p 81:80 nginx');
    type("docker images --format 'found {{.Repository}}'");
    await expect.poll(() => page.terminal.join('\n'), { timeout: 20_000 }).toMatch(/^found nginx/m);
    type('docker service scale -d a=2');
    await page.after(1);
    expect(page.terminal).toContain('a scaled to 2');
  });

  test('run on another host while the terminal is busy', async () => {
    const page = await Page.open('first-swarm');
    page.link.receive({ type: 'terminal-type', host: 'node1', command: 'sleep 600' });
    await page.after(1);
    expect(await page.command('hostname', 'node4')).toEqual({ exit: 0, output: 'node4' });
    expect(page.terminal.slice(-2)).toEqual(['docker@node1:~$ docker-machine ssh node4 hostname', 'node4']);
    await page.command('echo | hostname', 'node4');
    expect(page.terminal.slice(-2)).toEqual(["docker@node1:~$ docker-machine ssh node4 'echo | hostname'", 'node4']);
  });

  test('say that they are waiting when the swarm does not answer', async () => {
    const page = await Page.open('first-swarm');
    for (const machine of ['node2', 'node3']) await page.call({ call: 'fault', fault: { kind: 'power-off', machine } });
    const scaled = page.command('docker service scale -d web=7');
    await page.after(2);
    expect(page.terminal.join('\n')).toContain('Still waiting for node1 to answer');
    await page.after(60);
    expect((await scaled).exit).toBe(1);
  });

  test('add several nodes at once', async () => {
    const page = await Page.open('first-swarm');
    await Promise.all([page.addNode('worker'), page.addNode('manager')]);
    const { nodes } = await page.after(5);
    const added = nodes
      .filter(({ machine }) => machine > 'node5')
      .map((node) => `${node.machine} ${node.role} ${node.state}`);
    expect(added.sort()).toEqual(['node6 worker ready', 'node7 manager ready']);
  });

  test.each([
    ['manager', ['node6 manager']],
    ['worker', ['node1 manager', 'node6 worker']],
  ] as const)('adding a %s initialises a swarm where there is none', async (role, expected) => {
    const page = await Page.open('blank');
    expect((await page.addNode(role)).exit).toBe(0);
    const { nodes } = await page.after(5);
    expect(nodes.map((node) => `${node.machine} ${node.role}`).sort()).toEqual(expected);
  });

  test('say why a node cannot join', async () => {
    const page = await Page.open('1+2');
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
    expect(await page.addNode('worker')).toEqual({
      exit: 1,
      output: 'node4 cannot join the swarm: no manager is running.',
    });
  });
});

describe('ambient clients', () => {
  test('start only when asked for and when a port is published', async () => {
    expect((await (await Page.open('first-swarm')).after(1)).network?.loads).toEqual([]);
    expect((await (await Page.open('3+2', true)).after(1)).network?.loads).toEqual([]);
  });

  test('emit no events, and are listed after other loads', async () => {
    const page = await Page.open('voting-app', true);
    const quiet = await Page.open('voting-app');
    const [snapshot, without] = [await page.after(20), await quiet.after(20)];
    expect(snapshot.eventCount - without.eventCount).toBeLessThan(10);
    expect(snapshot.network?.loads).toMatchObject([{ ambient: true, answered: 40, failed: 0 }]);
    const order = { targets: [{ host: 'node1', port: 80 }], path: '/', perSecond: 5, timeoutMs: 1000 };
    const { id } = await page.call<'load-start'>({ call: 'load-start', order });
    expect((await page.after(1)).network?.loads[0]?.id).toBe(id);
  });

  test('fail until the swarm has recovered from a dead node', async () => {
    const page = await Page.open('first-swarm', true);
    await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node4' } });
    const recovered = await page.clientsAfter(60);
    expect(recovered.failed).toBeGreaterThan(0);
    expect(recovered.targets.map(({ host }) => host)).toEqual(['node1', 'node2', 'node3', 'node5']);
    expect((await page.clientsAfter(20)).failed).toBe(recovered.failed);
  });

  test('follow new nodes and ports, change their rate, and replay from a saved session', async () => {
    const page = await Page.open('first-swarm', true);
    await page.after(2);
    await page.addNode('worker');
    await page.command('docker service create -d --name api -p 8080:80 nginx:1.26');
    await page.call({ call: 'load-start', order: ambientOrder(20) });
    const { network } = await page.after(30);
    expect(network?.loads).toMatchObject([{ perSecond: 20 }]);
    expect((await page.clientsAfter(10)).failed).toBe(network?.loads[0]?.failed);
    expect(network?.loads[0]?.targets).toHaveLength(12);
    const { file, hash } = await page.call<'share'>({ call: 'share', view: 'cluster' });
    expect(await new Page().call<'open'>({ call: 'open', moment: { file } })).toMatchObject({ failure: null, hash });
  });

  test('do not count as work worth saving', () => {
    const start = { kind: 'load-start', order: ambientOrder(2) } as const;
    expect(countUserInputs([start, { kind: 'abandon' }])).toBe(0);
    expect(countUserInputs([start, start])).toBe(1);
  });
});

test('a global job that no node is eligible for wants no tasks', async () => {
  const page = await Page.open('3+2');
  await page.command(
    'docker service create -d --name job --mode global-job --constraint node.labels.a==b --label tier=db alpine true',
  );
  expect((await page.after(5)).services).toMatchObject([{ desired: 0, completed: 0, labels: { tier: 'db' } }]);
});
