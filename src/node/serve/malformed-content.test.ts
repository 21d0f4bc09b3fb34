// @module-tag slow
/** Well-framed messages and requests with one wrong value somewhere inside: the simulation goes on for everyone else. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { PageCall, PageMessage, WorkerMessage } from '../../protocol/worker-messages.ts';
import { readMessage } from './read-message.ts';
import { createSession } from './serve-cluster.ts';

const host = 'node1';
const start = {
  ...scenarioNamed('1+2')!,
  hosts: [{ name: host, address: '192.168.99.101', cpus: 2, memoryBytes: 2 ** 32, labels: { zone: 'a' } }],
  workers: 0,
  services: [{ name: 'web', image: 'nginx', replicas: 1, publish: [{ published: 80, target: 80 }] }],
  files: { 'notes.txt': 'text' },
};
const engine = { labels: { zone: 'a' }, resources: [{ kind: 'gpu', value: 1 }] };
const view = { [SAVED_VIEW_KEY]: 'overview', marks: [{ at: 1, name: 'here' }] };
const post = (path: string, body: unknown, query = {}): PageCall => ({
  call: 'request',
  host,
  request: { method: 'POST', path, query, body },
});

const calls: PageCall[] = [
  { call: 'load', start, paused: true },
  { call: 'run', host, command: 'docker service ls', columns: 80 },
  { call: 'button', request: { kind: 'command', terminal: host, host, command: 'true', queue: 'q' } },
  { call: 'button', request: { kind: 'add-node', terminal: host, role: 'worker', machine: 'node2' } },
  { call: 'request', host, request: { method: 'GET', path: '/tasks', query: { filters: '{}' }, headers: { a: 'b' } } },
  { call: 'fault', fault: { kind: 'partition', machines: ['node3'] } },
  { call: 'fault', fault: { kind: 'daemon-restart', machine: 'node2', engine } },
  { call: 'fault', fault: { kind: 'link-quality', from: host, to: 'node2', delayMs: 5, loss: 0 } },
  { call: 'fault', fault: { kind: 'port-close', machine: 'node2', port: 80, protocol: 'tcp' } },
  { call: 'fault', fault: { kind: 'machine-create', machine: 'node9', address: '192.168.99.9', cpus: 1, engine } },
  {
    call: 'browse',
    channel: 1,
    connect: {
      kind: 'connect',
      target: { host, port: 80, protocol: 'tcp' },
      request: { protocol: 'http', method: 'GET', path: '/', host, headers: { a: 'b' }, body: '' },
      timeoutMs: 100,
    },
  },
  { call: 'load-start', order: { targets: [{ host, port: 80 }], path: '/', perSecond: 2, timeoutMs: 100 } },
  { call: 'load-stop', id: 1 },
  { call: 'editor', editor: 1, question: { ask: 'complete', text: 'a', name: 'a.yml', at: 1 } },
  { call: 'look', target: { at: 1 } },
  { call: 'look', target: { event: 1 } },
  { call: 'look', target: { before: 1 } },
  { call: 'branch', id: 0 },
  { call: 'compare', with: { branch: 1 } },
  { call: 'compare', with: { link: '2.x' } },
  { call: 'what-if', question: { subject: { is: 'history', from: 0, to: 1 }, changes: [], runs: 1 } },
  { call: 'stop-at', conditions: ['leader changes'] },
  { call: 'events', from: 1, limit: 1, object: 'machine:node1' },
  { call: 'make-fit', task: 'web.1', machine: host },
  { call: 'share', view: 'overview', marks: view.marks },
  { call: 'open', moment: { file: '{}' }, otherwise: start },
  { call: 'open', moment: { kept: ['a'] } },
  { call: 'keep' },
  { call: 'undo', floor: 1 },
  { call: 'snapshot', of: { now: 1, eventCount: 1 } },
  { call: 'kept', ask: { text: 'a' } },
  post('/services/create', {
    Name: 'api',
    Labels: { a: 'b' },
    Mode: { Replicated: { Replicas: 1 } },
    UpdateConfig: { Parallelism: 1, Delay: 1, Order: 'start-first' },
    EndpointSpec: { Mode: 'vip', Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 81 }] },
    TaskTemplate: {
      ContainerSpec: {
        Image: 'nginx',
        Env: ['A=b'],
        Args: ['nginx'],
        Mounts: [{ Type: 'volume', Source: 'data', Target: '/data' }],
        Healthcheck: { Test: ['CMD', 'true'], Interval: 1e9 },
      },
      Resources: {
        Reservations: { NanoCPUs: 1e6, GenericResources: [{ NamedResourceSpec: { Kind: 'a', Value: 'b' } }] },
      },
      Placement: { Constraints: ['node.role==manager'], Preferences: [{ Spread: { SpreadDescriptor: 'node.id' } }] },
      RestartPolicy: { Condition: 'any', Delay: 1e9 },
    },
  }),
  post('/networks/create', {
    Name: 'back',
    Driver: 'overlay',
    IPAM: { Config: [{ Subnet: '10.9.0.0/24', Gateway: '10.9.0.1' }] },
  }),
  post('/secrets/create', { Name: 'key', Data: 'YQ==', Labels: { a: 'b' } }),
  post('/containers/create', {
    Image: 'nginx',
    Cmd: ['nginx'],
    ExposedPorts: { '80/tcp': {} },
    HostConfig: { Binds: ['a:/a'], PortBindings: { '80/tcp': [{ HostPort: '82' }] } },
    NetworkingConfig: { EndpointsConfig: { bridge: { Aliases: ['a'] } } },
  }),
  post('/build', { entries: [{ path: 'Dockerfile', text: 'FROM nginx', mode: 0o644 }] }, { t: 'a' }),
];

const messages: PageMessage[] = [
  ...calls.map((call): PageMessage => ({ type: 'call', id: 1, call })),
  { type: 'terminal-open', host, columns: 80, rows: 24 },
  { type: 'terminal-type', host, command: 'ls' },
  { type: 'terminal-drop', host, files: [{ name: 'a', text: 'b' }] },
  { type: 'terminal-move', host, from: 'node2', note: 'moved' },
  { type: 'time', speed: 1, pace: { waiting: true } },
  { type: 'view', entry: 'a', view },
];

type Path = readonly string[];

function pathsIn(value: unknown, path: Path = []): Path[] {
  const inner = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return inner.flatMap(([key, item]) => [[...path, key], ...pathsIn(item, [...path, key])]);
}

function replaced(value: unknown, [key, ...rest]: Path, by: unknown): unknown {
  if (key === undefined) return by;
  const copy = structuredClone(value) as Record<string, unknown>;
  copy[key] = replaced(copy[key], rest, by);
  return copy;
}

const WRONG = [undefined, null, true, -1, 0, 0.5, 1e300, '', '/', 'nobody', 'constructor', [], [null], {}, { a: null }];

const mutations = messages.flatMap((message) =>
  pathsIn(message).flatMap((path) => WRONG.map((invalid) => JSON.stringify(replaced(message, path, invalid)))),
);

/** Sends a message to a new cluster, lets time pass, and returns the crashes that another page received. */
async function crashesAfter(message: PageMessage): Promise<string[]> {
  const session = createSession();
  await session.load({ ...scenarioNamed('1+2')!, services: start.services }, true);
  const crashes: string[] = [];
  let answered: (answer: WorkerMessage) => void = () => undefined;
  const other = session.attach((heard) => {
    if (heard.type === 'crashed') crashes.push(heard.message);
    if (heard.type === 'result' || heard.type === 'failed') answered(heard);
  });
  const ask = (call: PageCall) =>
    new Promise((resolve) => {
      answered = resolve;
      other.receive({ type: 'call', id: 1, call });
    });
  await ask({ call: 'run', host, command: 'true' });
  session.attach(() => undefined).receive(message);
  for (let round = 0; round < 2; round++) {
    await ask({ call: 'advance', seconds: 2 });
    await ask({ call: 'run', host, command: 'docker service ls' });
  }
  other.receive({ type: 'time', playing: false });
  return crashes;
}

