/** Cuts a Compose file out of pasted text, which may surround it with prompts, code fences, prose or indentation. */
import { objectOfRow } from './listings.ts';
import { cleanPastedText, indentationOf, isFence, isPromptLine } from './pasted-text.ts';

export interface ComposeText {
  file: string;
  /** The text around the file. */
  rest: string;
  /** How many lines of the paste come before the file. */
  offset: number;
}

const SERVICES = /^\s*(["']?)services\1\s*:(\s|$)/;
/** A line that can stand at the top level of a Compose file. */
const TOP_LEVEL = /^(#|---|["']?(version|name|services|networks|volumes|secrets|configs|include|x-\S+?)["']?\s*:)/;

/** Returns null if the text has no top-level `services` key. */
export function composeText(pasted: string): ComposeText | null {
  const text = cleanPastedText(pasted);
  // A Compose file may be written as JSON. Docker's own JSON has no key in lower case.
  if (/^\s*\{/.test(text) && /"services"\s*:\s*\{/.test(text)) return { file: text, rest: '', offset: 0 };
  const lines = text.split('\n');
  const keys = lines.flatMap((line, index) => (SERVICES.test(line) ? [index] : []));
  if (keys.length === 0) return null;
  const key = keys.reduce((a, b) => (indentationOf(lines[b]!) < indentationOf(lines[a]!) ? b : a));
  const margin = indentationOf(lines[key]!);
  const isInside = (line: string): boolean => line.trim() === '' || indentationOf(line) > margin;
  let first = key;
  for (let at = key - 1; at >= 0 && (isInside(lines[at]!) || TOP_LEVEL.test(lines[at]!.trim())); at--)
    if (!isInside(lines[at]!)) first = at;
  // Anything else after the key stays in the file, so that a mistake is reported and not cut off.
  const end = lines.findIndex((line, at) => at > key && !isInside(line) && endsFile(line));
  const file = lines.splice(first, (end < 0 ? lines.length : end) - first);
  const unindented = file.map((line) => line.slice(Math.min(margin, indentationOf(line))));
  return { file: `${unindented.join('\n').trimEnd()}\n`, rest: lines.join('\n'), offset: first };
}

function endsFile(line: string): boolean {
  return (
    isFence(line) ||
    isPromptLine(line) ||
    /^\s*(EOF\s*$|ID\s+(HOSTNAME|NAME)\b)/.test(line) ||
    objectOfRow(line) !== null
  );
}
