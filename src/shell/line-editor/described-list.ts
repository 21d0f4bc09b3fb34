/** Lays out Tab's list of flags or subcommands, each with a few words of its help. */
import type { WordHelp } from '../../protocol/word-help.ts';
import { layOutColumns } from '../text/columns.ts';

/** A longer list is split, because its beginning would scroll out of sight. */
const SHORT_LIST = 16;
const MIN_COLUMN_WIDTH = 64;
/** A longer name pushes its own description aside, and not those of the others. */
const MAX_NAME_WIDTH = 24;

/** Returns the list's pages: all entries with the everyday ones first, or else the everyday ones and then the others. */
export function describedPages(help: readonly WordHelp[], width: number): { text: string; count: number }[] {
  const entries = [...new Map(help.map((one) => [one.name, one])).values()].sort(
    (a, b) => (a.rank ?? Number.MAX_SAFE_INTEGER) - (b.rank ?? Number.MAX_SAFE_INTEGER),
  );
  const everyday = entries.filter(({ rank }) => rank !== undefined).slice(0, SHORT_LIST);
  const isSplit = entries.length > SHORT_LIST && everyday.length > 0;
  const pages = isSplit ? [everyday, entries.slice(everyday.length)] : [entries];
  return pages.map((page) => ({ text: layOut(page, width), count: page.length }));
}

function layOut(entries: readonly WordHelp[], width: number): string {
  const columnWidth = Math.floor(width / Math.max(1, Math.floor(width / MIN_COLUMN_WIDTH))) - 4;
  const longest = Math.min(MAX_NAME_WIDTH, Math.max(...entries.map(({ name }) => name.length)));
  const nameWidth = width < MIN_COLUMN_WIDTH ? 0 : longest;
  const cells = entries.map(({ name, description }) =>
    shortened(`${name.padEnd(nameWidth)}  ${description.replace(/( \(|, for example|\. |\n).*/s, '')}`, columnWidth),
  );
  // Columns stand further apart than a name and its description.
  return layOutColumns(
    cells.map((cell) => `${cell}  `),
    width,
  ).replace(/ +$/gm, '');
}

const shortened = (text: string, width: number): string =>
  text.length <= width ? text : `${text.slice(0, width).replace(/ +\S*$|.$/, '')}…`;
