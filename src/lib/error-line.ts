/** Finds the line of a log that names its error, for every explanation that quotes one. */

const ERROR_WORDS =
  /\b(\w*error|\w*exception|fatal|emerg|panic|denied|refused|not found|no such|cannot|can't|could not|failed)\b/i;

/** Lines that accompany an error, and do not say what it is. */
const SIDE_LINES = [
  // The frames of a stack, and the fields of a printed object.
  /^\s+at /,
  /^\s+([a-z_$][\w$]*|'[^']*'|\[?Symbol\(.*?\)\]?): (['"`\d[{<-]|undefined|null|true|false|[\w()]+ [[{])/,
  /^\s*[\]}^]*,?$/,
  /^Node\.js v\d|^\(Use `node /,
  /^npm (error|ERR!)( (code|command|errno|location|path|signal|workspace|A complete log|Lifecycle script|To see a list) .*| {2}.*)?$/,
  /\] Aborting$/,
];

/** A stack trace with the fields of its error has up to this many lines. */
const MOST_INDENTED = 48;

/** Returns the last `count` lines, not counting the indented ones, which only continue another. */
export function endOfLog<Line extends { readonly text: string }>(log: readonly Line[], count: number): Line[] {
  const end = log.slice(-count - MOST_INDENTED);
  const starts = end.flatMap(({ text }, at) => (/^\s/.test(text) ? [] : at));
  return end.slice(starts.at(-count) ?? 0);
}

/** Returns the last line with an error word, or else the last line. Programs often print advice after an error. */
export function mostRelevantLine(log: readonly string[]): string {
  const lines = log.map((line) => line.trimEnd()).filter((line) => !SIDE_LINES.some((side) => side.test(line)));
  const at = lines.findLastIndex((line) => ERROR_WORDS.test(line));
  const line = (lines.at(at) ?? '').trim().replace(/^\[cause\]: | \{$/g, '');
  const next = lines[at + 1] ?? '';
  const isWrapped = at >= 0 && /[a-z,]$/.test(line) && /^\s+[a-z]+ [a-z]/.test(next);
  return isWrapped ? `${line} ${next.trim()}` : line;
}
