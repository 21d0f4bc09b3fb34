/**
 * Reduces help pages to their structure: usage lines, headings, commands, flags with types and defaults, and their
 * positions. Descriptions are dropped because we word them ourselves.
 */

/** Returns true if the output starts with a usage line, possibly after the legacy builder's deprecation notice. */
export function isHelp(lines: readonly string[]): boolean {
  const usage = lines[0]?.startsWith('DEPRECATED:') ? 4 : lines[0]?.startsWith('Flag shorthand -h') ? 1 : 0;
  return lines[usage]?.startsWith('Usage:  docker') ?? false;
}

/** Replaces each description with `...`, and keeps the default at the end of a flag's description. */
export function helpShape(lines: readonly string[]): string[] {
  const shape: string[] = [];
  let heading = '';
  for (const line of lines) {
    if (HEADING.test(line)) heading = line;
    if (line.startsWith('Usage:')) heading = '';
    if (PLUGIN.test(line)) continue;
    const inList = /^ {2}/.test(line) && heading !== 'Aliases:' && heading !== '';
    if (!inList) shape.push(isProse(line) ? '...' : line);
    else if (/^ {10}/.test(line)) shape.push(`${shape.pop() ?? ''} ${line.trim()}`);
    else shape.push(entryShape(line));
  }
  // Collapse a description of several lines or paragraphs into one.
  return shape.map(withDefault).reduce<string[]>(withoutSecondProse, []);
}

/** Returns the commands that a help page lists. */
export function commandsOf(lines: readonly string[]): string[] {
  const names: string[] = [];
  let inCommands = false;
  for (const line of lines) {
    if (/^\S.*:$/.test(line)) inCommands = / ?Commands:$/.test(line);
    const name = inCommands ? /^ {2}([a-z][\w-]*)\*? /.exec(line)?.[1] : undefined;
    if (name !== undefined) names.push(name);
  }
  return names;
}

/** Plugins differ between installations and are ignored. */
const PLUGIN = /^ {2}[a-z][\w-]*\* /;

const HEADING = /^(Aliases|Options|Global Options|(?:[A-Z][a-z]+ )?Commands):$/;

/** Returns true for a line of text that is not a usage line, heading or hint. A second usage line follows the first. */
function isProse(line: string): boolean {
  return (
    line !== '' &&
    !HEADING.test(line) &&
    !/^(Usage:|Run '|For more help|\t?\s+docker [a-z ]+\[OPTIONS\]| {2}docker [a-z]+ [a-z]+, )/.test(line)
  );
}

/** A flag's default value, at the end of its description. */
const DEFAULT = /\(default (\S+|"[^"]*")\)$/;

/**
 * Reduces `  -d, --detach   Description (default true)` to the flag or command and its column. The description is
 * marked for processing once all its lines are joined.
 */
function entryShape(line: string): string {
  const [, name = line, gap = '', words = ''] =
    /^( {2,6}(?:-\w, )?--[\w-]+(?: [\w./:-]+)?)( {2,})(\S.*)/.exec(line) ??
    /^( {2}[\w-]+\*?)( +)(\S.*)/.exec(line) ??
    [];
  return `${name}${gap}...${MARK}${words}`;
}

/** Drops prose that directly follows other prose. */
function withoutSecondProse(lines: string[], line: string): string[] {
  const before = lines.findLast((one) => one !== '');
  if (line === '...' && before === '...') while (lines.at(-1) === '') lines.pop();
  else lines.push(line);
  return lines;
}

const MARK = '\0';

/** Replaces an entry's description with its default, if it has one. */
function withDefault(line: string): string {
  const at = line.indexOf(MARK);
  if (at < 0) return line;
  const fallback = DEFAULT.exec(line.slice(at + 1))?.[0];
  return line.slice(0, at) + (fallback === undefined ? '' : ` ${fallback}`);
}
