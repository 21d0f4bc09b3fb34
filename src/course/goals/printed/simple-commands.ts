/** Splits a command line into its simple commands, roughly. The shell's parser is too large to load into the page. */

export interface SimpleCommand {
  /** The program without its folder, and its arguments. Quotes, keywords and wrappers such as `sudo` are removed. */
  words: string[];
  /** Its input is the output of the command before it. */
  isPiped: boolean;
  /** It reads a here document or a here string. */
  hasHereDocument: boolean;
  /** The names of the files to which its output is redirected. */
  writes: string[];
}

const HERE_DOCUMENT = /(<<-?\s*['"]?(\w+)['"]?[^\n]*)\n[\s\S]*?(\n\s*\2(?=\n|$)|$)/g;
/** Matches a comment, a redirection, a separator or a word. */
const TOKEN =
  /#.*|\d*[<>]&[\d-]|[\d&]?>+|<+|\|\||\|&?|\$?\(|[;&)`\n]|(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$(?!\()|[^\s'"\\$;&|()<>`])+/g;
const QUOTED = /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g;
const KEYWORD = /^([{}!]|do|done|if|then|elif|else|fi|while|until|\w+=.*)$/s;
const WRAPPER = /^(sudo|env|command|time|timeout|xargs)$/;
const WRAPPER_OPTION = /^(-.*|\d+s?|\{\}|%)$/;
/** Matches the programs that run an argument as a command line. */
const RUNS_ARGUMENT = /^(sh|bash|ssh|watch|eval|alias)$/;

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Includes the commands in substitutions, and those in the quoted argument of `sh -c`, `ssh` and the like. */
export function simpleCommands(line: string): SimpleCommand[] {
  const emptyCommand = (isPiped: boolean): SimpleCommand => ({
    words: [],
    isPiped,
    hasHereDocument: false,
    writes: [],
  });
  const commands = [emptyCommand(false)];
  let isRedirectTarget = false;
  for (const [token] of line.replaceAll('\\\n', '').replace(HERE_DOCUMENT, '$1').matchAll(TOKEN)) {
    const command = commands.at(-1)!;
    const word = token.replace(QUOTED, '$1$2$3');
    // Comments, `2>&1` and `<` are skipped. A pipe or a separator begins the next command.
    if (/^(#|\d*[<>]&|<$)/.test(token)) continue;
    if (token.startsWith('<<')) command.hasHereDocument = true;
    else if (/^[\d&]?>/.test(token)) isRedirectTarget = true;
    else if (token === '|' || token === '|&') commands.push(emptyCommand(true));
    else if (/^(\|\||\$?\(|[;&)`\n])$/.test(token))
      commands.push(emptyCommand(command.isPiped && command.words.length === 0));
    else if (!isRedirectTarget) command.words.push(word);
    else {
      if (!word.startsWith('/dev/')) command.writes.push(baseName(word));
      isRedirectTarget = false;
    }
  }
  return commands.flatMap((command) => {
    const words = withoutWrappers(command.words);
    const runsArgument = words.some((word) => RUNS_ARGUMENT.test(word));
    const inner = words.filter((word) => /\s/.test(word) && (runsArgument || word.includes('$(')));
    return [{ ...command, words }, ...inner.flatMap((word) => simpleCommands(word.replace(/^\w+=/, '')))];
  });
}

function withoutWrappers(words: readonly string[]): string[] {
  let isWrapped = false;
  const start = words.findIndex((word) => {
    isWrapped ||= WRAPPER.test(word);
    return !KEYWORD.test(word) && !WRAPPER.test(word) && !(isWrapped && WRAPPER_OPTION.test(word));
  });
  return start < 0 ? [] : [baseName(words[start]!), ...words.slice(start + 1)];
}
