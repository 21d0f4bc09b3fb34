/** Reads a Dockerfile. Source: Dockerfile reference; `moby/buildkit: frontend/dockerfile/parser`. */

import { type ParseResult, parsed, unparsable } from '../../../lib/go-template/parse-result.ts';
import { parseJson } from '../../../lib/parse-json.ts';
import type { HealthCheck } from '../../runtime/container.ts';
import { parseHealthCheck } from './dockerfile-health.ts';
import { earlierLine } from './earlier-build.ts';
import { type Escape, splitWords } from './words.ts';

/** The lines between `<<NAME` and `NAME`. */
export interface HereDocument {
  /** The word that opens it, without quotes: `<<EOF`. */
  readonly word: string;
  readonly name: string;
  readonly text: string;
  /** False if the name is quoted. */
  readonly expands: boolean;
}

export interface Instruction {
  /** In upper case. */
  readonly name: string;
  /** The name and arguments on one line, as the build prints them. */
  readonly original: string;
  /** Everything after the name. */
  readonly rest: string;
  /** The leading arguments such as `--from=build`, without quotes. */
  readonly flags: readonly string[];
  /** The other arguments, as written. */
  readonly words: readonly string[];
  /** The arguments of the exec form (`CMD ["a", "b"]`). */
  readonly list: readonly string[] | null;
  readonly documents: readonly HereDocument[];
  readonly health?: HealthCheck;
}

export interface Dockerfile {
  readonly instructions: readonly Instruction[];
  readonly escape: Escape;
}

export const INSTRUCTION_NAMES: ReadonlySet<string> = new Set(
  'ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'.split(
    ' ',
  ),
);

