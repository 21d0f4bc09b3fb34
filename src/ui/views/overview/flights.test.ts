import { describe, expect, it } from 'vitest';
import type { RequestView } from '../../../protocol/network-view.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { layoutOf, testCluster, web } from '../../../testing/fixtures/ui/overview.ts';
import { messageOf } from '../../../testing/fixtures/ui/snapshots.ts';
import { Flights, hasArrived } from './flights.ts';

const cluster = testCluster(3, 2, web(5));
const layout = layoutOf(cluster)!;
const { now } = cluster;

function flightsOf(messages: MessageView[], changes: Partial<RequestView>[] = []): Flights {
  const requests = changes.map(
    (change, index): RequestView => ({
      id: index + 1,
      kind: 'load',
      origin: { kind: 'outside' },
      target: { host: 'node2', port: 80, protocol: 'tcp' },
      title: 'GET /',
      entry: 'node2',
      entered: true,
      network: null,
      server: { machine: 'node4', container: 'c-web.4' },
      lostTowards: null,
      status: 200,
      failure: null,
      endedAt: now,
      ...change,
    }),
  );
  const flights = new Flights(layout);
  flights.take({ ...cluster, messages, network: { ...cluster.network!, requests } }, 1);
  return flights;
}

describe('Raft messages in the Overview', () => {
  it('are never drawn ahead of where they really are', () => {
    const flights = flightsOf([messageOf('raft.vote-request', 'node1', 'node2', now, now + 400, { term: 4 })]);
    flights.advance(5000, now + 100);
    expect(flights.list).toMatchObject([{ label: 'RequestVote, term 4', progress: 0.25 }]);
  });

  it('are slowed down enough to be seen', () => {
    const flights = flightsOf([messageOf('raft.heartbeat', 'node2', 'node1', now - 200, now)]);
    flights.advance(400, now + 400_000);
    expect(flights.list[0]?.progress).toBe(0.5);
    flights.advance(400, now + 800_000);
    expect(flights.list).toEqual([]);
  });

  it('keep a vote back until its request has arrived on screen', () => {
    const flights = flightsOf([
      messageOf('raft.vote-request', 'node1', 'node2', now - 400, now - 200),
      messageOf('raft.vote-reply', 'node2', 'node1', now - 200, now, { ok: true }),
    ]);
    flights.advance(100, now);
    expect(flights.list[1]).toMatchObject({ label: 'Vote granted', progress: 0 });
    for (let frame = 0; frame < 12; frame++) flights.advance(100, now);
    expect(flights.list).toHaveLength(1);
    expect(flights.list[0]!.progress).toBeGreaterThan(0);
  });

  it('end short of their destination when they are dropped', () => {
    const dropped = { at: now, reason: 'cut' };
    const flights = flightsOf([messageOf('raft.heartbeat', 'node2', 'node1', now - 200, now, { dropped })]);
    flights.advance(500, now);
    expect(flights.list[0]).toMatchObject({ failed: true });
    expect(hasArrived(flights.list[0]!)).toBe(true);
    expect(flights.list[0]!.progress).toBeLessThan(0.7);
  });
});

describe('requests in the Overview', () => {
  it('go from the clients through the dialled port to the task that answered', () => {
    const { route, outcome } = flightsOf([], [{}]).list[0]!;
    expect(outcome).toBe('200 OK from web.4');
    expect(route.line[0]).toEqual(layout.clients);
    expect(route.line).toContainEqual(layout.cards.get('node2')!.port);
    expect(route.target).toBe(layout.cards.get('node4')!.tiles[0]);
  });

  it('fail in front of a node that they never entered', () => {
    const [flight] = flightsOf([], [{ entered: false, server: null, failure: 'timed out' }]).list;
    const { port, row } = layout.cards.get('node2')!;
    expect(flight).toMatchObject({ failed: true, outcome: 'timed out' });
    expect(flight!.route.line.at(-1)).toEqual({ x: port.x, y: row.clientLine });
  });

  it('fail on the ingress line at the node to which they were forwarded', () => {
    const [flight] = flightsOf([], [{ server: null, lostTowards: 'node5', failure: 'timed out' }]).list;
    const { port, row } = layout.cards.get('node5')!;
    expect(flight!.route.line.at(-1)).toEqual({ x: port.x, y: row.lines.get('ingress') });
  });

  it('are sampled, with room kept for a failure and for a typed request', () => {
    const crowd = Array.from({ length: 20 }, () => ({}));
    const { list } = flightsOf([], [...crowd, { server: null, failure: 'connection refused' }, { kind: 'typed' }]);
    expect(list.map(({ label, outcome, failed }) => label || (failed ? outcome : ''))).toEqual([
      'GET / → web.4',
      '',
      '',
      '',
      'refused',
      'GET / → web.4',
    ]);
  });

  it('are not drawn long after they ended', () => {
    expect(flightsOf([], [{ endedAt: now - 10e6 }]).list).toEqual([]);
  });
});

describe('a message that a follower relays', () => {
  const leg = (kind, from, to, more = {}) => messageOf(kind, from, to, now - 200, now, more);
  const newTasks = [cluster.tasks[0].id];

  it('is drawn once, between the leader and the agent', () => {
    const { list } = flightsOf([
      leg('dispatcher.assignments', 'node2', 'node1', { newTasks, agent: 'node4' }),
      leg('dispatcher.assignments', 'node1', 'node4', { newTasks }),
      leg('dispatcher.heartbeat', 'node5', 'node1'),
      leg('dispatcher.heartbeat', 'node1', 'node2', { agent: 'node5' }),
    ]);
    expect(list).toMatchObject([
      { label: 'new web.1', source: { from: 'node2', to: 'node4' } },
      { kind: 'node-heartbeat', source: { from: 'node5', to: 'node2' } },
    ]);
  });

  it("is drawn if it is for the follower's own agent, and so has only one leg", () => {
    const { list } = flightsOf([leg('dispatcher.assignments', 'node2', 'node1', { newTasks, agent: 'node1' })]);
    expect(list).toMatchObject([{ source: { from: 'node2', to: 'node1' } }]);
  });

  it('ends once time has jumped past the start of its task, but not because time plays fast', () => {
    const flights = flightsOf([leg('dispatcher.assignments', 'node2', 'node1', { newTasks })]);
    flights.dropFulfilled({ ...cluster, now: now + 4e6 }, 10);
    expect(flights.list).toHaveLength(1);
    flights.dropFulfilled({ ...cluster, now: now + 4e6 }, 1);
    expect(flights.list).toEqual([]);
  });

  it('does not arrive if its first leg is lost', () => {
    const dropped = { at: now, reason: 'cut' };
    const { list } = flightsOf([
      leg('dispatcher.assignments', 'node2', 'node1', { newTasks, agent: 'node4', dropped }),
    ]);
    expect(list).toMatchObject([{ failed: true, source: { to: 'node4' } }]);
  });
});
