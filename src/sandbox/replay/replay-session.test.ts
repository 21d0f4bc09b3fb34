import { expect, onTestFinished, test, vi } from 'vitest';
import { Cluster } from '../../engine/cluster.ts';
import { createCluster } from '../../images/clusters.ts';
import { histories, recordHistory } from '../../testing/saved-work/histories.ts';
import { connect } from '../../testing/saved-work/page-calls.ts';
import { decodeLink } from '../saved/decode-link.ts';
import { endOfReplay } from './replay-session.ts';

const platform = { wallNow: () => 0, turn: async () => {}, createWorld: createCluster };

test('the end of a session with branches is found without a snapshot, and only if each branch replays exactly', async () => {
  const { link } = await recordHistory(connect(), histories.find(({ name }) => name === 'branches')!);
  const session = await decodeLink(link);
  const snapshot = vi.spyOn(Cluster.prototype, 'snapshot');
  onTestFinished(() => snapshot.mockRestore());
  expect((await endOfReplay(session, platform))?.eventHash).toBe(session.hash);
  expect(snapshot).not.toHaveBeenCalled();
  const branches = session.branches!.map((branch, index) => (index === 0 ? { ...branch, hash: '0' } : branch));
  expect(await endOfReplay({ ...session, branches }, platform)).toBeNull();
});
