// @module-tag slow
import { expect, test } from 'vitest';
import { readAssignment, writeAssignment } from '../../../../course/grading/assignment-file.ts';
import { markdownDraft } from '../../../player/store/user-lessons.ts';
import {
  currentItem,
  editWarnings,
  incidentItem,
  newAssignment,
  parsedItemOf,
  pointsFor,
  updatedItem,
  withItems,
} from './assignment-edits.ts';

const text = '---\ntitle: Mine\n---\n## Read\n\nSome text.\n';
const challenge = `${text}\n\`\`\`step\nkind: challenge\n\`\`\`\n\n\`\`\`goals\n- say: Two run\n  check: { service: web, running: 2 }\n\`\`\`\n`;
const own = (source: string) => ({ id: 'own-a', source });

test.each(['Homework 1', '???', 'Übung: größer', 'a '.repeat(99)])('the id for "%s" can be read back', (title) => {
  const made = newAssignment(title.trim(), [own(text)]);
  expect(made.id).toMatch(/-[a-z]{6}$/);
  expect(readAssignment(writeAssignment(made), () => undefined)).toEqual(made);
});

test('an own lesson is outdated only once it has changed, whatever its line ends', () => {
  const lesson = markdownDraft(text.trimEnd().replaceAll('\n', '\r\n'), 'own-a');
  const file = writeAssignment(newAssignment('A', [currentItem('own-a', [lesson])!]));
  const [item] = readAssignment(file, () => undefined).items;
  expect(updatedItem(item!, [lesson])).toBeUndefined();
  expect(updatedItem(item!, [])).toBeUndefined();
  expect(updatedItem(item!, [markdownDraft(challenge, 'own-a')])).toEqual(own(challenge));
});

test('an incident is found by its id, number or link, and its item does not name the fault', () => {
  expect(incidentItem(' 18 ')).toEqual({ id: 'incident-18' });
  expect(incidentItem('https://example.org/?lesson=incident-18-easy')).toEqual({ id: 'incident-18-easy' });
  expect(incidentItem('incident-3-drained')!.id).toMatch(/^incident-3-\d+$/);
  expect(incidentItem('incident-3-nothing')).toBeUndefined();
});

test('only questions and challenges earn points, and an unknown lesson is reported', () => {
  expect(pointsFor(own(text), {})).toBe(0);
  expect(pointsFor(own(challenge), {})).toBeGreaterThan(0);
  expect(pointsFor({ id: 'gone' }, {})).toBe(0);
  expect(parsedItemOf({ id: 'gone' })).toMatchObject({ failure: expect.stringContaining('no lesson “gone”') });
});

test('an edit is warned of if it affects earlier work', () => {
  const incident = { id: 'incident-18-easy' };
  expect(editWarnings([own(text), incident], [incident, own(text)])).toEqual([]);
  expect(editWarnings([own(text)], [own(text.replace('Some', 'Other'))])).toEqual([]);
  expect(editWarnings([own(text)], [own(challenge)]).join()).toContain('other steps or answers');
  expect(editWarnings([own(challenge)], [own(challenge.replace('running: 2', 'running: 3'))])).toEqual([]);
  expect(editWarnings([own(text)], [incident])).toEqual([
    expect.stringContaining('Work on “Mine” counts only for'),
    expect.stringContaining('do not get “Troubleshooting 18”'),
  ]);
});

test('another right answer regrades earlier results, and reordered answers leave them', () => {
  const asking = (answers: string) => [own(`${text}\n\`\`\`predict\nquestion: Q\nanswers: [${answers}]\n\`\`\`\n`)];
  const before = asking('{ say: A, right: true, feedback: F }, { say: B }');
  const warning = (answers: string): string => editWarnings(before, asking(answers)).join();
  expect(warning('{ say: A }, { say: B, right: true, feedback: F }')).toContain('graded by the new ones');
  expect(warning('{ say: B, right: true, feedback: F }, { say: A }')).toContain('keep their scores');
});

test("an earlier release's assignment is no longer one once it gets its first failure test", () => {
  const tested = own(challenge.replace('service: web, running: 2', 'failureTest: passes'));
  const formatAfter = (before, after) => withItems({ id: 'a', title: 'A', format: 1, items: before }, after).format;
  expect(formatAfter([own(text)], [tested])).toBeUndefined();
  expect(formatAfter([own(text)], [own(challenge)])).toBe(1);
  expect(formatAfter([tested], [tested, { id: 'incident-18-easy' }])).toBe(1);
  expect(withItems(newAssignment('A'), [tested]).format).toBe(2);
});
