import { afterEach, expect, test, vi } from 'vitest';
import { useGuide } from '../state/guide.ts';
import { useAwaitsLinkedCluster } from '../state/linked-cluster.ts';
import { onSession } from '../state/worker-client.ts';
import { startSharing } from './share-link.ts';

vi.mock('../state/worker-client.ts');
vi.mock('../state/server-connection.ts', () => ({ servedSession: () => null }));
afterEach(() => vi.unstubAllGlobals());

test('an autosave that is not opened falls back to the URL only if the tab has no cluster to keep', () => {
  vi.stubGlobal('location', new URL('http://localhost/?scene=leader-dies'));
  vi.stubGlobal('document', { documentElement: { toggleAttribute: () => {} } });
  vi.stubGlobal('addEventListener', () => {});
  startSharing();
  const [report] = vi.mocked(onSession).mock.lastCall;
  const cancelled = { failure: null, kept: { is: 'stopped' }, cancelled: { kept: ['one'] } };
  report({ ...cancelled, keepsCluster: true });
  expect([useGuide.getState().presenting, useAwaitsLinkedCluster.getState()]).toEqual([false, false]);
  report(cancelled);
  expect([useGuide.getState().presenting, useAwaitsLinkedCluster.getState()]).toEqual([true, true]);
});
