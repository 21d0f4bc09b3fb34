import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessonFileOf, readLessonFile } from '../format/lesson-formats.ts';
import { lessonDraft } from '../sheets/lesson-draft.ts';
import { readSheet } from '../sheets/read-sheet.ts';
import { readAssignment } from './assignment-file.ts';
import { writeResult } from './result.ts';
import { gradeFile, markingSchemeOf } from './roster.ts';
import { isSameLayout, layoutOf } from './work.ts';

const noCourse = () => undefined;
const schemeOf = (source: string) => markingSchemeOf(readAssignment(source, noCourse), noCourse);

/** A question is its text and its answers, of which the first is right. */
function quiz(questions: string[][], settings = 'title: Quiz'): string {
  const steps = questions.map(([question, ...answers]) => {
    const list = answers.map((say, index) => ({ say, right: index === 0, feedback: 'So.' }));
    return `## Question\n\n\`\`\`predict\n${JSON.stringify({ question, answers: list })}\n\`\`\`\n`;
  });
  return `---\n${settings}\n---\n\n${steps.join('\n')}`;
}

function resultOf(source: string, stored = (layout: string) => layout): string {
  const { id, title, items } = schemeOf(source);
  const { lesson } = items[0]!;
  const work = Object.fromEntries(lesson.steps.map((_, step) => [step, { answer: [0] }]));
  const head = { assignment: { id, title }, id: 'a', name: 'Ada', date: '2026-03-04T05:06:07.000Z', percent: 100 };
  return writeResult({
    ...head,
    items: { [items[0]!.id]: { layout: stored(layoutOf(lesson)), work, recordings: {} } },
  });
}

async function verdict(source: string, result: string): Promise<number | string> {
  const graded = await gradeFile(schemeOf(source), 'ada.json', result, async () => 'no replay');
  return 'reason' in graded ? graded.reason : graded.grade.percent;
}

const LEADER = ['Who elects the leader?', 'The managers', 'The workers'];
const MESH = ['Does every node accept a published port?', 'Yes', 'No'];
const QUORUM = ['Do 3 managers tolerate a failure?', 'Yes', 'No'];
const DRAIN = ['What does a drain stop?', 'Tasks', 'Containers of docker run', 'The daemon'];
const OTHER_QUESTIONS = expect.stringContaining('same title, “Quiz”, but with other questions');
const asOfRelease13 = (layout: string): string => layout.split('|')[0]!;

test.each([
  ['other questions', [LEADER], [['Where are secrets kept?', 'In the Raft log', 'In the image']]],
  ['other questions that have the same answers', [MESH], [['Can a worker vote?', 'Yes', 'No']]],
  ['the same wording and other answers', [LEADER], [[LEADER[0]!, 'A majority', 'The user']]],
  ['another number', [QUORUM], [['Do 2 managers tolerate a failure?', 'Yes', 'No']]],
  ['one question in common', [LEADER, MESH], [LEADER, QUORUM]],
  [
    'a replaced question',
    [LEADER, MESH, QUORUM, DRAIN],
    [['Which port is Raft on?', '2377', '80'], MESH, QUORUM, DRAIN],
  ],
])("a namesake with %s gets neither the result nor the student's work", async (_, taken, graded) => {
  expect(await verdict(quiz(graded), resultOf(quiz(taken)))).toEqual(OTHER_QUESTIONS);
  const [ours, theirs] = [taken, graded].map((questions) => layoutOf(schemeOf(quiz(questions)).items[0]!.lesson));
  expect(isSameLayout(ours!, theirs!)).toBe(false);
});

test.each([
  ['a typo', [['Who elcts teh leader', 'The managers', 'The workers']], [LEADER]],
  ['a reworded answer', [LEADER], [[LEADER[0]!, 'The managers', 'Every node']]],
  ['full stops', [LEADER], [[LEADER[0]!, 'The managers.', 'The workers.']]],
  [
    'one of four questions reworded',
    [LEADER, MESH, QUORUM, DRAIN],
    [LEADER, ['Is there a mesh?', 'Yes', 'No'], QUORUM, DRAIN],
  ],
])('a result counts after a correction: %s', async (_, taken, graded) => {
  expect(await verdict(quiz(graded), resultOf(quiz(taken)))).toBe(100);
});

test('a result of 1.3.0 is matched by its answers', async () => {
  const result = resultOf(quiz([LEADER]), asOfRelease13);
  expect(await verdict(quiz([['Who chooses the leader?', 'The managers', 'Every node']]), result)).toBe(100);
  expect(await verdict(quiz([MESH]), result)).toEqual(OTHER_QUESTIONS);
});

test('challenges tell namesakes apart too', async () => {
  const exercise = (say: string, check: string): string =>
    `---\ntitle: Quiz\n---\n## Do it\n\`\`\`step\nkind: challenge\n\`\`\`\nNow.\n\`\`\`goals\n- { say: ${say}, check: ${check} }\n\`\`\`\n\`\`\`solution\nwait 1\n\`\`\`\n`;
  const result = resultOf(exercise('web runs twice', '{ service: web, running: 2 }'));
  expect(await verdict(exercise('Two tasks are up', '{ service: web, running: 2 }'), result)).toBe(0);
  expect(await verdict(exercise('The database is up', '{ service: db, running: 1 }'), result)).toEqual(OTHER_QUESTIONS);
});

test('with an id, that alone decides', async () => {
  const result = resultOf(quiz([LEADER], 'id: week-1\ntitle: Quiz'));
  expect(await verdict(quiz([MESH], 'id: week-1\ntitle: Erstes Quiz'), result)).toBe(100);
  for (const settings of ['id: week-2\ntitle: Quiz', 'title: Quiz'])
    expect(await verdict(quiz([LEADER], settings), result)).toContain('another assignment');
});

test('results keep matching a lesson that gets an id later', async () => {
  const withId = quiz([LEADER], 'id: 2027\ntitle: Quiz');
  expect(await verdict(withId, resultOf(quiz([LEADER]), asOfRelease13))).toBe(100);
  expect(await verdict(withId, resultOf(quiz([MESH])))).toEqual(OTHER_QUESTIONS);
});

test("the editor's form keeps the id, and each draft of a sheet gets its own", () => {
  const json = {
    swarmscopeLesson: 1,
    id: 'abc',
    title: 'A',
    start: 'first-swarm',
    steps: [{ title: 'B', text: ['C'] }],
  };
  const { text } = lessonFileOf(readLessonFile(JSON.stringify(json), 'own-a'));
  expect(readLessonFile(text, 'own-b').fileId).toBe('abc');
  const document = { source: '# A\n\n~~~\ndocker ps\n~~~\n', corrections: {}, values: {} };
  const draftId = () => readLessonFile(lessonDraft(readSheet(document), document), '').fileId;
  expect(draftId()).not.toBe(draftId());
});

test.each(['with-id', 'without-id'])('the saved result of the lesson %s keeps its score', async (name) => {
  const sample = (file: string) => readFileSync(`src/testing/testdata/saved-results/lesson-files/${file}`, 'utf8');
  expect(await verdict(sample(`${name}.lesson.md`), sample(`${name}.result.json`))).toBe(100);
});