/** Simplified: the classic builder reads here-documents too, although only BuildKit does. */
const TAKES_DOCUMENTS = new Set(['ADD', 'COPY', 'RUN']);
const DIRECTIVE = /^\s*#\s*(syntax|escape|check)\s*=\s*(.+?)\s*$/i;
/** An escape character at the end of a line, unless another escapes it. */
const CONTINUATION: Readonly<Record<Escape, RegExp>> = { '\\': /(?<!\\)\\[ \t]*$/, '`': /(?<!`)`[ \t]*$/ };

/** `isEarlier`: the earlier rule `standInCode` applies. */
export function parseDockerfile(text: string, isEarlier: boolean): ParseResult<Dockerfile> {
  const instructions: Instruction[] = [];
  const lines = text.split(/\r?\n/);
  const marks = isEarlier ? [] : escapeDirectives(lines);
  const [mark = '\\'] = marks;
  if (marks.length > 1) return unparsable('only one escape parser directive can be used');
  if (mark !== '\\' && mark !== '`') return unparsable(`invalid escape token '${mark}' does not match \` or \\`);
  for (let i = 0; i < lines.length; i++) {
    if (isBlankOrComment(lines[i]!)) continue;
    const first = i + 1;
    const failure = (why: string) => unparsable(`dockerfile parse error on line ${first}: ${why}`);
    const [line, last] = isEarlier ? earlierLine(lines, i) : joinedLine(lines, i, mark);
    i = last;
    const [word = ''] = line.split(/\s/);
    const name = word.toUpperCase();
    if (!INSTRUCTION_NAMES.has(name)) return failure(`unknown instruction: ${word}${hint(name)}`);
    const rest = line.slice(word.length).trim();
    if (rest === '' && name !== 'CMD' && name !== 'ENTRYPOINT') return failure(argumentsWanted(name));
    const [leading = ''] = /^(--\S+\s+)+/.exec(rest) ?? [];
    const flags = splitWords(leading, mark).map(unquoted);
    const words = splitWords(rest.slice(leading.length), mark);
    const list = listOf(name === 'COPY' || name === 'ADD' ? rest.slice(leading.length) : rest);
    const problem = isEarlier ? null : problemWith(name, list ?? words);
    if (problem !== null) return failure(problem);
    const documents = list === null && TAKES_DOCUMENTS.has(name) ? hereDocuments(words, lines.slice(i + 1)) : [];
    if (!documents) return failure('unterminated heredoc');
    for (const document of documents) i += document.text.split('\n').length;
    const health = name === 'HEALTHCHECK' ? parseHealthCheck(rest, listOf) : null;
    if (health && !health.ok) return failure(health.message);
    const original = `${name} ${rest}`.trim();
    instructions.push({ name, original, rest, flags, words, list, documents, ...(health && { health: health.value }) });
  }
  if (instructions.length === 0) return unparsable('the Dockerfile (Dockerfile) cannot be empty');
  return parsed({ instructions, escape: mark });
}

const isBlankOrComment = (line: string): boolean => /^\s*(#|$)/.test(line);
const unquoted = (word: string): string => word.replace(/["']/g, '');

/** Returns the values of `# escape=`. A directive counts only before the first line that is none. */
function escapeDirectives(lines: readonly string[]): string[] {
  const values: string[] = [];
  for (const line of lines) {
    const [, name, value = ''] = DIRECTIVE.exec(line) ?? [];
    if (name === undefined) break;
    if (name.toLowerCase() === 'escape') values.push(value);
  }
  return values;
}

/** Joins the line at `at` with those that continue it, adding and trimming nothing. Returns it and the index of the last. */
function joinedLine(lines: readonly string[], at: number, mark: Escape): [line: string, last: number] {
  let line = '';
  let last = at;
  for (; last < lines.length; last++) {
    const part = lines[last]!;
    if (isBlankOrComment(part)) continue;
    line += part.replace(CONTINUATION[mark], '');
    if (!CONTINUATION[mark].test(part)) break;
  }
  return [line.trim(), last];
}

function problemWith(name: string, words: readonly string[]): string | null {
  if (name === 'FROM')
    return words.length === 1 || (words.length === 3 && /^as$/i.test(words[1]!)) ? null : argumentsWanted(name);
  if ((name === 'COPY' || name === 'ADD') && words.length === 1)
    return `${name} requires at least two arguments, but only one was provided. Destination could not be determined`;
  if (name !== 'ENV' && name !== 'LABEL') return null;
  if (!words[0]?.includes('=')) return words.length > 1 ? null : `${name} must have two arguments`;
  const lone = words.find((word) => !word.includes('='));
  return lone === undefined ? null : `Syntax error - can't find = in "${lone}". Must be of the form: name=value`;
}

/** Reads the here-documents that `words` open from the lines after it. Returns null if one does not end. */
function hereDocuments(words: readonly string[], following: readonly string[]): HereDocument[] | null {
  const documents: HereDocument[] = [];
  let start = 0;
  for (const word of words) {
    const [, dash, quote, name] = /^\d*<<(-?)(["']?)([^<"']+)\2$/.exec(word) ?? [];
    if (name === undefined) continue;
    const lines = following.slice(start).map((line) => (dash ? line.replace(/^\t+/, '') : line));
    const end = lines.indexOf(name);
    if (end < 0) return null;
    const text = lines
      .slice(0, end)
      .map((line) => `${line}\n`)
      .join('');
    documents.push({ word: unquoted(word), name, text, expands: quote === '' });
    start += end + 1;
  }
  return documents;
}

function argumentsWanted(name: string): string {
  if (name === 'FROM') return 'FROM requires either one or three arguments';
  return name === 'COPY' || name === 'ADD'
    ? `${name} requires at least two arguments, but only 0 were provided`
    : `${name} requires at least one argument`;
}

/** Suggests an instruction whose name differs by one letter or one transposition. */
function hint(name: string): string {
  const near = [...INSTRUCTION_NAMES].find((known) => isNear(known, name));
  return near ? ` (did you mean ${near}?)` : '';
}

function isNear(a: string, b: string): boolean {
  if (Math.abs(a.length - b.length) > 1) return false;
  const isSwap = a.length === b.length && [...a].sort().join('') === [...b].sort().join('');
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  const [restA, restB] = [a.slice(at), b.slice(at)];
  return isSwap || restA.slice(1) === restB.slice(1) || restA === restB.slice(1) || restA.slice(1) === restB;
}

/** Returns the arguments of the exec form, or null for the shell form. */
export function listOf(rest: string): string[] | null {
  if (!rest.startsWith('[')) return null;
  const value = parseJson(rest);
  return Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : null;
}
