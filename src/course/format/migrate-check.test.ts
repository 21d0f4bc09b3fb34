import { expect, test } from 'vitest';
import { LessonPlayer } from '../../testing/fixtures/lesson-player.ts';
import { readLessonFile } from './lesson-formats.ts';
import { migrateCheck } from './migrate-check.ts';
import { parseMove } from './move.ts';

test.each([
  ['task.created', { why: 'a replica is missing', slot: 2 }, { 'reasonCode.code': 'replica-missing', slot: 2 }],
  [
    'task.created',
    { why: 'replaces task abc: task: non-zero exit (1)' },
    {
      'reasonCode.code': 'replaces',
      'reasonCode.task': 'abc',
      'reasonCode.because.code': 'task-error',
      'reasonCode.because.error': 'task: non-zero exit (1)',
    },
  ],
  ['raft.vote', { reason: null }, { reasonCode: null }],
  [
    'raft.vote',
    { reason: 'stale term 2 < 3' },
    { 'reasonCode.code': 'stale-term', 'reasonCode.term': 2, 'reasonCode.current': 3 },
  ],
  ['packet.hop', { rule: 'no destination with a weight' }, { 'ruleCode.code': 'no-backend' }],
  ['packet.failed', { why: 'no backend', detail: 'unheard of' }, { why: 'no backend', detail: 'unheard of' }],
  ['task.rejected', { why: 'a replica is missing' }, { why: 'a replica is missing' }],
])('%s with %j', (happened, before, where) => {
  expect(migrateCheck({ not: { happened, where: before } })).toEqual({ not: { happened, where } });
});

test('a goal on the text of a reason is still met, and only by that reason', async () => {
  const goal = (node: string): string =>
    `- { say: ${node}, check: { happened: net.dropped, where: { reason: cable of ${node} is out } } }`;
  const source = `---\ntitle: Old\ncluster: { managers: 3 }\n---\n## Step\nText\n\`\`\`goals\n${goal('node2')}\n${goal('node3')}\n\`\`\`\n`;
  const lesson = readLessonFile(source, 'old');
  const player = await LessonPlayer.begin(lesson);
  player.watch(lesson.steps[0]);
  await player.play(parseMove('!cable-cut node2'));
  await player.pass(10);
  expect(player.state.goals).toEqual([true, false]);
});
