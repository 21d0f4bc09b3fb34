/** Plays Raft by hand on a whole cluster. */
import { describe, expect, it } from 'vitest';
import { createCluster } from '../images/clusters.ts';
import { readFault } from '../protocol/fault-syntax.ts';
import { Cluster } from './cluster.ts';

class Table {
  cluster;

  constructor(...moves) {
    const hosts = [1, 2, 3].map((n) => ({ name: `node${n}`, address: `192.168.99.10${n}` }));
    const start = { name: 'hand', title: 'hand', seed: 1, profile: 'docker', hosts, services: [] };
    this.cluster = createCluster({ ...start, managers: 3, workers: 0 });
    this.wait(3);
    this.play(...moves);
  }

  play(...moves) {
    for (const move of moves) {
      const result = this.cluster.fault(readFault(move));
      if (!result.ok) throw new Error(`${move}: ${result.error.message}`);
      this.cluster.finishMove();
    }
    return this;
  }

  wait(seconds) {
    this.cluster.advance(this.cluster.now + seconds * 1e6);
    return this;
  }

  raft = (n) => this.cluster.snapshot().machines[n - 1].raft;
  decision = (n) => this.raft(n).arrivals.at(-1).decision;
  roles = () => [1, 2, 3].map((n) => `${this.raft(n).role} ${this.raft(n).term}`);
  waiting = () =>
    this.cluster
      .snapshot()
      .messages.filter(({ raft, dropped }) => raft && !dropped)
      .map(({ from, to, kind }) => `${from.at(-1)}>${to.at(-1)} ${kind.slice(5)}`);
}

const ELECT_NODE3 = ['raft-tick 10', 'raft-drop-all', 'raft-timeout node3', 'raft-deliver-all', 'raft-deliver-all'];

describe('while messages are held', () => {
  it('a delivered vote counts, even in a replay that expects another winner', () => {
    const table = new Table('raft-hold');
    table.cluster.steer({ leader: { node2: [Math.floor(table.cluster.now / 1000)] } });
    expect(table.play(...ELECT_NODE3).roles()[2]).toBe('leader 3');
  });

  it('no Raft timer runs, and none starts an election', () => {
    const table = new Table('raft-hold').wait(120);
    expect(table.roles()).toEqual(['leader 2', 'follower 2', 'follower 2']);
    expect(table.waiting()).toEqual([]);
    expect(table.play('raft-tick 100').roles()).toEqual(['follower 2', 'follower 2', 'follower 2']);
  });

  it('a write makes one named entry, which one copy commits', () => {
    const table = new Table('raft-hold');
    const last = table.raft(1).lastIndex;
    table.play('raft-write node1', 'raft-deliver node1 node2');
    expect(table.raft(2).entries.at(-1)).toMatchObject({ index: last + 1, label: 'x = 1' });
    expect(() => table.play('raft-write node1')).toThrow('one entry at a time');
    table.play('raft-deliver node2 node1');
    expect(table.decision(1)).toMatchObject({ code: 'counts-copies', copies: 2, isCommitted: true });
    expect(table.play('raft-release').wait(30).raft(3).lastIndex).toBe(last + 1);
    expect(table.cluster.snapshot().nodes.find(({ machine }) => machine === 'node1').labels).toEqual({ x: '1' });
  });

  it('a link keeps its order, and at most one heartbeat', () => {
    const table = new Table('raft-hold', 'raft-tick 3', 'raft-write node1', 'raft-tick 3');
    expect(table.waiting()).toEqual(['1>2 append', '1>3 append', '1>2 heartbeat', '1>3 heartbeat']);
    table.play('raft-deliver node1 node2', 'raft-drop node1 node3 2');
    expect(table.waiting()).toEqual(['1>3 append', '1>2 heartbeat', '2>1 append-reply']);
  });

  it('one round handles the messages of a link in their order', () => {
    const table = new Table('raft-hold', 'raft-tick 10', 'power-off node1', 'raft-drop-all', 'power-on node1');
    table.play('raft-timeout node3', 'raft-deliver node3 node2', 'raft-deliver node2 node3', 'raft-deliver-all');
    expect(table.raft(1).arrivals.map(({ decision }) => decision.code)).toEqual(['log-up-to-date', 'log-match']);
  });

  it('a voter says which comparison has decided', () => {
    const table = new Table('raft-hold', 'raft-write node1', 'raft-deliver node1 node2');
    table.play('raft-timeout node3', 'raft-deliver node3 node2');
    expect(table.decision(2)).toMatchObject({ code: 'hears-leader', leader: 'node1' });
    table.play('raft-tick 10', 'raft-timeout node3', 'raft-deliver node3 node2');
    expect(table.decision(2)).toMatchObject({ code: 'log-behind' });
    table.play('raft-deliver node1 node3');
    expect(table.decision(3)).toEqual({ code: 'stale-term', term: 2, current: 4 });
  });

  it('a second leader overwrites an uncommitted entry, also in a restored copy', () => {
    const table = new Table('raft-hold', 'raft-write node1', ...ELECT_NODE3);
    expect(table.roles()).toEqual(['leader 2', 'follower 3', 'leader 3']);
    table.cluster = Cluster.restore(table.cluster.checkpoint(), table.cluster.library);
    expect(table.play('raft-deliver-all').decision(1)).toMatchObject({ code: 'log-match', stored: 1, deleted: 1 });
    expect(table.cluster.snapshot().raftHold.moves).toBe(7);
    expect(table.play('raft-release').wait(60).roles()).toEqual(['follower 3', 'follower 3', 'leader 3']);
  });

  it('a manager starts within its move', () => {
    expect(new Table('raft-hold', 'power-off node2', 'power-on node2').raft(2).role).toBe('follower');
  });
});

it('drops a message in flight, also in a restored copy', () => {
  const table = new Table('link-quality node1 node2 delayMs=3000', 'raft-write node1').wait(0.01);
  table.cluster = Cluster.restore(table.cluster.checkpoint(), table.cluster.library);
  table.play('raft-drop node1 node2').wait(3.1);
  expect(table.raft(2).lastIndex).toBe(table.raft(3).lastIndex - 1);
});

it.each([
  [['raft-timeout node1'], 'has no election timer'],
  [['raft-write node2'], 'not a leader'],
  [['raft-write node1', 'raft-write node1'], 'one entry at a time'],
  [['power-off node2', 'raft-timeout node2'], 'not a running manager'],
  [['raft-tick 1'], 'not held'],
  [['raft-hold', 'raft-hold'], 'already held'],
  [['raft-hold', 'raft-deliver node2 node3'], 'no message waits'],
  [['raft-drop node2 node9'], 'no host named node9'],
])('refuses %j', (moves, reason) => {
  expect(() => new Table(...moves)).toThrow(reason);
});
