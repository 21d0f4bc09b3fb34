// @module-tag slow
/** After a long partition, the links work before TCP resends. Every part of the page has to say the same meanwhile. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { raftOf } from '../../../ui/views/overview/model/raft-model.ts';
import { managersOf } from '../../../ui/views/raft/managers.ts';
import { raftStatus } from '../../../ui/views/raft/status-text.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

async function after(...moves: string[]): Promise<CaptionReader> {
  const reader = await CaptionReader.of(scenarioNamed('first-swarm')!);
  for (const move of moves) await reader.player.play(parseMove(move));
  return reader;
}

test('a manager counts again only once TCP has resent, and the story skips to that moment', async () => {
  const reader = await after('!partition node2', 'wait 95', '!links-mend node2', 'wait 12');
  const { world } = reader.player;
  const snapshot = world.snapshot();
  expect(reader.caption).toMatch(/^The links to node2 are restored\. TCP backed off .* only 73 s after the repair/);
  expect(raftOf(snapshot)?.titles[0]).toMatch(/2 of 3 managers.*waiting for TCP/);
  expect(raftOf(snapshot)?.links).toContainEqual({ from: 'node1', to: 'node2', broken: false, isWaiting: true });
  expect(raftStatus(managersOf(snapshot), snapshot, snapshot.now).text).toMatch(/^2 of 3 in contact.*waiting for TCP/);
  const { until } = assess(snapshot).quorum.backoff.managers[0]!;
  expect(reader.verdict.pacing).toMatchObject({ isWait: true, until });

  await reader.player.play(parseMove('node2: docker node ls; true'));
  expect(reader.caption).toMatch(/^docker node ls failed on node2\. The links work, but TCP backed off/);

  await reader.player.pass((until - world.now) / 1e6 - 0.1);
  expect(assess(world.snapshot()).quorum).toMatchObject({ leader: 'node1', inContact: 2 });
  await reader.player.pass(0.2);
  expect(raftOf(world.snapshot())?.titles[0]).toMatch(/3 of 3 managers, quorum 2, term \d+$/);
});

test('no election is told while TCP keeps a majority apart', async () => {
  const reader = await after('!partition node1', '!partition node2', 'wait 60', '!links-mend node1 node2', 'wait 10');
  expect(reader.caption).toMatch(/are restored\. TCP backed off/);
  expect(raftOf(reader.player.world.snapshot())).toMatchObject({ hasQuorum: false });
  expect(reader.verdict.findings.find(({ code }) => code === 'no-leader')?.figures).toMatchObject({
    isBackedOff: true,
  });
});

test('a manager that restarts has new connections, and waits for none', async () => {
  const reader = await after('!partition node2', 'wait 95', '!links-mend node2', '!daemon-restart node2', 'wait 1');
  expect(reader.player.world.snapshot().waits?.filter(({ reason }) => reason === 'tcp-backoff')).toEqual([]);
});
