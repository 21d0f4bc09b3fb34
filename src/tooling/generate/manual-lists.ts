/** Keeps the manual's lists equal to the code that defines them. */
import { readFileSync } from 'node:fs';
import { paths } from '../../course/outline.ts';
import { SERVER_IMAGES } from '../../images/catalogue/entries.ts';
import { STORE_IMAGES } from '../../images/catalogue/stores-table.ts';
import { PROBLEM_IDS, SEVERITIES } from '../../protocol/stack-problems.ts';
import type { GeneratedFile } from './generated-file.ts';

/** A place in a page, and the text that belongs there. */
type Part = [place: RegExp, text: string];

const code = (names: readonly string[]): string => [...new Set(names)].map((name) => `\`${name}\``).join(', ');

/** Replaces the rest of the line after `lead` and a colon. */
const list = (lead: string, names: readonly string[]): Part => [
  new RegExp(`(?<=${lead}: ).*`),
  `${code(names.toSorted())}.`,
];
/** Replaces the rows of the table whose last column has this heading. */
const table = (lastHeading: string, rows: readonly string[][]): Part => [
  new RegExp(`(?<=\\| ${lastHeading}\n.*\n)(.+\n)+`),
  rows.map((cells) => `${cells.join(' | ')}\n`).join(''),
];

const lessons = paths.map(({ title, chapters }) => [title, code(chapters.flatMap((chapter) => chapter.lessons))]);
const problems = (severity: string): string[] => PROBLEM_IDS.filter((id) => SEVERITIES[id] === severity);
const standIns = Object.entries(SERVER_IMAGES).flatMap(([name, { program }]) => (program ? [] : name));
const stores = STORE_IMAGES.map(({ family }) => family);

function pageWith(path: string, ...parts: Part[]): GeneratedFile {
  let page = readFileSync(path, 'utf8');
  for (const [place, text] of parts) {
    if (!place.test(page)) throw new Error(`${path} has no place for a list: nothing matches ${place}`);
    page = page.replace(place, () => text);
  }
  return { path, text: page };
}

export const generate = (): GeneratedFile[] => [
  pageWith('docs/course.md', table('Lessons and tests, in order', lessons)),
  pageWith('docs/your-stack.md', list('- Errors', problems('error')), list('- Risks', problems('risk'))),
  pageWith('docs/images.md', list('or check port is refused', standIns), list('keep their data', stores)),
];
