// @module-tag medium
/** Keeps the manual's lists equal to the code that defines them. Run this file with `--update` to rewrite them. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { paths } from '../../course/outline.ts';
import { SERVER_IMAGES } from '../../images/catalogue/entries.ts';
import { STORE_IMAGES } from '../../images/catalogue/stores-table.ts';
import { PROBLEM_IDS, SEVERITIES } from '../../protocol/stack-problems.ts';
import { titleOf } from '../../stacks/failure-test/problems.ts';

const code = (names) => [...new Set(names)].map((name) => `\`${name}\``).join(', ');

// Each returns a place in a page, and the text that belongs there.
const list = (lead, names) => [new RegExp(`(?<=${lead}: ).*`), `${code(names.toSorted())}.`];
const table = (lastHeading, rows) => [
  new RegExp(`(?<=\\| ${lastHeading}\n.*\n)(.+\n)+`),
  rows.map((cells) => `${cells.join(' | ')}\n`).join(''),
];

const lessons = paths.map(({ title, chapters }) => [title, code(chapters.flatMap((chapter) => chapter.lessons))]);
const problems = PROBLEM_IDS.map((id) => [code([id]), SEVERITIES[id], titleOf(id)]);
const standIns = Object.keys(SERVER_IMAGES).filter((name) => !SERVER_IMAGES[name].program);
const stores = STORE_IMAGES.map(({ family }) => family);

test.each([
  ['docs/course.md', [table('Lessons and tests, in order', lessons)]],
  ['docs/your-stack.md', [table('Problem', problems)]],
  ['docs/images.md', [list('a wrong target port is refused', standIns), list('keep their data', stores)]],
])('%s has the lists of the code', async (file, parts) => {
  let page = readFileSync(file, 'utf8');
  for (const [place, text] of parts) {
    expect(page).toMatch(place);
    page = page.replace(place, () => text);
  }
  await expect(page).toMatchFileSnapshot(resolve(file));
});
