import { describe, expect, it } from 'vitest';
import { testEvent } from '../../../testing/fixtures/protocol/test-event.ts';
import { recentRows, type SequenceInput, sequenceRows } from './sequence.ts';

const message = (type: string, from: string, to: string, departs: number, rest = {}) => ({
  id: departs,
  kind: `raft.${type}`,
  from,
  to,
  departs,
  arrives: departs + 300,
  term: 3,
  ...rest,
});
const lines = (input: Partial<SequenceInput>) =>
  sequenceRows({ managers: ['a', 'b', 'c'], events: [], messages: [], now: 99e6, collapse: true, ...input }).map(
    (row) => ('note' in row ? `${row.node} ${row.note.type}` : `${row.node} ${row.type} ${[...row.peers].join(' ')}`),
  );

const election = [
  testEvent('machine.power-off', {}, { at: 1, machine: 'a' }),
  testEvent('raft.election.started', { term: 3 }, { at: 1000, machine: 'b' }),
  testEvent('net.dropped', { message: 'raft.vote-request', to: 'a' }, { at: 1200, machine: 'b' }),
  testEvent('raft.vote.asked', { candidate: 'b', term: 3 }, { at: 1300, machine: 'c' }),
  testEvent('raft.vote', { voter: 'c', term: 3, granted: true }, { at: 1600, machine: 'b' }),
  testEvent('raft.leader', { term: 3, votes: ['b', 'c'], members: 3 }, { at: 1600, machine: 'b' }),
];
const electionLines = [
  'a killed',
  'b candidate',
  'b vote-request a,lost c,delivered',
  'b vote-reply c,delivered',
  'b leader',
];
const heartbeats = [1e6, 2e6, 3e6].flatMap((at) => [
  message('heartbeat', 'a', 'b', at),
  message('heartbeat', 'a', 'c', at, at === 3e6 ? { dropped: { at, reason: '' } } : {}),
  message('heartbeat-reply', 'b', 'a', at + 300),
]);