async function createContainer(body: unknown) {
  const session = createSession();
  await session.load(start, true);
  return session.openStream(host, { method: 'POST', path: '/containers/create', body }, () => undefined).response;
}

test('the messages that are mutated are themselves accepted unchanged', () => {
  for (const message of messages) expect(readMessage(JSON.stringify(message))).toEqual({ is: 'message', message });
});

test('a call with a wrong argument is told which one', () => {
  const call = { call: 'fault', fault: { kind: 'partition', machines: [null] } };
  expect(readMessage(JSON.stringify({ type: 'call', id: 7, call }))).toEqual({
    is: 'wrong-call',
    id: 7,
    reason: 'fault: machines must be a list of host names, not [null]',
  });
});

test('no page can keep the others waiting for ever', () => {
  const json = '{"type":"call","id":1,"call":{"call":"advance","seconds":1e999}}';
  expect(readMessage(json)).toMatchObject({ is: 'wrong-call', reason: expect.stringContaining('at most') });
});

test('a start that cannot be formed leaves the cluster running', async () => {
  const call: PageCall = { call: 'load', start: { ...start, services: [{ name: '/', image: '' }] } };
  expect(await crashesAfter({ type: 'call', id: 1, call })).toEqual([]);
});

test('a comparison with a broken link leaves the cluster running', async () => {
  const call: PageCall = { call: 'compare', with: { link: '2.x' } };
  expect(await crashesAfter({ type: 'call', id: 1, call })).toEqual([]);
});

test('a machine named like a property of all objects leaves the cluster running', async () => {
  const fault = { kind: 'machine-create', machine: 'constructor', address: '192.168.99.9' } as const;
  expect(await crashesAfter({ type: 'call', id: 1, call: { call: 'fault', fault } })).toEqual([]);
});

test.each(['Interval', 'Timeout', 'StartPeriod', 'StartInterval'])(
  'a health check with a tiny %s is refused, because probes would leave no time for anything else',
  async (field) => {
    const body = { Image: 'nginx', Healthcheck: { Test: ['CMD', 'true'], [field]: 1 } };
    expect(await createContainer(body)).toMatchObject({
      status: 400,
      body: { message: `${field} in Healthcheck cannot be less than 1ms` },
    });
  },
);

test('the files of a bind mount cannot be written to the prototype of all objects', async () => {
  const HostFiles = JSON.parse('{"__proto__":[{"path":"a","text":"b","mode":420}]}');
  expect(await createContainer({ Image: 'nginx', HostFiles })).toMatchObject({ status: 201 });
  expect('/a' in {}).toBe(false);
});

test('each of 30 messages with one wrong value is refused or harmless', async () => {
  const accepted = mutations.map(readMessage).flatMap((reading) => (reading.is === 'message' ? [reading.message] : []));
  await fc.assert(
    fc.property(fc.constantFrom(...accepted), async (message) => {
      expect(await crashesAfter(message)).toEqual([]);
    }),
    { seed: 1, numRuns: 30, endOnFailure: true },
  );
});
