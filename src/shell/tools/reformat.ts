/** Tools that reformat text: `expand`, `unexpand`, `fold`, `fmt`, `split`, `tsort`. Source: GNU coreutils manual. */

import { byteLength, bytesOf, textOf } from '../../lib/text/bytes.ts';
import { splitLines } from '../../lib/text-tools/tool.ts';
import { whyNotWritable } from '../os/memory-files.ts';
import { resolvePath } from '../os/paths.ts';
import { type HostTool, type HostToolProcess, INTERRUPTED } from './tool-input.ts';

/** Runs through the lines of all operands. */
async function eachLine(
  process: HostToolProcess,
  operands: readonly string[],
  write: (text: string) => string,
): Promise<number> {
  for (const input of process.inputs(operands))
    for (let line = await input.lines.next(); line && !process.stdout.closed; line = await input.lines.next())
      process.stdout.write(write(line.text) + (line.terminated ? '\n' : ''));
  return process.signal.aborted ? INTERRUPTED : process.status;
}

function tabSize(process: HostToolProcess, given: string | null): number {
  if (given === null) return 8;
  if (!/^\d+$/.test(given)) process.giveUp(`tab size contains invalid character(s): ‘${given}’`);
  return Number(given) || process.giveUp('tab size cannot be 0');
}

export const expand: HostTool = async (process) => {
  const options = process.parseOptions({ short: 't:i', long: { tabs: 't', initial: 'i' } });
  const size = tabSize(process, options.value('t'));
  return eachLine(process, options.operands, (line) => {
    let text = '';
    for (const char of line) {
      const isKept = char !== '\t' || (options.has('i') && text.trim() !== '');
      text += isKept ? char : ' '.repeat(size - (text.length % size));
    }
    return text;
  });
};

export const unexpand: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'at:',
    long: { all: 'a', tabs: 't', 'first-only': 'f' },
  });
  const size = tabSize(process, options.value('t'));
  const isAll = options.has('a') || options.has('t');
  return eachLine(process, options.operands, (line) => {
    let column = 0;
    return line.replace(/[ \t]+|[^ \t]+/g, (part, at: number) => {
      const start = column;
      if (!/[ \t]/.test(part)) {
        column += part.length;
        return part;
      }
      for (const char of part) column += char === '\t' ? size - (column % size) : 1;
      const tabs = Math.floor(column / size) - Math.floor(start / size);
      const isLone = at > 0 && column - start === 1;
      if ((at > 0 && !isAll) || tabs === 0 || isLone) return part;
      return '\t'.repeat(tabs) + ' '.repeat(column % size);
    });
  });
};

export const fold: HostTool = async (process) => {
  const words = process.args.map((word) => (/^-\d+$/.test(word) ? `-w${word.slice(1)}` : word));
  const options = process.parseOptions({ short: 'w:sb', long: { width: 'w', spaces: 's', bytes: 'b' } }, words);
  const width = Number(options.value('w') ?? 80);
  if (!(width >= 1)) return process.complain(`invalid number of columns: ‘${options.value('w')}’`);
  return eachLine(process, options.operands, (line) => {
    const advance = (column: number, char: string): number => {
      if (options.has('b') || !'\t\b\r'.includes(char)) return column + byteLength(char);
      return char === '\t' ? column + 8 - (column % 8) : char === '\b' ? Math.max(0, column - 1) : 0;
    };
    let [folded, currentLine, column] = ['', '', 0];
    for (const char of line) {
      while (currentLine !== '' && advance(column, char) > width) {
        // `-s` breaks after the last blank, if there is one.
        const end = (options.has('s') && currentLine.search(/[ \t][^ \t]*$/) + 1) || currentLine.length;
        folded += `${currentLine.slice(0, end)}\n`;
        currentLine = currentLine.slice(end);
        column = [...currentLine].reduce(advance, 0);
      }
      currentLine += char;
      column = advance(column, char);
    }
    return folded + currentLine;
  });
};

// --- fmt ------------------------------------------------------------------------------------------------------------------

/** The target line length, as a fraction of the width. */
const GOAL = 0.93;

export const fmt: HostTool = async (process) => {
  const words = process.args.map((word) => (/^-\d+$/.test(word) ? `-w${word.slice(1)}` : word));
  const options = process.parseOptions({ short: 'w:su', long: { width: 'w', 'split-only': 's' } }, words);
  const width = Number(options.value('w') ?? 75);
  if (!(width >= 1 && width <= 2500)) return process.complain(`invalid width: ‘${options.value('w')}’`);
  let isApproximate = false;
  for (const input of process.inputs(options.operands, (name) => `cannot open '${name}' for reading`)) {
    const lines = splitLines(await input.text());
    for (let at = 0; at < lines.length;) {
      const indent = /^\s*/.exec(lines[at]!)![0];
      let end = at + 1;
      // A paragraph ends at a blank line or another indentation.
      if (lines[at]!.trim() !== '' && !options.has('s'))
        while (end < lines.length && lines[end]!.trim() !== '' && /^\s*/.exec(lines[end]!)![0] === indent) end++;
      const text = lines.slice(at, end).join(' ').trim();
      const goal = Math.floor(width * GOAL);
      const fits =
        end === at + 1 && !options.has('u') && !lines[at]!.includes('\t') && indent.length + text.length < width;
      const output = fits ? [text] : filled(text.split(/\s+/), width - indent.length, goal - indent.length);
      isApproximate ||= !fits && (output.length > 1 || /[.?!]\W*\s|\s\s|\t/.test(text));
      process.stdout.write(output.map((line) => `${line && indent}${line}\n`).join(''));
      at = end;
    }
  }
  if (isApproximate) process.stderr.write('swarmscope: the real fmt may break and space these lines differently.\n');
  return process.status;
};

