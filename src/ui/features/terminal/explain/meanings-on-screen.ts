/** Finds the words in a terminal that have a meaning: subcommands and flags in a command, headings and states in a table. */
import type { IBuffer } from '@xterm/xterm';
import { type Meaning, meaningsInRow } from '../../../../course/glossary/table-meanings.ts';
import { meaningOfWord } from '../../../../course/glossary/word-meanings.ts';
import type { HelpedWord } from '../../../../protocol/word-help.ts';
import { isTableRow } from '../table-width.ts';
import { type Cells, cellsOf, type ScreenLine, screenLines } from './screen-lines.ts';

export interface ShownMeaning extends Cells {
  text: string;
}

/** Returns the meanings in the rows from `first` to `last`, in reading order. `helpFor` asks the worker about a command. */
export async function meaningsInRows(
  buffer: IBuffer,
  first: number,
  last: number,
  helpFor: (line: string) => Promise<readonly HelpedWord[]>,
): Promise<ShownMeaning[]> {
  const isWanted = ({ row }: { row: number }): boolean => row >= first && row <= last;
  const meaningsOf = async ({ text, isCommand }: ScreenLine, header: string | null): Promise<Meaning[]> => {
    if (!isCommand || text === '') return header ? meaningsInRow(header, text) : [];
    return (await helpFor(text)).map(({ help, ...range }) => ({ ...range, text: help.map(meaningOfWord).join('\n') }));
  };
  const found: Promise<ShownMeaning[]>[] = [];
  let header: string | null = null;
  for (const line of screenLines(buffer)) {
    if (line.isCommand || !isTableRow(line.text, header !== null)) header = null;
    else if (isTableRow(line.text, false)) header = line.text;
    if (!line.rows.some(isWanted)) continue;
    const place = ({ text, ...range }: Meaning) => cellsOf(buffer, line, range).map((cells) => ({ ...cells, text }));
    found.push(meaningsOf(line, header).then((meanings) => meanings.flatMap(place)));
  }
  return (await Promise.all(found)).flat().filter(isWanted);
}
