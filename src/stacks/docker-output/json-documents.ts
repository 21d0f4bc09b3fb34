/** Finds the JSON arrays and objects in pasted terminal output. */
import { t } from '@lingui/core/macro';

export type JsonDocuments =
  /** `rest` is the text without them. */
  { ok: true; values: unknown[]; rest: string } | { ok: false; message: string };

export function jsonDocuments(text: string): JsonDocuments {
  const values: unknown[] = [];
  let rest = '';
  let at = 0;
  for (let start = nextStart(text, at); start >= 0; start = nextStart(text, at)) {
    const end = endOf(text, start);
    if (end < 0) {
      const line = lineOf(text, start);
      return { ok: false, message: t`The JSON that starts on line ${line} is incomplete.` };
    }
    try {
      values.push(JSON.parse(text.slice(start, end)));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const line = lineOf(text, start);
      const reason = error.message;
      return { ok: false, message: t`The JSON that starts on line ${line} is invalid: ${reason}` };
    }
    rest += text.slice(at, start);
    at = end;
  }
  return { ok: true, values, rest: rest + text.slice(at) };
}

/** Finds the next line that begins as JSON does. A prompt such as `[ana@oak ~]$` does not. */
function nextStart(text: string, from: number): number {
  const begin = /^[ \t]*(?:\[(?=\s*[[\]{])|\{(?=\s*["}]))/gm;
  begin.lastIndex = from;
  const found = begin.exec(text);
  return found ? found.index + found[0].length - 1 : -1;
}

/** Returns the position after the bracket that closes the one at `start`, or -1. */
function endOf(text: string, start: number): number {
  let depth = 0;
  let inText = false;
  for (let at = start; at < text.length; at++) {
    const letter = text[at];
    if (inText) {
      if (letter === '\\') at++;
      else if (letter === '"') inText = false;
    } else if (letter === '"') inText = true;
    else if (letter === '[' || letter === '{') depth++;
    else if (letter === ']' || letter === '}') {
      depth--;
      if (depth === 0) return at + 1;
    }
  }
  return -1;
}

const lineOf = (text: string, at: number): number => text.slice(0, at).split('\n').length;
