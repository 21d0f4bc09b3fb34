import { beforeAll, expect, test } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { LessonPlayer } from '../../testing/fixtures/lesson-player.ts';
import { readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { stateVerdict } from './state-checks.ts';

const SETUP = `raft-hold, raft-write node1, raft-deliver-all, raft-deliver-all, raft-deliver-all, raft-deliver-all,
  raft-write node1, raft-tick 10, raft-drop-all, raft-timeout node3, raft-deliver-all, power-off node2, raft-deliver-all`;

let snapshot: Snapshot;
beforeAll(async () => {
  const lesson = readMarkdownLesson('---\ntitle: T\ncluster: { managers: 3, workers: 0 }\n---\n## S\nText.', 'own');
  const setup = ['wait 3', ...SETUP.split(/,\s+/).map((move) => `!${move}`)];
  snapshot = (await LessonPlayer.begin({ ...lesson, setup })).world.snapshot();
});

test.each([
  [{ raft: 'node3', role: 'leader', term: 3 }, true, 'node3 leads term 3.'],
  [{ raft: 'node1', term: { min: 3 } }, false, 'node1 leads term 2.'],
  [{ raft: 'node3', votedFor: 'nobody' }, false, 'node3 has voted for node3 in term 3.'],
  [{ raft: 'any', role: 'leader', count: 2 }, true, 'node1 leads term 2. node3 leads term 3.'],
  [{ raft: 'all', role: 'leader' }, false, 'The manager on node2 is not running.'],
  [{ raft: 'node9' }, false, 'There is no host named node9.'],
  [{ raft: 'node1', decided: 'hears-leader' }, false, ''],
  [{ raft: 'node3', decided: 'counts-votes' }, true, ''],
  [{ raft: 'any', decided: 'log-behind' }, false, ''],
  [{ log: 'node3', entry: 'x = 1', is: 'committed', copies: 3 }, true, 'is in 3 logs.'],
  [{ log: 'any', entry: 'x = 2', is: 'committed' }, false, 'of node1'],
  [{ log: 'any', entry: 'x = 2', copies: 0 }, false, 'is in 1 log.'],
  [{ log: 'any', entry: 'x = 3', copies: 0 }, true, 'is in 0 logs.'],
])('with two leaders, %j is %s', (check, holds, saw) => {
  expect(stateVerdict(check, snapshot)).toEqual({ holds, saw: expect.stringContaining(saw) });
});
