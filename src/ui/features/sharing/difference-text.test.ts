import { expect, test } from 'vitest';
import { differenceTexts } from './difference-text.ts';

test('says each difference once, causes first', () => {
  expect(
    differenceTexts([
      { code: 'details' },
      { code: 'details' },
      { code: 'task', name: 'web.2', saved: 'running node2', now: 'running node3' },
      { code: 'service', name: 'api', saved: '2/2', now: null },
      { code: 'node', name: 'node4', saved: null, now: 'ready active worker', branch: 2 },
      { code: 'leader', saved: 'node1', now: null },
      { code: 'input-failed', at: 12_000_000, input: 'POST /services/create', message: 'port is in use' },
    ]),
  ).toEqual([
    expect.stringMatching(/^The step at .*12.* \(POST \/services\/create\) now fails: port is in use$/),
    'There is no leader now. It was node1.',
    'Branch 2: Node node4 is new.',
    'Service api no longer exists.',
    'Task web.2 is now “running, node3”. It was “running, node2”.',
    'Some details differ, such as IDs or earlier tasks.',
  ]);
});
