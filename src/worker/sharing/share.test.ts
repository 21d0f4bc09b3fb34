// @module-tag slow
/** A link or file restores the same state on another machine, and invalid ones are rejected with a clear message. */

import { describe, expect, test } from 'vitest';
import type { Cluster } from '../../engine/cluster.ts';
import { createCluster } from '../../images/clusters.ts';
import { ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import type { Start } from '../../protocol/start.ts';
import type { PageCall, PageCallResult, WorkerMessage } from '../../protocol/worker-messages.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { InvalidSessionError, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import { readSessionFile } from '../../sandbox/saved/session-file.ts';
import { createMessageTurn } from '../../sandbox/simulation/message-turn.ts';
import * as commands from '../commands.ts';
import { type PageConnection, Session } from '../session/session.ts';

await commands.fetchTools();

const start: Start = {
  name: 'test',
  title: 'Three managers',
  seed: 7,
  profile: 'docker',
  hosts: [1, 2, 3].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` })),
  managers: 3,
  workers: 0,
  services: [{ name: 'web', image: 'nginx:1.26', replicas: 3 }],
};

/** A page on a machine of its own. */
class Page {
  world: Cluster | null = null;
  readonly received: WorkerMessage[] = [];
  readonly #line: PageConnection;
  readonly #turn = createMessageTurn();
  #nextCall = 1;

  constructor() {
    const session = new Session({
      wallNow: () => performance.now(),
      later: () => {},
      turn: this.#turn,
      createWorld: (given) => {
        this.world = createCluster(given);
        return this.world;
      },
      startNamed: (name) => (name === 'test' ? start : null),
      loadCommands: async () => commands,
    });
    this.#line = session.attach((message) => this.received.push(message));
    this.#line.receive({ type: 'time', playing: false });
  }

  async call<Kind extends PageCall['call']>(call: Extract<PageCall, { call: Kind }>) {
    const id = this.#nextCall++;
    this.#line.receive({ type: 'call', id, call });
    for (;;) {
      const answer = this.received.find(
        (message) => (message.type === 'result' || message.type === 'failed') && message.id === id,
      );
      if (answer?.type === 'failed') throw new Error(answer.message);
      if (answer?.type === 'result') return answer.result as Extract<PageCallResult, { call: Kind }>;
      await this.#turn();
    }
  }

  pause(): void {
    this.#line.receive({ type: 'time', playing: false });
  }
}

/** Runs forty seconds with a typed command and a leader failure. */
async function eventful(): Promise<Page> {
  const page = new Page();
  await page.call({ call: 'load', start: 'test' });
  page.pause();
  await page.call({ call: 'run', host: 'node2', command: 'docker service scale web=5' });
  await page.call({ call: 'fault', fault: { kind: 'power-off', machine: 'node1' } });
  await page.call({ call: 'advance', seconds: 40 });
  return page;
}

const share = (page: Page) => page.call({ call: 'share', view: 'raft' });

describe('a shared session', () => {
  test.each(['link', 'file'] as const)(
    'by %s restores the same state elsewhere, and continues the same way',
    async (way) => {
      const here = await eventful();
      const shared = await share(here);
      const there = new Page();
      const moment = way === 'link' ? { link: shared.link } : { file: shared.file };
      const opened = await there.call({ call: 'open', moment });
      expect(opened).toMatchObject({ failure: null, view: 'raft', hash: shared.hash });
      const { snapshot } = await there.call({ call: 'snapshot' });
      expect(snapshot).toEqual((await here.call({ call: 'snapshot' })).snapshot);
      for (const page of [here, there]) await page.call({ call: 'advance', seconds: 20 });
      expect((await share(there)).hash).toBe((await share(here)).hash);
      const result = await there.call({ call: 'run', host: 'node2', command: 'docker node ls' });
      expect(result.result.screen).toMatch(/node1 +Down/);
    },
  );

  test('can be shared from the past, and can be rewound', async () => {
    const here = await eventful();
    await here.call({ call: 'look', target: { at: 20_000_000 } });
    const { snapshot } = await here.call({ call: 'snapshot' });
    const { link } = await share(here);
    const there = new Page();
    await there.call({ call: 'open', moment: { link } });
    expect((await there.call({ call: 'snapshot' })).snapshot).toEqual(snapshot);
    await there.call({ call: 'look', target: { at: 9_000_000 } });
    await here.call({ call: 'look', target: { at: 9_000_000 } });
    expect((await there.call({ call: 'snapshot' })).snapshot).toEqual((await here.call({ call: 'snapshot' })).snapshot);
  });

  test('includes the bookmarks before its time', async () => {
    const here = await eventful();
    const before = { at: 12_000_000, name: 'before the storm' };
    const marks = [before, { at: 900_000_000, name: 'never seen' }];
    const { link } = await here.call({ call: 'share', view: '', marks });
    expect(await new Page().call({ call: 'open', moment: { link } })).toMatchObject({ failure: null, marks: [before] });
  });

  test('takes a few kilobytes', async () => {
    const { link } = await share(await eventful());
    expect(link.length).toBeLessThan(4000);
    expect(link).toMatch(/^2\.[\w-]+$/);
  });

  test('opens although its event hash differs', async () => {
    const here = await eventful();
    const moment = JSON.parse((await share(here)).file) as SavedSession;
    const link = await encodeLink({ ...moment, hash: 'another' });
    const opened = await new Page().call({ call: 'open', moment: { link } });
    expect(opened).toMatchObject({ failure: null, replay: { match: 'same', differences: [] } });
  });

  test('that is broken falls back to a new cluster', async () => {
    const page = new Page();
    const { failure } = await page.call({ call: 'open', moment: { link: '1.!!' }, otherwise: start });
    expect(failure).toContain('broken');
    expect((await page.call({ call: 'snapshot' })).snapshot.machines).toHaveLength(3);
  });

  test('whose inputs have no effect opens and says what differs', async () => {
    const moment = JSON.parse((await share(await eventful())).file) as SavedSession;
    const inputs = moment.inputs.map((input) =>
      input.kind === 'request' ? { ...input, host: 'nowhere', request: { ...input.request, body: 5 } } : input,
    );
    const { replay } = await new Page().call({
      call: 'open',
      moment: { file: JSON.stringify({ ...moment, inputs }) },
      otherwise: start,
    });
    expect(replay?.differences).toContainEqual(expect.objectContaining({ code: 'service', name: 'web' }));
  });
});

const outcome = { engine: ENGINE_VERSION, decisions: {}, rejected: [] };
const whole: SavedSession = { swarmscope: 2, start, inputs: [], at: 5_000_000, executed: 10, hash: 'x', outcome };

const firstBranch = { id: 1, from: null, shared: 0, inputs: [], at: 5_000_000, executed: 10, hash: 'x' };
const fork = { branch: 1, at: 1, executed: 1, inputs: 0 };

describe('a large session is read', () => {
  const order = { targets: [{ host: 'node1', port: 80 }], path: '/', perSecond: 5, timeoutMs: 86_400_000 };
  const times = (length: number, input: object): object[] =>
    Array.from({ length }, () => ({ at: 1, after: 1, ...input }));
  const forks = Array.from({ length: 1000 }, (_, index) => ({ ...firstBranch, id: index + 2, from: fork }));
  const request = { method: 'POST', path: '/networks/create', body: {} };
  test.each<[string, object]>([
    ['a month', { at: 30 * 24 * 3600 * 1e6 }],
    ['sixty load generators', { inputs: times(60, { kind: 'load-start', order }) }],
    ['1,001 branches', { branch: 1, branches: [firstBranch, ...forks] }],
    ['1,001 bookmarks with long names', { marks: Array(1001).fill({ at: 1, name: 'a'.repeat(201) }) }],
    ['an import of 1,001 objects', { start: { ...start, requests: Array(1001).fill(request) } }],
    ['42 MB that were piped into a command', { inputs: times(21, { kind: 'input', id: 1, text: 'a'.repeat(2e6) }) }],
  ])('with %s', async (_, change) => {
    const session = { ...whole, ...change };
    expect(readSessionFile(JSON.stringify(session)).inputs).toHaveLength(session.inputs.length);
    expect((await decodeLink(await encodeLink(session))).inputs).toHaveLength(session.inputs.length);
  });

  test("with more inputs than a recording holds, as a student's run on another engine can have", () => {
    const inputs = times(50_001, { kind: 'abandon' });
    expect(readSessionFile(JSON.stringify({ ...whole, inputs })).inputs).toHaveLength(inputs.length);
  });
});

describe('invalid sessions', () => {
  test.each<[string, unknown, string]>([
    ['no JSON', 'hello', 'cannot be read'],
    ['something else', { a: 1 }, 'not a cluster saved by Swarmscope'],
    ['a later form', { ...whole, swarmscope: 3 }, 'another version'],
    ['a part of one', { swarmscope: 1, start }, 'parts of it are missing'],
    ['no hosts', { ...whole, start: { ...start, hosts: [] } }, 'parts of it are missing'],
    [
      'a million tasks',
      { ...whole, start: { ...start, services: [{ name: 'a', image: 'b', replicas: 1e6 }] } },
      'parts',
    ],
    ['a shown branch that is not there', { ...whole, branches: [firstBranch], branch: 2 }, 'parts'],
    [
      'a branch that forks from a later one',
      { ...whole, branch: 1, branches: [firstBranch, { ...firstBranch, id: 2, from: { ...fork, branch: 2 } }] },
      'parts',
    ],
    [
      'a fork after more inputs than there are',
      { ...whole, branch: 1, branches: [firstBranch, { ...firstBranch, id: 2, from: { ...fork, inputs: 1 } }] },
      'parts',
    ],
    ['an incomplete summary', { ...whole, outcome: { engine: 1, decisions: {}, rejected: [], summary: {} } }, 'parts'],
    ['a decision out of reach', { ...whole, start: { ...start, decisions: { ids: { web: [1e12] } } } }, 'parts'],
    ['inputs of no kind', { ...whole, inputs: [{ at: 1, after: 1, kind: 'eval' }] }, 'is invalid'],
    ['inputs after its end', { ...whole, inputs: [{ at: 9e6, after: 1, kind: 'abandon' }] }, 'is invalid'],
  ])('%s', (_, value, words) => {
    const text = typeof value === 'string' ? value : JSON.stringify(value);
    expect(() => readSessionFile(text)).toThrow(InvalidSessionError);
    expect(() => readSessionFile(text)).toThrow(words);
  });

  test.each([
    ['', 'contains no cluster'],
    ['x'.repeat(50), 'contains no cluster'],
    ['3.AAAA', 'another version'],
    ['2.AAAA', 'broken'],
    ['1.', 'broken'],
    ['1.AAAA', 'broken'],
    ['1.%%%', 'broken'],
  ])('the link %j', async (link, words) => {
    await expect(decodeLink(link)).rejects.toThrow(words);
  });

  /** Builds a link with these input columns. */
  const withColumns = async (form: string, inputs: unknown): Promise<string> => {
    const text = new Blob([JSON.stringify({ ...whole, inputs })]).stream();
    const packed = await new Response(text.pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer();
    const letters = btoa(String.fromCharCode(...new Uint8Array(packed)));
    return `${form}.${letters.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
  };

  test.each<[string, unknown]>([
    ['none', 7],
    ['one that is missing', { what: [], of: [], at: [], after: [] }],
    ['places of nothing', { what: [], of: [0], at: [1], after: [1], id: [null] }],
    ['too short ones', { what: [{ kind: 'abandon' }], of: [0, 0], at: [1], after: [1], id: [null] }],
    ['time that runs back', { what: [{ kind: 'abandon' }], of: [0, 0], at: [2, -1], after: [1, 1], id: [null, null] }],
    [
      'a large one, named often',
      {
        what: [{ kind: 'abandon', text: 'a'.repeat(1_000_000) }],
        of: Array(1000).fill(0),
        at: Array(1000).fill(0),
        after: Array(1000).fill(0),
        id: Array(1000).fill(null),
      },
    ],
  ])('a link with columns: %s', async (_, inputs) => {
    await expect(decodeLink(await withColumns('2', inputs))).rejects.toThrow(InvalidSessionError);
  });

  test('a format 1 link, without columns, still opens', async () => {
    const inputs: SavedSession['inputs'] = [{ at: 5, after: 2, kind: 'abandon' } as SavedSession['inputs'][number]];
    expect(await decodeLink(await withColumns('1', inputs))).toEqual({ ...whole, inputs });
  });

  test('a command that waits adds little to a link', async () => {
    const ask = (index: number): SavedSession['inputs'][number] => ({
      at: 1_000_000 + index * 60_000,
      after: index * 4,
      kind: 'request',
      id: index + 1,
      host: 'node1',
      request: { method: 'GET', path: ['/services/zpizwxddlmkudz54xqvljr8cw', '/tasks', '/nodes'][index % 3]! },
    });
    const inputs = Array.from({ length: 60 }, (_, index) => ask(index));
    const link = await encodeLink({ ...whole, inputs });
    expect(link.length - (await encodeLink(whole)).length).toBeLessThan(300);
    expect(await decodeLink(link)).toEqual({ ...whole, inputs });
  });

  test('a truncated link', async () => {
    const link = await encodeLink(whole);
    await expect(decodeLink(link.slice(0, -20))).rejects.toThrow('broken');
    expect(await decodeLink(link)).toEqual(whole);
  });

  test('a link that decompresses beyond the size limit', async () => {
    const link = await encodeLink({ ...whole, hash: 'a'.repeat(45_000_000) }).catch((error: Error) => error.message);
    expect(link.length).toBeLessThan(200_000);
    await expect(decodeLink(link)).rejects.toThrow(InvalidSessionError);
  });
});

