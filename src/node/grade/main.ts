/** `swarmscope grade`: replays the results of a class. Only the table goes to standard output. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Roster } from '../../course/grading/roster.ts';
import { checkedText, countsOf, rosterCsv } from '../../course/grading/roster-table.ts';
import { alignedRows } from '../../lib/aligned-rows.ts';
import { InputError } from '../library/read-stack-files.ts';
import { readOptions, runReportCommand, showStatus } from '../serve/report-command.ts';
import { gradeFolder } from './grade-folder.ts';

const USAGE = `usage: swarmscope grade ASSIGNMENT FOLDER... [--csv] [--semicolon] [--max-seconds N]

Replays each student's recordings against your copy of the assignment, and prints the scores.

  ASSIGNMENT   the assignment's file, or the file of a lesson that was shared by its address
  FOLDER       a folder with result files, which is searched with its subfolders; or a zip or result file
  --csv        prints CSV for a spreadsheet, in place of a table
  --semicolon  prints CSV with semicolons and decimal commas, as Excel expects in much of Europe
  --max-seconds N
               stops the replay of a recording after N seconds. It then earns no points, and the row says so.
               Without this, a replay goes on until it ends or you press Ctrl-C
  --help, --version

A damaged, duplicate or foreign file is listed on standard error with its reason, and has a row in the CSV.
The exit status is 0 if a result was graded, 1 if none was, 2 for input that cannot be read, and 3 for an
error of Swarmscope itself.

In a checkout: npm run -s grade "--" ASSIGNMENT FOLDER [OPTION...]`;

const OPTIONS = {
  csv: { type: 'boolean' },
  semicolon: { type: 'boolean' },
  'max-seconds': { type: 'string' },
} as const;

/** Names come from students, and must not control the terminal. */
const printable = (text: string): string => text.replace(/\p{Cc}/gu, ' ');

function table({ rows }: Roster): string {
  const body = rows.map(({ result, grade, remarks }) => {
    const { right, questions, passed, challenges, hints, solutions } = countsOf(grade);
    const check = remarks.map(({ text }) => text).join(' ') || checkedText(grade);
    const figures = [`${right}/${questions}`, `${passed}/${challenges}`, hints, solutions, `${grade.percent} %`];
    return [result.name, ...figures.map(String), check].map(printable);
  });
  const all = [['NAME', 'QUESTIONS', 'CHALLENGES', 'HINTS', 'SHOW ME', 'SCORE', 'CHECK'], ...body];
  return `${alignedRows(all, '   ').join('\n')}\n`;
}

await runReportCommand({ name: 'grade', usage: USAGE }, async () => {
  const { values, positionals } = readOptions(() => parseArgs({ options: OPTIONS, allowPositionals: true }), USAGE);
  const [assignment, ...paths] = positionals;
  if (assignment === undefined || paths.length === 0)
    throw new InputError(`name an assignment and a folder of results\n\n${USAGE}`);
  const maxSeconds = Number(values['max-seconds'] ?? Infinity);
  if (!(maxSeconds > 0)) throw new InputError(`--max-seconds needs a number above 0\n\n${USAGE}`);
  // A checkout has the course in `src`, and an installed package in `dist-command`.
  const root = join(dirname(process.argv[1]!), '../../..');
  const course = join(root, existsSync(join(root, 'src')) ? 'src/content/lessons/course/en' : 'dist-command/course');
  const { scheme, roster } = await gradeFolder({ assignment, paths, course, maxSeconds }, (done, total, replay) => {
    const detail = replay ? `: ${Math.floor(replay.share * 100)} % of a recording in ${printable(replay.file)}` : '';
    showStatus(`Result ${done + 1} of ${total}${detail}`);
  }).finally(() => showStatus(''));
  const isCsv = values.csv || values.semicolon;
  process.stdout.write(isCsv ? rosterCsv(scheme, roster, values.semicolon ? ';' : ',') : table(roster));
  for (const { file, reason } of roster.rejected) console.error(printable(`${file}: ${reason}`));
  if (roster.rows.length === 0) console.error('No result was graded.');
  return roster.rows.length > 0 ? 0 : 1;
});
