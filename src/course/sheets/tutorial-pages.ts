/** Finds the pages of a tutorial, and their order, in a folder or in Killercoda's `index.json`. */
import { t } from '@lingui/core/macro';
import { parseJson } from '../../lib/parse-json.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { splitFrontMatter } from './is-sheet.ts';
import { isSamePage, locationInFolder } from './pages.ts';
import type { SheetPage } from './sheet.ts';

export const MAX_PAGES = 100;

export interface ScenarioIndex {
  title: string;
  /** The paths are relative to the index. */
  steps: { path: string; title: string }[];
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Reads the `index.json` of Killercoda or Katacoda. Returns null for any other text. */
export function readScenarioIndex(text: string): ScenarioIndex | null {
  const { title, details } = fieldsOf(text.includes('"details"') ? parseJson(text.trim()) : null);
  const { intro, steps = [], finish } = fieldsOf(details);
  const listed = [intro, steps, finish]
    .flat()
    .map((step) => ({ path: textOf(fieldsOf(step).text), title: textOf(fieldsOf(step).title) }))
    .filter(({ path }) => path !== '');
  return listed.length > 0 ? { title: textOf(title), steps: listed } : null;
}

/** `location` is that of the index. `read` resolves to undefined for a page that is missing. */
export async function scenarioPages(
  { title, steps }: ScenarioIndex,
  location: string,
  read: (location: string) => Promise<string | undefined> | string | undefined,
): Promise<SheetPage[]> {
  const count = steps.length;
  if (count > MAX_PAGES)
    throw new Error(t`index.json names ${count} pages, but a tutorial can have at most ${MAX_PAGES} pages.`);
  return Promise.all(
    steps.map(async ({ path, title: stepTitle }, index) => {
      const { href } = new URL(`./${path}`, location);
      const source = await read(href);
      if (source === undefined) throw new Error(t`index.json names ${path}, which is missing. Open the whole folder.`);
      return { location: href, source, title: index === 0 ? title : stepTitle };
    }),
  );
}

const IS_INDEX = /(^|\/)(readme|_?index)\.\w+$/i;
const LINK_TARGET = /(?:\]\(|url="|\]: )([^\s()"#]+)/g;

/**
 * Orders pages by the weights in their front matter, or else as the first page lists them, or else by their names.
 * A page that names its successor is followed by it.
 */
export function inReadingOrder(files: Readonly<Record<string, string>>, paths: readonly string[]): string[] {
  const weightOf = (path: string): number =>
    Number(
      /^(?:weight|order|nav_order|sidebar_position) *[:=] *(\d+)/m.exec(splitFrontMatter(files[path]!).front)?.[1] ??
        Infinity,
    );
  const sortKey = (path: string): string => path.replace(IS_INDEX, '$1');
  const sorted = paths.toSorted((a, b) => sortKey(a).localeCompare(sortKey(b), 'en', { numeric: true }));
  const [first, ...others] = sorted;
  if (others.every((path) => weightOf(path) < Infinity))
    return sorted.toSorted((a, b) =>
      IS_INDEX.test(first!) && (a === first || b === first) ? 0 : weightOf(a) - weightOf(b),
    );
  // Numbered pages keep the order of their names. Others follow the links from the first page, breadth first.
  if (others.every((path) => /\d/.test(path))) return sorted;
  const linkedFrom = (path: string): string[] =>
    [...files[path]!.matchAll(LINK_TARGET)].flatMap(([, href]) => {
      const base = locationInFolder(path);
      const target = URL.canParse(href!, base) ? new URL(href!, base).href : '';
      return sorted.find((one) => target !== '' && isSamePage(locationInFolder(one), target)) ?? [];
    });
  const ordered = new Set([first!]);
  // A set's iterator also visits what is added meanwhile.
  for (const path of ordered) for (const linked of linkedFrom(path)) ordered.add(linked);
  return [...new Set([...ordered, ...sorted])];
}