test('a host that a fault created keeps its files and its network in saved work, and has a shell before its removal', async () => {
  const [first, second] = [new Page(), new Page()];
  const run = async (page: Page, host: string, command: string) =>
    (await page.call<'run'>({ call: 'run', host, command })).result;
  await first.call({ call: 'load', start: 'test', paused: true });
  await run(first, 'node1', 'ping -c 1 node2');
  for (const [machine, address] of [
    ['kept', '192.168.99.150'],
    ['gone', '192.168.99.151'],
  ] as const)
    await first.call({ call: 'fault', fault: { kind: 'machine-create', machine, address } });
  await run(first, 'kept', 'echo mine > note; sleep 10');
  const { now } = await first.call<'moment'>({ call: 'moment' });
  await first.call({ call: 'advance', seconds: 1 });
  await first.call({ call: 'fault', fault: { kind: 'machine-remove', machine: 'gone' } });
  const { file } = await first.call<'share'>({ call: 'share', view: 'overview', privateValues: true });
  await second.call({ call: 'open', moment: { file } });
  second.pause();
  expect((await run(second, 'kept', 'cat note')).screen).toBe('mine');
  expect((await run(second, 'node1', 'ping -c 1 kept')).exit).toBe(0);
  await second.call({ call: 'look', target: { at: now } });
  expect((await run(second, 'gone', 'hostname')).screen).toBe('gone');
});
