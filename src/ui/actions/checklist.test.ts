import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useCluster } from '../state/cluster-store.ts';
import { keepChecking } from './checklist.ts';

const worker = vi.hoisted(() => ({ tickets: [] as number[] }));

vi.mock(import('../state/worker-client.ts'), async (original) => ({
  ...(await original()),
  call: async ({ ticket }) => {
    worker.tickets.push(ticket);
    return { checklist: { stack: 'shop', host: 'node1', project: {}, verdicts: [] } };
  },
}));

let deployments = 0;
let stop: () => void;

/** Returns the tickets with which the worker is called after this has happened. */
async function after(kinds: Record<string, object>, more = {}): Promise<number[]> {
  const { snapshot, events } = useCluster.getState();
  const added = Object.entries(kinds).map(([kind, data], at) => ({
    id: events.list.length + at + 1,
    at: 0,
    kind,
    data,
  }));
  const list = [...events.list, ...added];
  worker.tickets = [];
  useCluster.setState({ events: { ...events, list }, snapshot: { ...snapshot, eventCount: list.length, ...more } });
  await vi.runAllTimersAsync();
  return worker.tickets;
}

beforeEach(async () => {
  vi.useFakeTimers();
  stop = keepChecking();
  await after({}, { now: 0, machines: [], commands: { file: { at: ++deployments } } });
});

afterEach(() => {
  stop();
  vi.useRealTimers();
});

test.each([
  ['input.fault', { kind: 'power-on' }],
  ['node.state', { state: 'ready', from: 'down' }],
  ['node.availability', {}],
])('the verdicts are renewed after %s %j', async (kind, data) => {
  const [old] = worker.tickets;
  expect((await after({ [kind]: data }))[0]).toBeGreaterThan(old);
});

test('a crashed task renews nothing, and a request is added to the same test', async () => {
  const [ticket] = worker.tickets;
  expect(await after({ 'input.fault': { kind: 'container-crash' }, 'task.created': {} })).toEqual([]);
  expect(await after({}, { typedRequest: { endedAt: 5 } })).toEqual([ticket]);
});
