/** Writes a line that Ctrl-C has ended so that it ends by itself, and still has what its shell had defined. */

export const IS_COMPOUND = /[;|&<>\n]|^\w+=/;

const VALUE = /(?:"[^"]*"|'[^']*'|\$\([^()]*\)|[^\s;&|"'()`])*/.source;
/** The assignments and changes of directory with which a line begins. They have to outlast it. */
const PREPARATION = new RegExp(`^(?:(?:(?:export )?\\w+=|cd )${VALUE} *(?:;|&&|\\n)\\s*)+(?=\\S)`);
const START = /(?<=^|[;&{\n] *|\b(?:do|then|declare(?: -\w+)?) +)/.source;
const VARIABLE = new RegExp(`${START}\\w+(?==(?!\\())|(?<=\\b(?:for|read(?: -\\w+(?: "[^"]*")?)*) )\\w+`, 'g');
const ARRAY = new RegExp(`${START}\\w+(?==\\()`, 'g');
const FUNCTION = new RegExp(`${START}[\\w-]+(?= ?\\(\\))|(?<=\\bfunction )[\\w-]+`, 'g');

/** `earlier` are the lines that its shell has run before. */
export function withTimeLimit(line: string, seconds: number, earlier: readonly string[]): string {
  const preparation = PREPARATION.exec(line)?.[0] ?? '';
  const command = line.slice(preparation.length);
  // A function is no program, so `timeout` cannot run it.
  const before = [...earlier, preparation];
  const functions = usedFunctions(command, before);
  if (!IS_COMPOUND.test(command) && functions.size === 0) return `${preparation}timeout ${seconds} ${command}`;
  const words = wordsIn([command, ...functions.values()].join(' '));
  const usedOf = (pattern: RegExp): string[] =>
    [...new Set(before.flatMap((one) => one.match(pattern) ?? []))].filter((name) => words.has(name));
  const variables = usedOf(VARIABLE).filter((name) => !new RegExp(`\\bfor ${name} `).test(command));
  const declarations = [
    ...usedOf(ARRAY).map((name) => `declare -p ${name}`),
    ...[...functions.keys()].map((name) => `declare -f ${name}`),
  ];
  const quoted = command.replaceAll("'", "'\\''");
  const script = declarations.length > 0 ? `"$(${declarations.join('; ')})"'; ${quoted}'` : `'${quoted}'`;
  return `${preparation}${variables.map((name) => `${name}=$${name} `).join('')}timeout ${seconds} bash -c ${script}`;
}

const wordsIn = (text: string): Set<string> =>
  new Set([...(text.match(/\w+/g) ?? []), ...(text.match(/[\w-]+/g) ?? [])]);

/** Returns the functions that the command calls, even through another, each with the line that has defined it. */
function usedFunctions(command: string, lines: readonly string[]): Map<string, string> {
  const defined = new Map(lines.flatMap((line) => (line.match(FUNCTION) ?? []).map((name) => [name, line] as const)));
  const used = new Map<string, string>();
  const texts = [command];
  for (const text of texts)
    for (const word of wordsIn(text)) {
      const line = defined.get(word);
      if (line === undefined || used.has(word)) continue;
      used.set(word, line);
      texts.push(line);
    }
  return used;
}
