/** Reads the command line of `node`, and the scripts of `package.json` that consist only of such commands. */
import type { Start } from './bridge.ts';

export interface NodeCommand extends Pick<Start, 'main' | 'args' | 'options'> {
  /** Further variables, as `NAME=VALUE`. */
  env: string[];
  /** The large modules that it imports, with the versions that are installed. */
  modules: Record<string, string>;
  /** A stop signal does not get from npm to it, because a shell stays between them. Nor does Yarn wait for it. */
  isShielded?: true;
}

/** A step of a process: a program to run, the words of npm, or its failure. */
export type PlanStep = NodeCommand | { prints: string } | { fails: string; code: number };

export interface Plan {
  /** Each runs if the one before it has succeeded. */
  steps: PlanStep[];
  /** The program that has started Node.js, which is then not the container's first process. */
  parent: 'npm' | 'init' | null;
}

const SHORT: Readonly<Record<string, string>> = {
  '-e': '--eval',
  '-p': '--print',
  '-pe': '--print',
  '-r': '--require',
};
const TAKES_VALUE = /^--(eval|print|require|import|env-file(-if-exists)?|input-type|typescript)$/;
/** These change nothing that can be seen here. */
const WITHOUT_EFFECT =
  /^--(max[-_](old|semi)[-_]space[-_]size=.*|inspect(=.*)?|enable-source-maps|no-(warnings|deprecation)|trace-.*|experimental-(modules|fetch|json-modules|strip-types)|dns-result-order=.*|harmony)$/;

/** Takes the words after `node`. Returns null without a program, and for an option that is not simulated. */
export function nodeCommandOf(words: readonly string[], resolve: (path: string) => string): NodeCommand | null {
  const args = [...words];
  const options: string[] = [];
  let main: NodeCommand['main'] | undefined;
  while (args[0]?.startsWith('-')) {
    const word = args.shift()!;
    if (word === '--') break;
    if (WITHOUT_EFFECT.test(word)) continue;
    if (word === '--check' || word === '-c') {
      options.push('--check');
      continue;
    }
    const [name = '', joined] = (SHORT[word] ?? word).split(/=(.*)/s);
    const value = TAKES_VALUE.test(name) ? (joined ?? args.shift()) : undefined;
    if (value === undefined) return null;
    if (name === '--eval' || name === '--print') main = { source: value, prints: name === '--print' };
    else options.push(`${name}=${value}`);
  }
  if (!main && args.length === 0) return null;
  return { main: main ?? { file: resolve(args.shift()!) }, args, options, env: [], modules: {} };
}

const WORD = /(?:[^\s'"]|'[^']*'|"[^"]*")+/g;

/** Splits a script into the words of commands that are joined by `&&`. Returns null if it needs more of a shell. */
export function simpleCommandsOf(script: string): string[][] | null {
  const commands: string[][] = [[]];
  for (const word of script.match(WORD) ?? []) {
    // Simplified: the patterns of `node --test` are left to it, so that `**` also works without quotes.
    const special = commands.at(-1)!.includes('--test') ? /[|&;<>()]/ : /[|&;<>()*]/;
    if (word === '&&') commands.push([]);
    else if (/[$`\\]/.test(word.replace(/'[^']*'/g, '')) || special.test(word.replace(/'[^']*'|"[^"]*"/g, '')))
      return null;
    else commands.at(-1)!.push(word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'));
  }
  return commands.some((words) => words.length === 0) ? null : commands;
}