/**
 * Breaks words into lines with the least total deviation from the goal. The last line may be short.
 * Source of the idea: Knuth and Plass.
 */
function filled(words: readonly string[], width: number, goal: number): string[] {
  // `costs[i]` is the least cost of the words from `i` on, and `ends[i]` is where their first line then ends.
  const costs = new Array<number>(words.length + 1).fill(Number.POSITIVE_INFINITY);
  const ends = new Array<number>(words.length + 1).fill(words.length);
  costs[words.length] = 0;
  for (let from = words.length - 1; from >= 0; from--) {
    let length = -1;
    for (let to = from + 1; to <= words.length; to++) {
      length += words[to - 1]!.length + 1;
      if (length > width && to > from + 1) break;
      const cost = costs[to]! + (to === words.length ? 0 : (goal - length) ** 2);
      if (cost < costs[from]!) [costs[from], ends[from]] = [cost, to];
    }
  }
  const lines: string[] = [];
  for (let at = 0; at < words.length; at = ends[at]!) lines.push(words.slice(at, ends[at]).join(' '));
  return lines;
}

// --- split, tsort ---------------------------------------------------------------------------------------------------------

/** The number of two-letter suffixes, `aa` to `zz`. */
const MAX_PARTS = 676;

export const split: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'l:b:da:',
    long: { lines: 'l', bytes: 'b', 'numeric-suffixes': 'd', 'suffix-length': 'a' },
  });
  const [name = '-', prefix = 'x'] = options.operands;
  const [, digits = '', unit = ''] = /^(\d+)([KM]?)$/.exec(options.value('b') ?? options.value('l') ?? '1000') ?? [];
  const size = Number(digits) * { '': 1, K: 1024, M: 1024 ** 2 }[unit as '' | 'K' | 'M'];
  if (!(size >= 1)) {
    const what = options.has('b') ? 'bytes' : 'lines';
    return process.complain(`invalid number of ${what}: ‘${options.value('b') ?? options.value('l')}’`);
  }
  const [input] = process.inputs([name], (each) => `cannot open '${each}' for reading`);
  if (!input) return 1;
  const text = await input.text();
  const parts = options.has('b') ? byBytes(text, size) : byLines(text, size);
  if (parts.length > MAX_PARTS) return process.complain('output file suffixes exhausted');
  const length = Math.max(1, Math.min(9, Number(options.value('a') ?? 2) || 2));
  for (const [index, part] of parts.entries()) {
    const path = resolvePath(process.cwd, prefix + suffixOf(index, length, options.has('d')));
    const reason = whyNotWritable(process.host.files, path);
    if (reason !== null) return process.complain(`${prefix}: ${reason}`);
    process.host.files.write(path, part);
  }
  return 0;
};

function byBytes(text: string, size: number): string[] {
  const count = Math.min(MAX_PARTS + 1, Math.ceil(byteLength(text) / size));
  const bytes = bytesOf(text);
  return Array.from({ length: count }, (_, index) => textOf(bytes.slice(index * size, (index + 1) * size)));
}

function byLines(text: string, size: number): string[] {
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  return Array.from({ length: Math.ceil(lines.length / size) }, (_, index) =>
    lines.slice(index * size, (index + 1) * size).join(''),
  );
}

/** `aa`, `ab`, ... or `00`, `01`, ... */
function suffixOf(index: number, length: number, isNumeric: boolean): string {
  if (isNumeric) return String(index).padStart(length, '0');
  let text = '';
  for (let rest = index, i = 0; i < length; i++, rest = Math.floor(rest / 26))
    text = String.fromCharCode(97 + (rest % 26)) + text;
  return text;
}

/** Prints a topological order of the pairs in the input. */
export const tsort: HostTool = async (process) => {
  const [input] = process.inputs(process.args.slice(0, 1));
  if (!input) return 1;
  const words = (await input.text()).split(/\s+/).filter((word) => word !== '');
  if (words.length % 2 === 1) return process.complain(`${input.name}: input contains an odd number of tokens`);
  const followers = new Map<string, string[]>(words.map((word) => [word, []]));
  const predecessorCount = new Map<string, number>(words.map((word) => [word, 0]));
  for (let at = 0; at < words.length; at += 2) {
    const [first, second] = [words[at]!, words[at + 1]!];
    if (first === second) continue;
    followers.get(first)!.push(second);
    predecessorCount.set(second, predecessorCount.get(second)! + 1);
  }
  const ready = [...followers.keys()].filter((word) => predecessorCount.get(word) === 0);
  let count = 0;
  for (let word = ready.shift(); word !== undefined; word = ready.shift()) {
    process.stdout.write(`${word}\n`);
    count++;
    for (const next of followers.get(word)!) {
      predecessorCount.set(next, predecessorCount.get(next)! - 1);
      if (predecessorCount.get(next) === 0) ready.push(next);
    }
  }
  if (count === followers.size) return 0;
  const rest = [...followers.keys()].filter((word) => predecessorCount.get(word)! > 0);
  process.stdout.write(rest.map((word) => `${word}\n`).join(''));
  return process.complain(`${input.name}: input contains a loop:\n${rest.map((word) => `tsort: ${word}`).join('\n')}`);
};
