/** Formats the grades of a class (the roster) for the page, the terminal and a CSV file. */
import { t } from '@lingui/core/macro';
import { dsvFormat } from 'd3-dsv';
import type { Grade } from './grade.ts';
import type { MarkingScheme, Roster } from './roster.ts';

export interface Counts {
  right: number;
  questions: number;
  passed: number;
  challenges: number;
  hints: number;
  solutions: number;
}

export function countsOf({ items }: Pick<Grade, 'items'>): Counts {
  const questions = items.flatMap((item) => item.questions).filter(({ isScored }) => isScored);
  const challenges = items.flatMap((item) => item.challenges);
  return {
    right: questions.filter(({ isRight }) => isRight).length,
    questions: questions.length,
    passed: challenges.filter(({ state }) => state === 'passed').length,
    challenges: challenges.length,
    hints: items.reduce((sum, { hints }) => sum + hints, 0),
    solutions: items.reduce((sum, { solutions }) => sum + solutions, 0),
  };
}

export const checkHeading = (): string =>
  t({ message: 'Check', context: 'noun: the column with the outcome of the replay' });

/** Returns the text of the Check column for a row without remarks. */
export const checkedText = ({ items }: Grade): string =>
  items.some(({ challenges }) => challenges.some(({ replay }) => replay)) ? t`Replayed` : t`Nothing to replay`;

/** Matches a text that a spreadsheet would run as a formula, also after blanks and in full-width letters. */
const FORMULA = /^[\s\u200b-\u200f]*[=+\-@＝＋－＠]|^[\t\r]/;

/**
 * Returns the rows as CSV with a byte order mark, without which Excel misreads UTF-8. With a semicolon as the
 * delimiter, numbers have a decimal comma, as spreadsheets expect in the countries that use it. No cell looks like a
 * date unless it is one.
 */
export function rosterCsv(scheme: MarkingScheme, { rows, rejected }: Roster, delimiter: ',' | ';' = ','): string {
  // A lesson that has been removed keeps its column while a result has it.
  const all = [...scheme.items, ...rows.flatMap(({ earlierItems = [] }) => earlierItems)];
  const items = all.filter((item, index) => all.findIndex(({ id }) => id === item.id) === index);
  const headings = [
    t`Name`,
    t`Score (%)`,
    t`Points`,
    t`Possible points`,
    t`Right answers`,
    t`Questions`,
    t`Passed challenges`,
    t`Challenges`,
    t`Hints`,
    t`Show me`,
    ...items.map(({ lesson }) => t`Points: ${lesson.title}`),
    checkHeading(),
    t`Saved (UTC)`,
    t`File`,
  ];
  const body = rows.map(({ file, result, grade, remarks }) => {
    const { right, questions, passed, challenges, hints, solutions } = countsOf(grade);
    return [
      result.name,
      ...[grade.percent, grade.points, grade.total, right, questions, passed, challenges, hints, solutions],
      ...items.map(({ id }) => grade.items.find((item) => item.id === id)?.points ?? ''),
      remarks.map(({ text }) => text).join(' ') || checkedText(grade),
      new Date(result.date).toISOString().slice(0, 16).replace('T', ' '),
      file,
    ];
  });
  const uncounted = rejected.map(({ file, reason }) => {
    const last = [t`Not counted: ${reason}`, '', file];
    return [...headings.slice(last.length).fill(''), ...last];
  });
  const cell = (value: string | number): string => {
    if (typeof value === 'number') return delimiter === ';' ? String(value).replace('.', ',') : String(value);
    // Defuses a formula after any delimiter too, because a spreadsheet that expects that one splits the text there.
    const text = value.replace(/([,;\t\n\r])(?=["\s]*[=+\-@])/g, "$1'");
    return FORMULA.test(text) ? `'${text}` : text;
  };
  const format = dsvFormat(delimiter);
  return `\uFEFF${[headings, ...body, ...uncounted].map((row) => `${format.formatRow(row.map(cell))}\r\n`).join('')}`;
}
