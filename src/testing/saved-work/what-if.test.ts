// @module-tag slow
/** Saved work with a question to What if, or with both sides of a comparison. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { connect } from './page-calls.ts';

const sample = (name: string): string => readFileSync(new URL(`../testdata/saved-v2/${name}`, import.meta.url), 'utf8');

test('a link keeps its question, the spread of election timeouts, and the other side', async () => {
  const call = connect();
  const { failure, screen } = await call({ call: 'open', moment: { link: sample('what-if.link.txt').trim() } });
  expect([failure, screen?.whatIf]).toMatchObject([null, { setting: 'heartbeat', value: '1' }]);
  const question = { subject: screen!.whatIf!.subject, changes: [] };
  const { circumstances } = await call({ call: 'what-if-circumstances', question });
  expect(circumstances).toMatchObject({ targets: ['node3'], electionSpread: 2 });
  await call({ call: 'open', moment: screen!.compared!.with as { link: string } });
  expect((await call({ call: 'snapshot' })).snapshot.machines).toHaveLength(1);
});

test('a lesson keeps its experiment', () => {
  expect(readLessonFile(sample('experiment.lesson.md'), 'own-a').steps[0]!.predict!.experiment).toEqual({
    subject: {
      is: 'scenario',
      setup: ['node1: docker service create --name web --replicas 3 nginx'],
      action: ['!power-off node2'],
    },
    setting: 'heartbeat',
    value: '1',
  });
});
