/** Reads a Dockerfile. Source: Dockerfile reference; `moby/buildkit: frontend/dockerfile/parser`. */

import { type ParseResult, parsed, unparsable } from '../../lib/go-template/parse-result.ts';
import { parseJson } from '../../lib/parse-json.ts';
import type { HealthCheck } from '../runtime/container.ts';
import { parseHealthCheck } from './dockerfile-health.ts';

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
  /** Arguments, without quotes. */
  readonly words: readonly string[];
  /** The arguments of the exec form (`CMD ["a", "b"]`). */
  readonly list: readonly string[] | null;
  readonly documents: readonly HereDocument[];
  readonly health?: HealthCheck;
}

export const INSTRUCTION_NAMES: ReadonlySet<string> = new Set(
  'ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'.split(
    ' ',
  ),
);

/** Simplified: the classic builder reads here-documents too, although only BuildKit does. */
const TAKES_DOCUMENTS = new Set(['ADD', 'COPY', 'RUN']);
const WORD = /(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'])+/g;

export function parseDockerfile(text: string): ParseResult<Instruction[]> {
  const instructions: Instruction[] = [];
  const lines = text.split(/\r?\n/);
  for (let i = 0; i < lines.length; i++) {
    const first = i + 1;
    let line = lines[i]!.trim();
    if (line === '' || line.startsWith('#')) continue;
    while (line.endsWith('\\') && i + 1 < lines.length) {
      i++;
      const more = lines[i]!.trim();
      // Comments and empty lines may appear between the lines of one instruction.
      if (more !== '' && !more.startsWith('#')) line = `${line.slice(0, -1).trimEnd()} ${more}`.trim();
    }
    const [word = ''] = line.split(/\s/);
    const name = word.toUpperCase();
    if (!INSTRUCTION_NAMES.has(name))
      return unparsable(`dockerfile parse error on line ${first}: unknown instruction: ${word}${hint(name)}`);
    const rest = line.slice(word.length).trim();
    if (rest === '' && name !== 'CMD' && name !== 'ENTRYPOINT')
      return unparsable(`dockerfile parse error on line ${first}: ${argumentsWanted(name)}`);
    const list = listOf(name === 'COPY' || name === 'ADD' ? rest.replace(/^(--\S+\s+)+/, '') : rest);
    const documents = list === null && TAKES_DOCUMENTS.has(name) ? hereDocuments(rest, lines.slice(i + 1)) : [];
    if (!documents) return unparsable(`dockerfile parse error on line ${first}: unterminated heredoc`);
    for (const document of documents) i += document.text.split('\n').length;
    const health = name === 'HEALTHCHECK' ? parseHealthCheck(rest, listOf) : null;
    if (health && !health.ok) return unparsable(`dockerfile parse error on line ${first}: ${health.message}`);
    const original = `${name} ${rest}`.trim();
    instructions.push({
      name,
      original,
      rest,
      words: wordsOf(rest),
      list,
      documents,
      ...(health && { health: health.value }),
    });
  }
  if (instructions.length === 0) return unparsable('the Dockerfile (Dockerfile) cannot be empty');
  return parsed(instructions);
}

/** Reads the here-documents that `rest` opens from the lines after it. Returns null if one does not end. */
function hereDocuments(rest: string, following: readonly string[]): HereDocument[] | null {
  const documents: HereDocument[] = [];
  let start = 0;
  for (const word of rest.match(WORD) ?? []) {
    const [, dash, quote, name] = /^\d*<<(-?)(["']?)([^<"']+)\2$/.exec(word) ?? [];
    if (name === undefined) continue;
    const lines = following.slice(start).map((line) => (dash ? line.replace(/^\t+/, '') : line));
    const end = lines.indexOf(name);
    if (end < 0) return null;
    const text = lines
      .slice(0, end)
      .map((line) => `${line}\n`)
      .join('');
    documents.push({ word: wordsOf(word)[0]!, name, text, expands: quote === '' });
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

/** Splits on unquoted whitespace. */
function wordsOf(rest: string): string[] {
  const words = rest.match(WORD) ?? [];
  return words.map((word) =>
    word.replace(/"((?:\\.|[^"\\])*)"|'([^']*)'/g, (_, a?: string, b?: string) => a ?? b ?? ''),
  );
}
