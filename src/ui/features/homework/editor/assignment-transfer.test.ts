// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MAX_ASSIGNMENT } from '../../../../course/grading/assignment-file.ts';
import { compress } from '../../../../sandbox/saved/link-packing.ts';
import { assignmentLink, readLinkedAssignment } from '../../../player/homework/assignment-transfer.ts';
import { assignmentInUrl, lessonInUrl, urlWithoutAssignment } from '../../../state/requested-session.ts';
import { currentItem, newAssignment, pointsFor, withSources } from './assignment-edits.ts';

const page = 'https://example.org/swarm/';
const open = async (link: string) =>
  (await readLinkedAssignment(assignmentInUrl(new URL(link))!, page, new AbortController().signal)).assignment;
const homework = newAssignment('Homework', [currentItem('test-consensus', [])!, { id: 'incident-18-easy' }]);

test('a link leaves out the lessons of the course, and opens with punctuation after it', async () => {
  const link = await assignmentLink(homework, `${page}?start=blank#s=2.a`);
  expect(link).toMatch(/^https:\/\/example.org\/swarm\/#a=[\w-]{50,200}$/);
  for (const end of ['', '.', ').', ']', '%29', '>']) expect(withSources(await open(link + end))).toEqual(homework);
});

test('a link holds a lesson of the course if the teacher has another version of it', async () => {
  const { id, source } = homework.items[0]!;
  const older = { ...homework, items: [{ id, source: source!.replace('\n## ', '\n## Old ') }] };
  expect(await open(await assignmentLink(older, page))).toEqual(older);
});

test('a link that is cut, empty or too large says so', async () => {
  const link = await assignmentLink(homework, page);
  for (const cut of [link.slice(0, -10), `${page}#a=`]) await expect(open(cut)).rejects.toThrow('incomplete');
  await expect(open(`${page}#a=${await compress(' '.repeat(MAX_ASSIGNMENT + 1))}`)).rejects.toThrow(
    'link is too large',
  );
});

test('the saved link opens', async () => {
  const saved = await open(readFileSync('src/testing/testdata/saved-results/assignment.link.txt', 'utf8').trim());
  expect(saved).toMatchObject({ id: 'homework-2-raft-kqzvbn', title: 'Homework 2: Raft' });
  expect(saved.items.map(({ id }) => id)).toEqual(['test-consensus', 'incident-18-easy', 'own-k3x9a1']);
  expect(saved.items.filter((item) => pointsFor(item, saved) === 0)).toEqual([]);
});

test('?lesson= tells an address from an id, and only an address leaves the URL', () => {
  const fetched = new URL(`${page}?view=raft&lesson=https://example.org/a.md).`);
  expect(assignmentInUrl(fetched)).toEqual({ address: 'https://example.org/a.md' });
  expect(lessonInUrl(fetched.search)).toBeNull();
  expect(urlWithoutAssignment(fetched.href)).toBe(`${page}?view=raft`);
  expect(assignmentInUrl(new URL(`${page}?lesson=stack`))).toBeNull();
  expect(urlWithoutAssignment(`${page}?lesson=stack#a=abc`)).toBe(`${page}?lesson=stack`);
});
