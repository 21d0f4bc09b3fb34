import { expect, test } from 'vitest';
import { slugOf } from '../../lib/slug.ts';
import { readAssignment, writeAssignment } from './assignment-file.ts';

const lesson = '---\ntitle: Über Raft\n---\n\n## One\n\n````text\n```\n````\n';
const course = (id) => (id === 'stack' ? lesson : undefined);
const assignment = {
  id: 'homework-2',
  title: 'Homework: “2”',
  format: 1,
  items: [{ id: 'stack' }, { id: 'own-raft', source: lesson }, { id: 'incident-18-easy' }],
};
const text = writeAssignment(assignment);

test.each([
  ['as written', text],
  ['with a byte order mark and CRLF', `\uFEFF${text.replaceAll('\n', '\r\n')}`],
])('an assignment opens %s', (_name, file) => {
  expect(readAssignment(file, course)).toEqual(assignment);
});

test.each([
  ['format 1', text, 1],
  ['format 2', text.replace('Assignment: 1', 'Assignment: 2'), 2],
  ['no format', text.replace('swarmscopeAssignment: 1\n', ''), undefined],
  ['only a lesson', lesson, undefined],
])('a file with %s keeps its format when it is passed on', (_what, file, format) => {
  const opened = readAssignment(file, course);
  expect([opened.format, readAssignment(writeAssignment(opened), course).format]).toEqual([format, format]);
});

test('a lesson file is an assignment whose id survives an edit', () => {
  expect(readAssignment(lesson, course)).toEqual({
    id: 'lesson-über-raft',
    title: 'Über Raft',
    items: [{ id: 'own-über-raft', source: lesson }],
  });
  expect(readAssignment(`${lesson}\nMore text.\n`, course).id).toBe('lesson-über-raft');
});

test.each([
  ['डॉकर 1', 'डॉकर-1'],
  ['?!', 'lesson'],
])('the id of “%s” is %s', (title, slug) => {
  expect(slugOf(title)).toBe(slug);
});

test.each([
  [text.replace('- stack', '- stak'), 'no lesson “stak”'],
  [text.replace('- stack', '- own-raft'), 'each only once'],
  [text.replace('id=own-raft', 'id=own'), 'Line 11: “own” must be listed'],
  [text.replace('## One', '# One'), 'In the lesson “own-raft”'],
  [text.replace('homework-2', 'home work'), 'Line 3: An id has only'],
  [text.replace('Assignment: 1', 'Assignment: 3'), 'later version'],
  [text.trimEnd().slice(0, -2), 'not closed'],
  [`${text}Good luck!\n`, 'Only blocks'],
  ['<html>', 'Line 1'],
])('a mistake is named: %#', (file, message) => {
  expect(() => readAssignment(file, course)).toThrow(message);
});
