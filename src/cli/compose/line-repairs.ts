/** Proposes changes to a YAML file's text. Each is only a guess, until the changed copy has been loaded. */
import { isScalar, isSeq, type ParsedNode } from 'yaml';
import type { FileMismatch } from '../../protocol/mismatch.ts';
import { NO_BREAK_SPACE, type SlipPattern, TAB_INDENTATION, withoutTabs } from './slips.ts';

/** The values of these keys are nobody's secret. A repair is recorded, so it leaves with a shared cluster. */
const SETTING = /^(version|cpus|memory|restart|user|uid|gid)$/;

/** `line` is the one that is blamed, counted from 1, and `lines` are the whole changed file. */
export interface Proposal {
  repair: NonNullable<FileMismatch['repair']>;
  line: number;
  lines: readonly string[];
}

/** These patterns fit many innocent lines, so they are tried only next to an error. */
const NEARBY_SLIPS: readonly SlipPattern[] = [
  { is: 'no-space-after-dash', pattern: /^(\s*-)(?=[^\s-])/, repair: '$1 ' },
  { is: 'open-quote', pattern: /^([^"']*(["'])(?:(?!\2).)*)$/, repair: '$1$2' },
  { is: 'equals-sign', pattern: /^(\s*[\w.-]+) *= */, repair: '$1: ' },
  { is: 'no-colon', pattern: /^(\s*\w[\w.-]*);?(?= |$)(?! *[:=])/, repair: '$1:' },
];

const indentOf = (line: string): number => line.search(/\S/);
const hasContent = (line: string): boolean => /^\s*[^\s#]/.test(line);

/** Replaces the blanks that YAML does not take for spaces, throughout the file. */
export function blankRepairs(lines: readonly string[]): Proposal[] {
  const kinds = [
    ['tab', TAB_INDENTATION, withoutTabs],
    ['no-break-space', NO_BREAK_SPACE, (line: string) => line.replaceAll('\u00a0', ' ')],
  ] as const;
  return kinds.flatMap(([is, pattern, change]) => {
    const line = lines.findIndex((text) => pattern.test(text)) + 1;
    return line > 0 ? { repair: { is }, line, lines: lines.map(change) } : [];
  });
}

/** Changes the signs or the indentation of this line or a neighbour. */
export function nearbyRepairs(lines: readonly string[], line: number): Proposal[] {
  const filled = [...lines.keys()].filter((at) => hasContent(lines[at]!));
  const center = filled.findLastIndex((at) => at < line);
  const near = [0, 1, -1].flatMap((step) => filled[center + step] ?? []);
  const slips = near.flatMap((at) =>
    NEARBY_SLIPS.filter(({ pattern }) => pattern.test(lines[at]!)).map(({ is, pattern, repair }) => {
      // The lines of a list or a mapping tend to share their slip.
      const isSibling = (index: number): boolean =>
        is !== 'open-quote' && lines.slice(at, index + 1).every((one) => indentOf(one) === indentOf(lines[at]!));
      const changed = lines.map((one, index) =>
        index === at || (index > at && isSibling(index)) ? one.replace(pattern, repair) : one,
      );
      return { repair: { is }, line: at + 1, lines: changed };
    }),
  );
  const shifts = near.flatMap((at) => {
    const own = indentOf(lines[at]!);
    const around = filled.filter((one) => Math.abs(one - at) <= 3).map((one) => indentOf(lines[one]!));
    const depths = new Set([...around, own + 2, own - 2].filter((spaces) => spaces >= 0 && spaces !== own));
    return [...depths]
      .sort((a, b) => Math.abs(a - own) - Math.abs(b - own))
      .map(
        (spaces): Proposal => ({
          repair: TAB_INDENTATION.test(lines[at]!) ? { is: 'tab' } : { is: 'indent', spaces },
          line: at + 1,
          lines: lines.with(at, ' '.repeat(spaces) + lines[at]!.trimStart()),
        }),
      );
  });
  // Of two lines that disagree, the one that leaves the file's step is wrong.
  const step = filled.map((at) => indentOf(lines[at]!)).find((spaces) => spaces > 0) ?? 2;
  const isOffStep = ({ repair: { spaces = 0 } }: Proposal): number => Number(spaces % step !== 0);
  return [...slips, ...shifts.sort((a, b) => isOffStep(a) - isOffStep(b))];
}

/** Rewrites a value as another type. It belongs to `owner`, directly or as an item, which may be a password. */
export function valueRepairs(text: string, node: ParsedNode, line: number, owner: string, isItem: boolean): Proposal[] {
  const key = isItem ? undefined : owner;
  const [from, to] = node.range;
  const source = text.slice(from, to);
  const propose = (is: Proposal['repair']['is'], value: string, isShown = false): Proposal => ({
    repair: { is, ...(isShown && key !== undefined && { form: `${key}: ${value}` }) },
    line,
    lines: (text.slice(0, from) + value + text.slice(to)).split('\n'),
  });
  const eachLine = (change: (line: string) => string): string => source.split('\n').map(change).join('\n');
  const dashed = eachLine((one) => one.replace(/^\s*(?=[^\s#])/, '$&- '));
  if (isSeq(node))
    return [
      propose(
        'remove-dashes',
        eachLine((one) => one.replace(/^(\s*)- ([\w.-]+)\s*$/, '$1  $2:').replace(/^(\s*)- /, '$1  ')),
      ),
    ];
  const isOnOwnLine = /(^|\n)\s*$/.test(text.slice(Math.max(0, text.lastIndexOf('\n', from)), from));
  if (!isScalar(node) && isItem) {
    const [pair = ''] = source.split('\n');
    if (/^(command|entrypoint|test)$/.test(owner)) return [propose('quote', `${JSON.stringify(pair)}\n`)];
    return pair.startsWith('path:') ? [propose('value-only', `${pair.slice('path:'.length)}\n`)] : [];
  }
  if (!isScalar(node)) return isOnOwnLine ? [propose('add-dashes', dashed)] : [];
  const bare = /^(["'])([\d.]+|true|false)\1$/.exec(source)?.[2];
  const isNumber = /^[\d.]+$/.test(source);
  return [
    ...(bare && key ? [propose('unquote', bare, true)] : []),
    // In quotes, a number of bytes would load, but no container runs with so little.
    ...(isNumber && key === 'memory' ? [propose('rewrite', `${source}M`, true)] : []),
    ...(/^[\w.]+$/.test(source)
      ? [propose('quote', `"${source}"`, SETTING.test(owner) || /^(true|false)$/i.test(source))]
      : []),
    ...(isNumber && key ? [propose('rewrite', `${source}s`, true)] : []),
    ...(source === '' || source.startsWith('-') ? [] : [propose('add-dashes', isOnOwnLine ? dashed : `[${source}]`)]),
  ];
}

/** Removes a key with all that is indented below it. */
export function removal(lines: readonly string[], line: number): Proposal {
  const depth = indentOf(lines[line - 1]!);
  const isOutside = (one: string): boolean =>
    hasContent(one) && (indentOf(one) < depth || (indentOf(one) === depth && !one.trimStart().startsWith('-')));
  const end = lines.findIndex((one, at) => at >= line && isOutside(one));
  return {
    repair: { is: 'remove' },
    line,
    lines: lines.map((one, at) => (at >= line - 1 && (end < 0 || at < end) ? '' : one)),
  };
}
