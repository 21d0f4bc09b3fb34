import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { watchedSwarm } from '../../testing/fixtures/ui/watched.ts';
import { useCluster } from './cluster-store.ts';
import { monitorWatcherLink, type PageAccess } from './watcher-link.ts';

const swarm = watchedSwarm();
const shown = () => useCluster.getState().snapshot!;

function monitored(changes: Partial<PageAccess> = {}): PageAccess {
  const page: PageAccess = {
    host: 'wall:8080',
    nextFrame: (callback) => callback(),
    isWatcherBack: async () => false,
    reload: vi.fn(),
    ...changes,
  };
  onTestFinished(monitorWatcherLink(page));
  return page;
}

beforeEach(() => {
  vi.useFakeTimers();
  useCluster.setState({ snapshot: swarm, crash: null });
});
afterEach(() => void vi.useRealTimers());

test('the picture stays current while snapshots arrive', () => {
  monitored();
  for (let second = 0; second < 30; second++) {
    vi.advanceTimersByTime(1000);
    useCluster.setState({ snapshot: { ...shown() } });
  }
  expect(shown().stale).toBeUndefined();
});

test('a silent watcher makes the picture stale, and its age keeps growing', () => {
  monitored();
  vi.advanceTimersByTime(25_000);
  expect(shown().stale).toMatchObject({ cause: 'unreachable', manager: 'wall:8080', lastGoodAt: swarm.now });
  expect(shown().now - swarm.now).toBe(25e6);
});

test('a page that is not drawn expects no snapshots', () => {
  monitored({ nextFrame: () => {} });
  vi.advanceTimersByTime(60_000);
  expect(shown().stale).toBeUndefined();
});

test('a closed connection shows at once, and the page reloads only when the watcher is back', async () => {
  let isBack = false;
  const page = monitored({ isWatcherBack: async () => isBack });
  useCluster.getState().crashed('closed', '');
  expect(shown().stale?.cause).toBe('unreachable');
  await vi.advanceTimersByTimeAsync(30_000);
  expect(page.reload).not.toHaveBeenCalled();
  isBack = true;
  await vi.advanceTimersByTimeAsync(3000);
  expect(page.reload).toHaveBeenCalledOnce();
});
