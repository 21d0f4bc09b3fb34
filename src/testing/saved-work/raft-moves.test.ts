// @module-tag slow
/** Sessions in which the user plays Raft by hand can be undone, saved and opened. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import { Disk, Tab } from '../fixtures/worker/fake-tab.ts';
import { connect } from './page-calls.ts';
import { everything, slower, together } from './perturbations.ts';

const snapshotOf = async (call) => (await call({ call: 'snapshot' })).snapshot;

async function play(call, ...moves) {
  for (const move of moves) {
    if (move !== 'undo') expect((await call({ call: 'fault', fault: readFault(move) })).result).toEqual({ ok: true });
    else await call({ call: 'look', target: { before: (await snapshotOf(call)).raftHold.lastMove }, startsOver: true });
  }
}

async function held(call = connect()) {
  await call({ call: 'load', start: scenarioNamed('first-swarm'), paused: true });
  await call({ call: 'advance', seconds: 3.3 });
  await play(call, 'raft-hold');
  return call;
}

async function tableOf(call) {
  const { machines, messages, raftHold } = await snapshotOf(call);
  return {
    moves: raftHold?.moves,
    managers: machines.flatMap(({ raft }) =>
      raft ? `${raft.role} ${raft.term} ${raft.votedFor} ${raft.entries.at(-1).label ?? '-'}` : [],
    ),
    waiting: messages
      .flatMap(({ raft, dropped, from, to, kind }) => (raft && !dropped ? `${from} ${to} ${kind}` : []))
      .sort(),
  };
}

/** node2 gets a vote that it never counts, and node3 wins the next term. */
const ELECTIONS = [
  ...['raft-write node1', 'raft-tick 10', 'raft-drop-all', 'raft-timeout node3', 'undo'],
  ...['raft-timeout node2', 'raft-deliver node2 node3', 'raft-drop node3 node2', 'raft-drop-all'],
  ...['raft-timeout node3', 'raft-deliver node3 node2', 'raft-deliver node2 node3'],
];

test('each move can be undone, back to the hold itself', async () => {
  const call = await held();
  const tables = [];
  for (const move of [...ELECTIONS.toSpliced(3, 2), 'power-off node1', 'power-on node1']) {
    tables.unshift(await tableOf(call));
    await play(call, move);
  }
  for (const table of tables) {
    await play(call, 'undo');
    expect(await tableOf(call)).toEqual(table);
  }
  await play(call, 'undo');
  expect((await snapshotOf(call)).raftHold).toBeNull();
});

test('the branches of 50 undone moves come back from a link, a file and the autosave', async () => {
  vi.stubGlobal('navigator', {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const disk = new Disk();
  const tab = new Tab(disk);
  const call = await held((message) => tab.call(message));
  await call({ call: 'keep' });
  await play(call, ...ELECTIONS);
  const table = await tableOf(call);
  for (let count = 1; count < 50; count++) await play(call, 'raft-deliver-all', 'undo');
  const { link, file } = await call({ call: 'share', view: 'raft' });
  for (const moment of [{ link }, { file }, { kept: [tab.id] }]) {
    const other = new Tab(disk);
    expect(await other.call({ call: 'open', moment })).toMatchObject({ failure: null, replay: { match: 'exact' } });
    expect(await tableOf((message) => other.call(message))).toEqual(table);
  }
});

test.each([
  ['this engine', together()],
  ['a changed engine', everything],
  ['an engine whose moves take longer', together(everything, slower(3000, 'net.arrive'))],
])('the sample opens on %s', async (_, perturb) => {
  onTestFinished(perturb());
  const link = readFileSync(new URL('../testdata/saved-v2/raft-moves.link.txt', import.meta.url), 'utf8').trim();
  const call = connect();
  expect(await call({ call: 'open', moment: { link } })).toMatchObject({ failure: null, replay: { differences: [] } });
  expect(await tableOf(call)).toEqual({
    moves: 10,
    managers: ['leader 2 node1 x = 1', 'follower 4 node3 -', 'leader 4 node3 -'],
    waiting: ['node3 node1 raft.append', 'node3 node1 raft.vote-request', 'node3 node2 raft.append'],
  });
});

test('a command can make a move while the driver advances', async () => {
  const call = await held();
  const command = 'sleep 1; docker-machine kill node2; docker-machine start node2; sleep 1';
  expect((await call({ call: 'run', host: 'node4', command })).result.exit).toBe(0);
  const other = connect();
  const { link } = await call({ call: 'share', view: 'raft' });
  expect(await other({ call: 'open', moment: { link } })).toMatchObject({ replay: { match: 'exact' } });
  expect(await tableOf(other)).toEqual({ ...(await tableOf(call)), moves: 2 });
});

test('experiments on a copy are refused, because nobody would deliver its messages', async () => {
  const call = await held();
  const [{ id: task }] = (await snapshotOf(call)).tasks;
  await expect(call({ call: 'make-fit', task, machine: 'node5' })).rejects.toThrow('Stop holding');
  await expect(call({ call: 'failure-test' })).rejects.toThrow('Stop holding');
});
