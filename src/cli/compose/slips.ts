/** Finds the slip of the pen that makes Docker refuse a stack file. A line is blamed only if repairing it helps. */
import { validateImage } from '../../docker/image-reference.ts';
import type { Slip } from '../../protocol/mismatch.ts';
import { parsed } from '../flags/flag.ts';
import { loadStackFiles } from './load.ts';
import type { LoadContext } from './load-context.ts';
import { readYaml } from './read-yaml.ts';
import { isMapping } from './value.ts';

export interface SlipPattern {
  is: Slip;
  pattern: RegExp;
  /** What replaces the match. */
  repair: string;
}

/** Returns the error with which Docker refuses these lines, or null. */
export type ProblemOf = (lines: readonly string[]) => string | null;

export const NO_BREAK_SPACE = /^[\s-]*([\w.-]+:)?\u00a0/;
export const TAB_INDENTATION = /^[ -]*\t\s*(?=\S)/;

export const withoutTabs = (line: string): string =>
  line.replace(TAB_INDENTATION, (indentation) => indentation.replaceAll('\t', '  '));

/** What precedes a value in its line. */
const START = String.raw`^(\s*(?:- +|[\w.-]+: +)+)`;
/** Each suspect costs a load of the file. */
const MAX_SUSPECTS = 12;

const SLIPS: readonly SlipPattern[] = [
  {
    pattern: /^([<=>|])\1{6}( .*)?$/,
    repair: '',
    is: 'conflict',
  },
  {
    pattern: new RegExp(String.raw`${START}\{\{-? *(\w+ +)?\..*`),
    repair: '$1"1"',
    is: 'brace',
  },
  {
    pattern: /^\s*(\{%.*%\}|\{\{.*\}\})\s*$/,
    repair: '',
    is: 'template',
  },
  { pattern: /(["']?)\{\{(?!-? *(\w+ +)?\.)[^{}]*\}\}\1/g, repair: '1', is: 'template' },
  {
    pattern: /[“”„‘’‚]/g,
    repair: '"',
    is: 'curly-quotes',
  },
  {
    pattern: /^(\s*- +["']?(?:[\d./~$][^\s:]*|[\w-]+(?=: +\/))(?<!source|target)): +(?=\S)/,
    repair: '$1:',
    is: 'space-in-item',
  },
  {
    pattern: /^(\s*- +(?!(?:type|source|target|published|protocol|mode|subnet|spread):)[\w.-]+): +(?=\S)/,
    repair: '$1=',
    is: 'dash-and-colon',
  },
  {
    pattern: /^(\s*[a-z_][\w.-]*):(?=[^\s/])/i,
    repair: '$1: ',
    is: 'no-space',
  },
];

/** Returns the first line that is to blame, counted from 1. */
export function findSlip(
  lines: readonly string[],
  problemOf: ProblemOf = stackProblemOf,
): { is: Slip; line: number } | undefined {
  if (/^\s*\{\\rtf/.test(lines[0]!)) return { line: 1, is: 'rich-text' };
  const slips = lines.map((line) => SLIPS.find(({ pattern }) => line.search(pattern) >= 0));
  const suspects = slips.flatMap((slip, index) => (slip ? index : []));
  if (suspects.length === 0) return undefined;
  // Both sides of a conflict set the same keys, so no repair helps. A marker is never valid at the margin.
  const marker = slips.indexOf(SLIPS[0]);
  if (marker >= 0) return { line: marker + 1, is: 'conflict' };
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
  return guilty === undefined ? undefined : { line: guilty + 1, is: slips[guilty]!.is };
}

/** A repair of an innocent line may cause a syntax error of its own there. */
const isProgress = (before: string, after: string | null, line: number): boolean =>
  after !== before && !(after?.startsWith('yaml:') && (!before.startsWith('yaml:') || after.includes(`line ${line}:`)));

const ANY_VALUES: LoadContext = {
  workingDirectory: '/',
  lookup: () => '1',
  readFile: () => parsed(''),
  warn: () => {},
};

/** Loads the file alone, by default with any value for its variables. */
export function stackProblemOf(lines: readonly string[], context = ANY_VALUES): string | null {
  const yaml = readYaml(lines.join('\n'));
  if (!yaml.ok) return yaml.message;
  if (!isMapping(yaml.value)) return 'not a mapping';
  const stack = loadStackFiles([{ name: '', config: yaml.value }], { ...context, warn: () => {} });
  if (!stack.ok) return stack.message;
  return [...stack.value.services.values()].map(({ image }) => image && validateImage(image)).find(Boolean) ?? null;
}
