/** One result of `npm run bench`: the measured values, with a target and a reference figure. */

export interface Measurement {
  what: string;
  unit: string;
  /** One value per run; none if measuring failed. */
  values: number[];
  /** Which direction is better; `none` for a figure without a target. */
  better: 'more' | 'less' | 'none';
  aim?: number;
  /** A reference figure or other comparison, as text. */
  beside?: string;
}

/** A part of the benchmark that can be run by itself. */
export interface Section {
  name: string;
  title: string;
  /** A long section yields its rows, so that each is printed as soon as it is measured. */
  run(): Measurement[] | Promise<Measurement[]> | AsyncGenerator<Measurement>;
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** Returns the value below which the fraction `q` of all values lies. */
export function quantile(values: readonly number[], q: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  const place = (sorted.length - 1) * q;
  const low = sorted[Math.floor(place)] ?? 0;
  const high = sorted[Math.ceil(place)] ?? 0;
  return low + (high - low) * (place - Math.floor(place));
}

/** Returns the wall time that `work` takes, in milliseconds. */
export function milliseconds(work: () => void): number {
  const begin = performance.now();
  work();
  return performance.now() - begin;
}

/** Returns the processor time that this process spends during `work`, in milliseconds. */
export async function processorMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** Runs `work` once to warm up, then `runs` times. */
export function repeat<T>(runs: number, work: (run: number) => T): T[] {
  work(0);
  return Array.from({ length: runs }, (_, run) => work(run + 1));
}

/** Returns true if the median meets the target, or null if there is none. */
export function reaches({ values, better, aim }: Measurement): boolean | null {
  if (aim === undefined || better === 'none') return null;
  if (values.length === 0) return false;
  return better === 'more' ? median(values) >= aim : median(values) <= aim;
}

/** Formats a section's measurements in columns. */
export function report(title: string, measurements: readonly Measurement[]): string {
  const widths = [0, 1, 2, 3].map((column) => Math.max(...measurements.map((row) => cellsOf(row)[column]!.length)));
  return [`\n${title}`, ...measurements.map((row) => reportRow(row, widths))].join('\n');
}

/** Formats one measurement. The default widths are for rows that are printed one at a time. */
export function reportRow(measurement: Measurement, widths: readonly number[] = [66, 14, 14, 20]): string {
  const cells = cellsOf(measurement).map((cell, column) => cell.padEnd(widths[column] ?? 0));
  return `  ${cells.join('  ').trimEnd()}`;
}

function cellsOf(measurement: Measurement): string[] {
  const { what, unit, values, better, aim, beside = '' } = measurement;
  const result = values.length > 0 ? `${figure(median(values))} ${unit}` : 'no result';
  const spread = values.length > 1 ? `${figure(Math.min(...values))}-${figure(Math.max(...values))}` : '';
  const mark = reaches(measurement) === null ? '' : reaches(measurement) ? 'reached' : 'MISSED';
  const aimed = aim === undefined ? '' : `aim ${better === 'more' ? '>=' : '<='} ${figure(aim)} ${mark}`;
  return [what, result, spread, aimed, beside];
}

/** Formats a number with three significant digits and thousands separators. */
function figure(value: number): string {
  if (value === 0) return '0';
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))));
  return value.toLocaleString('en-US', { maximumFractionDigits: Math.min(digits, 4) });
}
