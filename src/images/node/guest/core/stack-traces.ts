/** Makes QuickJS's errors read like V8's: a first line with the message, V8's words, and only the program's own frames. */

import type { Instrumented } from '../../bridge.ts';
import { watchNewError } from './request-lines.ts';
import { inV8Words } from './v8-words.ts';

/** The program's files that have been compiled, and by how many columns we have shifted their first lines. A package's have no text. */
export const sources = new Map<string, { text: string; shift: number; shifts?: Instrumented['shifts'] }>();

interface Place {
  file: string;
  line: number;
  column: number;
}

function placeOf(site: NodeJS.CallSite): Place | null {
  const file = site.getFileName() ?? '';
  const source = sources.get(file);
  if (!source) return null;
  const line = site.getLineNumber() ?? 1;
  return { file, line, column: Math.max(1, (site.getColumnNumber() ?? 1) - (line === 1 ? source.shift : 0)) };
}

function lineAt({ file, line }: Place): string {
  return sources.get(file)?.text.split(/\r?\n/, line)[line - 1] ?? '';
}

Error.stackTraceLimit = 16;

Error.prepareStackTrace = (error, sites) => {
  const isOfLanguage = error instanceof TypeError || error instanceof ReferenceError || error instanceof SyntaxError;
  watchNewError(error, sites, isOfLanguage);
  if (isOfLanguage) {
    const place = sites[0] && placeOf(sites[0]);
    const message = inV8Words(String(error.message), place ? lineAt(place) : '', (place?.column ?? 0) - 1);
    if (message !== String(error.message)) error.message = message;
  }
  let frames = '';
  for (const site of sites) {
    const place = placeOf(site);
    if (!place) continue;
    const name = site.getFunctionName();
    const where = `${place.file}:${place.line}:${place.column}`;
    frames += `\n    at ${name && !name.startsWith('<') ? `${name} (${where})` : where}`;
  }
  return Error.prototype.toString.call(error) + (frames || '\n    at node:internal');
};

// V8 writes a stack when it is first read, so it has a name that was set after the error was made, as `pg` sets it.
Object.defineProperty(Error.prototype, 'name', {
  get: () => 'Error',
  set(this: Error, value: unknown) {
    Object.defineProperty(this, 'name', { value, writable: true, enumerable: true, configurable: true });
    if (typeof value === 'string' && typeof this.stack === 'string')
      this.stack = this.stack.replace(/^Error\b/, () => value);
  },
});

/** Returns the line of the program in which an error arose, as Node.js prints it above an uncaught one. */
export function excerptOf(stack: string): string {
  const [, file = '', line, column] = /^ {4}at (?:.* \()?(.+):(\d+):(\d+)\)?$/m.exec(stack) ?? [];
  if (!sources.get(file)?.text) return '';
  const text = lineAt({ file, line: Number(line), column: 1 });
  return `${file}:${line}\n${text}\n${text.slice(0, Number(column) - 1).replace(/[^\t]/g, ' ')}^\n\n`;
}

/** Returns the column that a call site would have without the probes. */
function unshifted(site: NodeJS.CallSite, column: number): number {
  const source = sources.get(site.getFileName() ?? '');
  const line = site.getLineNumber() ?? 1;
  const start = line === 1 ? (source?.shift ?? 0) : 0;
  let own = column;
  for (const [at, length, within] of source?.shifts?.[line] ?? []) {
    if (own < start + at) break;
    if (own < start + at + length) return start + within;
    own -= length;
  }
  return own;
}

/** Adds the methods of V8's call sites that packages use. */
function completeCallSites(): void {
  const format = Error.prepareStackTrace;
  Error.prepareStackTrace = (_, [site]) => {
    const { getColumnNumber: columnOf } = site!;
    Object.assign(Object.getPrototypeOf(site), {
      getColumnNumber(this: NodeJS.CallSite) {
        const column = columnOf.call(this);
        return column && unshifted(this, column);
      },
      isEval: () => false,
      getThis: () => undefined,
      getTypeName: () => null,
      getMethodName: () => null,
    });
  };
  void new Error().stack;
  Error.prepareStackTrace = format;
}

completeCallSites();
