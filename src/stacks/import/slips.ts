/** Finds the slip of the pen that makes Docker refuse a stack file. A line is blamed only if repairing it helps. */
import { t } from '@lingui/core/macro';
import { loadStackFiles } from '../../cli/compose/load.ts';
import { readYaml } from '../../cli/compose/read-yaml.ts';
import { isMapping } from '../../cli/compose/value.ts';
import { parsed } from '../../cli/flags/flag.ts';
import { validateImage } from '../../docker/image-reference.ts';

interface Slip {
  pattern: RegExp;
  /** What replaces the match. */
  repair: string;
  say(line: number): string;
}

/** What precedes a value in its line. */
const START = String.raw`^(\s*(?:- +|[\w.-]+: +)+)`;
/** Each suspect costs a load of the file. */
const MAX_SUSPECTS = 12;

const SLIPS: readonly Slip[] = [
  {
    pattern: /^([<=>|])\1{6}( .*)?$/,
    repair: '',
    say: (line) => t`Line ${line} is a Git conflict marker. Keep one of the two versions, and remove the markers.`,
  },
  {
    pattern: new RegExp(String.raw`${START}\{\{-? *(\w+ +)?\..*`),
    repair: '$1"1"',
    say: (line) => t`Line ${line} has a value that begins with a brace. Put a template for Swarm in quotes.`,
  },
  {
    pattern: /^\s*(\{%.*%\}|\{\{.*\}\})\s*$/,
    repair: '',
    say: unfilled,
  },
  { pattern: /(["']?)\{\{(?!-? *(\w+ +)?\.)[^{}]*\}\}\1/g, repair: '1', say: unfilled },
  {
    pattern: /[“”„‘’‚]/g,
    repair: '"',
    say: (line) => t`Line ${line} has curly quotes, which YAML takes for part of the value. Use straight ones.`,
  },
  {
    pattern: /^(\s*- +["']?(?:[\d./~$][^\s:]*|[\w-]+(?=: +\/))(?<!source|target)): +(?=\S)/,
    repair: '$1:',
    say: (line) => t`Line ${line} has a space after a colon, so YAML reads a key and a value. Remove the space.`,
  },
  {
    pattern: /^(\s*- +(?!(?:type|source|target|published|protocol|mode|subnet|spread):)[\w.-]+): +(?=\S)/,
    repair: '$1=',
    say: (line) =>
      t`Line ${line} has both a dash and a colon. Write "- NAME=value", or "NAME: value" without the dash.`,
  },
  {
    pattern: /^(\s*[a-z_][\w.-]*):(?=[^\s/])/i,
    repair: '$1: ',
    say: (line) => t`Line ${line} has no space after its key's colon. YAML needs one.`,
  },
];

function unfilled(line: number): string {
  return t`Line ${line} belongs to a template that has not been filled in. Run its tool first, or write the value.`;
}

/** Returns the first line that is to blame, counted from 1, with the words for it. */
export function findSlip(lines: readonly string[]): (Pick<Slip, 'say'> & { line: number }) | undefined {
  if (/^\s*\{\\rtf/.test(lines[0]!))
    return { line: 1, say: () => t`The file was saved as rich text (RTF). Save it as plain text.` };
  const slips = lines.map((line) => SLIPS.find(({ pattern }) => line.search(pattern) >= 0));
  const suspects = slips.flatMap((slip, index) => (slip ? index : []));
  if (suspects.length === 0) return undefined;
  // Both sides of a conflict set the same keys, so no repair helps. A marker is never valid at the margin.
  const marker = slips.indexOf(SLIPS[0]);
  if (marker >= 0) return { line: marker + 1, say: SLIPS[0]!.say };
  const repairing = (chosen: readonly number[]): string | null =>
    problemOf(
      lines.map((line, at) => (chosen.includes(at) ? line.replace(slips[at]!.pattern, slips[at]!.repair) : line)),
    );
  const asWritten = repairing([]);
  if (asWritten === null) return undefined;
  const few = suspects.slice(0, MAX_SUSPECTS);
  const repaired = repairing(few);
  // Two slips may give the same error, so that only repairing both helps.
  const guilty =
    (repaired === null ? few.find((one) => repairing(few.filter((other) => other !== one)) !== null) : undefined) ??
    few.find((one) => isProgress(asWritten, repairing([one]), one + 1));
  return guilty === undefined ? undefined : { line: guilty + 1, say: slips[guilty]!.say };
}

/** A repair of an innocent line may cause a syntax error of its own there. */
const isProgress = (before: string, after: string | null, line: number): boolean =>
  after !== before && !(after?.startsWith('yaml:') && (!before.startsWith('yaml:') || after.includes(`line ${line}:`)));

/** Loads the file alone, with any value for its variables. */
function problemOf(lines: readonly string[]): string | null {
  const yaml = readYaml(lines.join('\n'));
  if (!yaml.ok) return yaml.message;
  if (!isMapping(yaml.value)) return 'not a mapping';
  const context = { workingDirectory: '/', lookup: () => '1', readFile: () => parsed(''), warn: () => {} };
  const stack = loadStackFiles([{ name: '', config: yaml.value }], context);
  if (!stack.ok) return stack.message;
  return [...stack.value.services.values()].map(({ image }) => image && validateImage(image)).find(Boolean) ?? null;
}
