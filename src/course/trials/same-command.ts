/** Compares a container's command with the one that a goal asks for. */
import { splitWords } from '../../cli/opts/shell-words.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { parseShell } from '../../lib/shell/syntax.ts';

const SHELL = /^(?:\/bin\/)?((?:ba|a|da)?sh)$/;
const SCRIPT_OPTION = /^-[a-z]*c$/;

/** True for the same words in the same order. A shell may have its path, and its script any layout. */
export function isCommand(command: string, words: readonly string[]): boolean {
  const wanted = splitWords(command);
  return wanted.ok && deepEqual(normalized(wanted.value), normalized(words));
}

function normalized(words: readonly string[]): string[] {
  // Where the entrypoint is the shell, the command begins with its options.
  const isForShell = (index: number): boolean =>
    SCRIPT_OPTION.test(words[0]!) || words.slice(0, index).some((word) => SHELL.test(word));
  return words.map((word, index) =>
    SCRIPT_OPTION.test(words[index - 1] ?? '') && isForShell(index) ? withoutLayout(word) : word.replace(SHELL, '$1'),
  );
}

function withoutLayout(script: string): string {
  const parsed = parseShell(script);
  if (!parsed.ok) return script;
  return JSON.stringify(parsed.script, (key, value: unknown) => (key === 'pos' || key === 'end' ? undefined : value));
}
