/**
 * `nano`, `vi`, `vim` and `edit` open a file in the page's editor and exit when it closes. The editor itself lives in
 * the page. This file answers its requests to check, complete and save the text.
 * Simplified: several files are opened in turn. There are no settings, macros or swap files, and vi uses the keys of
 * the page's editor.
 */

import { parseOptions } from '../../lib/text/getopt.ts';
import type { EditorAnswer, EditorProgram, EditorQuestion, TextQuestion } from '../../protocol/editor.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import type { EditedText, FileSystem, Process, Program } from '../../shell/process.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { checkText, isStackFile } from '../compose/check-text.ts';
import { completeText } from '../compose/complete-text.ts';
import type { LoadContext } from '../compose/load-context.ts';
import { parsed, unparsable } from '../flags/flag.ts';
import { writeTextFile } from '../write-file.ts';
import { explainKey } from './explain-key.ts';

/** The size limit for edited files. Nobody writes longer ones by hand. */
const MAX_CHARACTERS = 2_000_000;

/** Common options are accepted even if they have no effect here. */
const options: Readonly<Record<EditorProgram, { short: string; long?: Record<string, string> }>> = {
  nano: {
    short: 'lvixEcmKwT:SLBNPAR',
    long: { linenumbers: 'l', view: 'v', autoindent: 'i', tabstospaces: 'E', tabsize: 'T', mouse: 'm', nowrap: 'w' },
  },
  vi: { short: 'RnNyeEsc:u:p', long: {} },
  vim: { short: 'RnNyeEsc:u:p', long: {} },
  edit: { short: '', long: {} },
};

/** Creates the editor program with this name. */
export function editor(program: EditorProgram): Program {
  return async (process) => {
    // Takes out `+LINE` and `+LINE,COLUMN`, which say where the cursor starts. The column is ignored.
    const startLines: number[] = [];
    const args = process.args.filter((word) => {
      const line = /^\+(\d+)(,\d+)?$/.exec(word)?.[1];
      if (line !== undefined) startLines.push(Number(line));
      return line === undefined;
    });
    const given = parseOptions(program, args, options[program]);
    if (!given.ok) {
      return fail(process, program, given.error.message);
    }
    const { edit } = process.stdin;
    if (!edit || !process.stdin.isTerminal || !process.stdout.terminal) {
      process.stderr.write(`${program}: Standard input is not a terminal\n`);
      return 1;
    }
    const names = given.options.operands.length === 0 ? [''] : given.options.operands;
    let status = 0;
    for (const name of names) {
      const text = open(process, program, name, startLines[0] ?? 1, given.options.has(program === 'nano' ? 'v' : 'R'));
      if (typeof text === 'string') {
        process.stderr.write(`${program}: ${text}\n`);
        status = 1;
        continue;
      }
      status = await edit(text, process.signal);
      if (process.signal.aborted) break;
    }
    return status;
  };
}

/** The text, or why it cannot be opened. */
function open(
  process: Process,
  program: EditorProgram,
  name: string,
  line: number,
  readOnly: boolean,
): EditedText | string {
  const { files } = process.host;
  const path = resolvePath(process.cwd, name);
  if (name !== '' && files.isDirectory(path)) return `${name} is a directory`;
  const text = name === '' ? null : files.read(path);
  if ((text?.length ?? 0) > MAX_CHARACTERS) return `${name} is too large: at most ${MAX_CHARACTERS / 1e6} MB`;
  return {
    program,
    name,
    text: text ?? '',
    isNew: text === null,
    line,
    readOnly,
    answer: (question) => answer(process, name, question),
    locate: (saved) => ({ host: process.host.name, path: resolvePath(process.cwd, saved) }),
  };
}

function answer(process: Process, openedName: string, question: EditorQuestion): EditorAnswer {
  if (question.ask !== 'save') return examine(process, question);
  const name = question.name ?? openedName;
  return { ask: 'save', failure: save(process, name, question.text), path: resolvePath(process.cwd, name) };
}

/** What a stack file's relative paths and variables refer to. */
type Surroundings = Pick<Process, 'cwd'> & { env: Pick<Process['env'], 'get'>; host: { files: FileSystem } };

/** Checks, completes or explains a text. */
export function examine(around: Surroundings, question: TextQuestion): EditorAnswer {
  switch (question.ask) {
    case 'check':
      return { ask: 'check', problems: checkText(question.name, question.text, contextIn(around, question.name)) };
    case 'complete': {
      const isStack = isStackFile(question.name, question.text);
      return { ask: 'complete', completion: isStack ? completeText(question.text, question.at) : null };
    }
    case 'explain': {
      const isStack = isStackFile(question.name, question.text);
      return { ask: 'explain', key: isStack ? explainKey(question.text, question.at) : null };
    }
  }
}

function save(process: Process, name: string, text: string): string | null {
  if (name === '') return 'A name is needed to write it to';
  const why = writeTextFile(process, name, text);
  return why === null ? null : `Error writing ${name}: ${why}`;
}

function contextIn({ cwd, env, host: { files } }: Surroundings, name: string): LoadContext {
  return {
    workingDirectory: parentOf(resolvePath(cwd, name)),
    lookup: (variable) => env.get(variable),
    readFile: (path) => {
      const text = files.read(path);
      return text === null ? unparsable(`open ${path}: no such file or directory`) : parsed(text);
    },
    warn: () => {},
  };
}
