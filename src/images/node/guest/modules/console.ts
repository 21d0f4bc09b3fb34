import { inspect } from '../core/errors.ts';
import { call, library } from '../core/host.ts';
import process from './process.ts';

const counts = new Map<string, number>();
const stopwatches = new Map<string, number>();
let indentation = '';

const isPlain = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'boolean' || (typeof value === 'number' && !Object.is(value, -0));

/** As `util.format`. Most lines need no inspector, which is slow to compile. */
export function format(...values: unknown[]): string {
  if (values.every(isPlain) && (values.length < 2 || !String(values[0]).includes('%'))) return values.join(' ');
  return library<typeof import('node:util')>('part/inspect').format(...values);
}

function printer(stream: 'stdout' | 'stderr'): (...values: unknown[]) => void {
  return (...values) => {
    const text = format(...values);
    process[stream].write(`${indentation ? text.replace(/^/gm, indentation) : text}\n`);
  };
}

const log = printer('stdout');
const error = printer('stderr');

function timeLog(label = 'default', ...values: unknown[]): void {
  const startMs = stopwatches.get(label);
  if (startMs === undefined) return process.emitWarning(`No such label '${label}' for console.timeEnd()`);
  const ms = call('now') - startMs;
  log('%s: %s', label, ms >= 1000 ? `${(ms / 1000).toFixed(3)}s` : `${Number(ms.toFixed(3))}ms`, ...values);
}

function group(...label: unknown[]): void {
  if (label.length > 0) log(...label);
  indentation += '  ';
}

function table(data: unknown, only?: string[]): void {
  if (typeof data !== 'object' || data === null) return log(data);
  const isRecord = (row: unknown): row is Record<string, unknown> => typeof row === 'object' && row !== null;
  const cell = (value: unknown): string => inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY });
  const rows = Object.values(data);
  const names = only ?? [...new Set(rows.filter(isRecord).flatMap(Object.keys))];
  const columns = [
    ['(index)', ...Object.keys(data)],
    ...names.map((name) => [name, ...rows.map((row) => (isRecord(row) && name in row ? cell(row[name]) : ''))]),
    ...(rows.every(isRecord) ? [] : [['Values', ...rows.map((row) => (isRecord(row) ? '' : cell(row)))]]),
  ];
  const widths = columns.map((column) => Math.max(...column.map((text) => text.length)));
  const rule = ([left, cross, right]: string): string =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(cross) + right;
  const [head, ...lines] = columns[0]!.map(
    (_, row) => `│ ${columns.map((column, index) => column[row]!.padEnd(widths[index]!)).join(' │ ')} │`,
  );
  log([rule('┌┬┐'), head, rule('├┼┤'), ...lines, rule('└┴┘')].join('\n'));
}

export default {
  log,
  info: log,
  debug: log,
  error,
  warn: error,
  table,
  group,
  groupCollapsed: group,
  groupEnd(): void {
    indentation = indentation.slice(2);
  },
  dir: (value: unknown, options?: object): void => log(inspect(value, options)),
  trace: (...values: unknown[]): void =>
    error(String(new Error().stack).replace('Error', () => ['Trace', format(...values)].filter(Boolean).join(': '))),
  assert(condition: unknown, ...values: unknown[]): void {
    if (!condition) error(values.length > 0 ? `Assertion failed: ${format(...values)}` : 'Assertion failed');
  },
  count(label = 'default'): void {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset: (label = 'default'): void => void counts.delete(label),
  time: (label = 'default'): void => void stopwatches.set(label, call('now')),
  timeLog,
  timeEnd(label = 'default'): void {
    timeLog(label);
    stopwatches.delete(label);
  },
  /** A log cannot be cleared. */
  clear(): void {},
};
