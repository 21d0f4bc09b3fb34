// @module-tag slow
/** Labels and captions use a term only once a lesson or a scene has introduced it. */
import { afterEach, expect, test } from 'vitest';
import { exitText } from '../../../diagnosis/words/findings/task-words.ts';
import { limitTerms } from '../../../ui/state/pending-terms.ts';
import { raftOf } from '../../../ui/views/overview/model/raft-model.ts';
import { messageStyle } from '../../../ui/views/shared/marks/message-styles.ts';
import { testCluster, web } from '../../fixtures/ui/overview.ts';
import { messageOf } from '../../fixtures/ui/snapshots.ts';

const cluster = testCluster(3, 2, web(5));

afterEach(() => limitTerms(null));

test.each([
  [[], /^3 of 3 managers$/],
  [['raft'], /^Raft: 3 of 3 managers$/],
  [['raft', 'quorum'], /^Raft: 3 of 3 managers, quorum 2$/],
  [null, /^Raft: 3 of 3 managers, quorum 2, term \d+$/],
])('after the terms %j, the title of the managers matches %s', (terms, title) => {
  limitTerms(terms);
  expect(raftOf(cluster)!.titles[0]).toMatch(title);
});

test('a vote request names its term in the Overview once that is introduced, and always in the Raft view', () => {
  const vote = messageOf('raft.vote-request', 'node1', 'node2', 0, 400, { term: 4 });
  const labels = () => (['sessions', 'raft'] as const).map((shown) => messageStyle(vote, cluster, shown)!.label);
  limitTerms([]);
  expect(labels()).toEqual(['Vote for me', 'RequestVote, term 4']);
  limitTerms(['term']);
  expect(labels()).toEqual(['RequestVote, term 4', 'RequestVote, term 4']);
});

test('a killed task has its code once exit codes are introduced', () => {
  const text = (): string => exitText({ task: 'web.3', node: 'node4', exitCode: 137 });
  limitTerms([]);
  expect(text()).toBe('web.3 on node4 was killed.');
  limitTerms(['exit-code']);
  expect(text()).toBe('web.3 on node4 exited with code 137.');
});
