// @module-tag slow
import { expect, test } from 'vitest';
import type { Finding } from '../../../protocol/finding.ts';
import { faultOfForm } from '../../../testing/fixtures/ui/brevity.ts';
import { findingTextOf } from '../finding-words.ts';
import { CLUSTER_SUBJECT } from '../rule.ts';

// Only a watched swarm has this finding, so no move leads to it.
test.each([
  ['no-leader', /^The manager at m1 knows of no leader.*electing a leader/],
  ['stalled', /^The swarm does not respond.*electing a leader/],
  ['unreachable', /^No response from m1.*It failed/],
  ['refused', /^The swarm cannot be read from m1.*It failed/],
])('a watched swarm: %s', (cause, says) => {
  const figures = { cause, reason: 'It failed. Use docker swarm init.', manager: 'm1', wasRead: true };
  const { symptom: lead, cause: rest } = findingTextOf(
    { code: 'swarm-unreadable', subject: CLUSTER_SUBJECT, figures } as Finding,
    [],
  );
  expect(`${lead} ${rest}`).toMatch(says);
  expect(faultOfForm({ lead, rest })).toBeNull();
});
