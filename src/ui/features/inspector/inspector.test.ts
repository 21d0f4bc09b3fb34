import { describe, expect, it } from 'vitest';
import { electionOf } from '../../../diagnosis/why/elections.ts';
import { walkCauses, withDecision, withoutSmallSteps } from '../../../diagnosis/why/why-chain.ts';
import { ledBy } from '../../../testing/fixtures/protocol/led-by.ts';
import { testEvent } from '../../../testing/fixtures/protocol/test-event.ts';
import { filterEvents } from '../../views/shared/events/filter-events.ts';
import { jsonRequest } from './subject.ts';

const event = (id, cause, kind = 'task.state', data = {}, rest = {}) =>
  testEvent(kind, data, { id, at: id, cause, ...rest });
const ids = (events) => events.map(({ id }) => id);

describe('the chain of causes', () => {
  const events = [event(1, 0, 'input.fault'), event(3, 1), event(4, 3), event(9, 4)];
  const find = async (id) => events.find((one) => one.id === id) ?? null;

  it('goes back to the input, oldest first', async () => {
    expect(ids(await walkCauses(event(12, 9), find))).toEqual([1, 3, 4, 9, 12]);
  });
  it('ends at an event that has left the log', async () => {
    expect(ids(await walkCauses(event(12, 8), find))).toEqual([12]);
  });
  it('does not follow a cycle', async () => {
    expect(ids(await walkCauses(event(5, 7), async () => event(7, 5)))).toEqual([5]);
  });
  it('hides routine steps, but never its ends', () => {
    const chain = [1, 2, 3, 4, 5, 6].map((id) => event(id, id - 1));
    expect(ids(withoutSmallSteps(chain, ({ id }) => id === 4))).toEqual([1, 4, 6]);
  });
  it("includes the scheduler's decision only with the task's creation", () => {
    const [created, decision] = [event(2, 1, 'task.created'), event(3, 1, 'scheduler.decision')];
    expect(ids(withDecision([event(1, 0), created, event(5, 1)], [created, decision]))).toEqual([1, 2, 3, 5]);
    expect(ids(withDecision([event(4, 0), event(5, 4)], [created, decision]))).toEqual([4, 5]);
  });
});

describe('the event log', () => {
  const rows = (list, filter = {}, textOf = ({ id }) => `sentence ${id}`) =>
    filterEvents(list, { text: '', lane: 'all', ...filter }, textOf, 200).map(({ event: { id }, times }) =>
      times > 1 ? `${id}×${times}` : id,
    );
  const list = [
    event(1, 0, 'input.fault', {}, { machine: 'node1' }),
    event(2, 1, 'raft.vote', {}, { machine: 'node2' }),
    event(3, 1, 'task.state', { state: 'running' }, { objects: ['task:t1'] }),
  ];

  it('puts the newest first', () => expect(rows(list)).toEqual([3, 2, 1]));
  it('filters by category', () => expect(rows(list, { lane: 'raft' })).toEqual([2]));
  it('finds a category by its name', () => expect(rows(list, { text: 'your actions' })).toEqual([1]));
  it('lists a range oldest first, and each event in one of the ranges that adjoin', () => {
    const timed = list.map((one) => ({ ...one, at: one.id * 10 }));
    const ranges = [{ after: 0, upTo: 1 }, { after: 1, until: 30 }, { after: 1, from: 30 }, { after: 0 }];
    expect(ranges.map((range) => rows(timed, { range }))).toEqual([[1], [2], [3], [1, 2, 3]]);
  });
  it('filters by object', () => expect(rows(list, { objects: ['task:t1'] })).toEqual([3]));
  it('requires every search word in the sentence, the kind or the host', () => {
    expect(rows(list, { text: 'Vote NODE2' })).toEqual([2]);
    expect(rows(list, { text: 'sentence 3' })).toEqual([3]);
    expect(rows(list, { text: 'vote node1' })).toEqual([]);
  });
  it('counts repetitions', () => {
    const lost = [1, 2, 3, 4, 5].map((id) => event(id, 0, 'net.dropped'));
    expect(rows(lost, { showsRoutine: true }, ({ id }) => (id === 3 ? 'other' : 'lost'))).toEqual(['5×4', 3]);
  });
  it('folds the same gossip on every node into one row', () => {
    const news = [1, 2, 3].map((id) => event(id, 0, 'gossip.member.failed', { machine: 'node9', before: 'suspect' }));
    expect(rows(news)).toEqual(['3×3']);
  });
  it('keeps a fault in sight under any amount of traffic', () => {
    const kinds = ['packet.opened', 'packet.hop', 'packet.answered', 'net.dropped'];
    const traffic = Array.from({ length: 1000 }, (_, index) => event(index + 2, 0, kinds[index % 4]));
    const all = [event(1, 0, 'input.fault'), ...traffic, event(1002, 0, 'packet.failed')];
    expect(rows(all)).toEqual([1002, 1]);
    expect(rows(all, { showsRoutine: true })).toHaveLength(200);
    expect(rows(all, { text: 'packet.hop 999' })).toEqual([999]);
  });
});

describe('the JSON request', () => {
  const snapshot = { ...ledBy('node1', ['node1']), nodes: [], services: [], tasks: [], links: [] };
  const task = { kind: 'task', task: { id: 't1' } };

  it('goes to the leader for a swarm object', () => {
    expect(jsonRequest(snapshot, task)).toEqual({ host: 'node1', path: '/tasks/t1' });
  });
  it('goes to a host outside the swarm itself', () => {
    expect(jsonRequest(snapshot, { kind: 'machine', machine: { name: 'node9', power: true } })).toEqual({
      host: 'node9',
      path: '/info',
    });
  });
  it('says why no host can answer', () => {
    expect(jsonRequest({ ...snapshot, machines: [] }, task)).toEqual({
      unavailable: 'No manager is running, so there is no API to ask.',
    });
  });
});

it('counts an election against the managers of its own term', () => {
  const started = event(1, 0, 'raft.election.started', { term: 2, members: 1 }, { machine: 'node1' });
  const won = event(2, 1, 'raft.leader', { term: 2, members: 1, votes: ['node1'] }, { machine: 'node1' });
  const quorum = { needed: 2, members: ['node1', 'node2', 'node3'].map((machine) => ({ machine })) };
  expect(electionOf(won, [started, won], { quorum })).toMatchObject({
    winner: 'node1',
    needed: 1,
    ballots: [{ voter: 'node1', answer: 'yes' }],
  });
});