describe('the sequence chart', () => {
  it('shows an election from the trace alone', () => {
    expect(lines({ events: election })).toEqual(electionLines);
  });

  it('shows a vote once if it was also logged', () => {
    const messages = [message('vote-reply', 'c', 'b', 1300, { ok: true })];
    const rows = lines({ events: election, messages, collapse: false });
    expect(rows.filter((row) => row.includes('vote-reply'))).toHaveLength(1);
  });

  it.each([
    [{ silentFor: 14 }, ['b silence', 'b candidate']],
    [{ silentFor: 30, lastLeader: 'b' }, ['b candidate']],
    [{ silentFor: 0.2 }, ['b candidate']],
    [{ silentFor: 14, isForced: true }, ['b candidate']],
    [{ silentFor: 14, isHandover: true }, ['b candidate']],
  ])('shows the silence before an election only if that began it: %j', (data, expected) => {
    expect(lines({ events: [testEvent('raft.election.started', data, { machine: 'b' })] })).toEqual(expected);
  });

  it('marks a timeout that the user has caused', () => {
    const events = [testEvent('raft.election.started', { term: 3, isForced: true }, { machine: 'b' })];
    expect(sequenceRows({ managers: ['b'], events, messages: [], now: 99e6, collapse: true })).toMatchObject([
      { note: { isForced: true } },
    ]);
  });

  it('loses the messages that arrive while a manager is stopped', () => {
    const events = [
      testEvent('daemon.stopped', {}, { at: 1, machine: 'b' }),
      testEvent('manager.started', {}, { at: 2100, machine: 'b' }),
    ];
    const messages = [1000, 2000].map((at) => message('heartbeat', 'a', 'b', at));
    expect(lines({ events, messages })).toEqual([
      'b stopped',
      'a heartbeat b,lost',
      'a heartbeat b,delivered',
      'b started',
    ]);
  });

  it('gives each round of pre-votes a row', () => {
    const messages = [1e6, 15e6].flatMap((at) => ['a', 'b'].map((to) => message('pre-vote-request', 'c', to, at)));
    expect(lines({ messages })).toEqual(Array(2).fill('c pre-vote-request a,delivered b,delivered'));
  });

  it('notes what happens to a disk, and keeps the lifeline until the manager starts', () => {
    const events = [
      testEvent('raft.leader', { votes: [] }),
      testEvent('manager.unlock-key', { locks: true }),
      testEvent('manager.unlock-key', { locks: false }),
      testEvent('daemon.stopped'),
      testEvent('disk.swarm-restored', { part: 'identity' }),
      testEvent('disk.swarm-restored', { part: 'raft' }),
      testEvent('swarm.locked'),
      testEvent('swarm.unlock'),
      testEvent('swarm.force-new-cluster'),
    ].map((event) => ({ ...event, machine: 'a' }));
    const rows = sequenceRows({ managers: ['a'], events, messages: [], now: 1, collapse: true });
    expect(rows.map(({ note, lifelines }) => `${note.type} ${lifelines.get('a')}`).join(', ')).toBe(
      'leader leader, new-key leader, stopped down, restored down, locked down, unlocked down, forced down',
    );
  });

  it('collapses heartbeats until one is lost', () => {
    expect(lines({ messages: heartbeats })).toEqual(['a heartbeat b,delivered c,delivered', 'a heartbeat c,lost']);
  });

  it('shows the second attempt after a rejected AppendEntries', () => {
    const messages = [
      message('append', 'a', 'b', 1000),
      message('append-reply', 'b', 'a', 1300, { ok: false }),
      message('append', 'a', 'b', 1600),
      message('append-reply', 'b', 'a', 1900, { ok: true }),
    ];
    const exchange = ['a append b,delivered', 'a append-reply b,delivered'];
    expect(lines({ messages })).toEqual([...exchange, ...exchange]);
  });

  it('shows the reply to a snapshot after the snapshot', () => {
    const messages = [
      message('append-reply', 'b', 'a', 1000, { ok: true }),
      message('snapshot', 'a', 'c', 2000),
      message('append-reply', 'c', 'a', 2300, { ok: true }),
    ];
    expect(lines({ messages })).toEqual([
      'a append-reply b,delivered',
      'a snapshot c,delivered',
      'a append-reply c,delivered',
    ]);
  });

  it("notes each manager's latest snapshot without changing its lifeline", () => {
    const taken = [100, 200].map((index) => testEvent('raft.snapshot', { index }, { at: index * 1e3, machine: 'b' }));
    const events = [...election, ...taken];
    const rows = sequenceRows({ managers: ['a', 'b', 'c'], events, messages: [], now: 99e6, collapse: true });
    expect(rows.slice(electionLines.length)).toMatchObject([{ node: 'b', note: { type: 'snapshot', last: 200 } }]);
    expect(rows.at(-1)?.lifelines.get('b')).toBe('leader');
  });

  it('stamps collapsed commits with the time of the last one', () => {
    const events = [5, 90].map((index) => testEvent('store.commit', { index }, { at: index * 1e6, machine: 'a' }));
    const messages = [message('heartbeat', 'a', 'b', 6e6)];
    const rows = sequenceRows({ managers: ['a', 'b'], events, messages, now: 99e6, collapse: true });
    expect(rows).toMatchObject([{ type: 'heartbeat' }, { at: 90e6, note: { first: 5, last: 90 } }]);
  });

  it('opens on the recent messages, and not on the commits that formed the swarm', () => {
    const events = [9, 12].map((index) => testEvent('store.commit', { index }, { at: index, machine: 'a' }));
    const input = { managers: ['a', 'b'], events, now: 99e6, collapse: true };
    expect(recentRows({ ...input, messages: heartbeats })).toMatchObject([
      { type: 'heartbeat' },
      { type: 'heartbeat-reply' },
    ]);
    expect(recentRows({ ...input, messages: [] })).toEqual([]);
    const single = { ...input, managers: ['a'], messages: [] };
    expect(recentRows(single)).toEqual([]);
    expect(recentRows({ ...single, collapse: false })).toMatchObject([{ note: { last: 9 } }, { note: { last: 12 } }]);
  });

  it('can show every broadcast and reply', () => {
    expect(lines({ messages: heartbeats, collapse: false })).toHaveLength(6);
  });

  it('shows nothing that lies ahead of an earlier moment', () => {
    expect(lines({ messages: heartbeats, now: 1e6 + 100 })).toEqual(['a heartbeat b,in-flight c,in-flight']);
  });
});
