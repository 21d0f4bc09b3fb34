/** Parses an asciicast (version 2) from any source: a header line, then lines of `[seconds, "o", text]`. */
import { parseJson } from '../../../../lib/parse-json.ts';

export interface Cast {
  title: string;
  columns: number;
  rows: number;
  /** The output with its times in seconds. Waits are shortened to the cast's idle limit. */
  written: readonly { at: number; text: string }[];
}

/** Longer files are rejected. */
const MAX_CHARACTERS = 20_000_000;
/** The idle limit in seconds for a cast that sets none. */
const DEFAULT_IDLE_LIMIT = 2;

const dimension = (value: unknown, max: number, fallback: number): number =>
  Number.isInteger(value) && (value as number) > 0 ? Math.min(value as number, max) : fallback;

/** Returns null if the text is not an asciicast. */
export function readCast(text: string): Cast | null {
  if (text.length > MAX_CHARACTERS) return null;
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const header = parseJson(lines[0] ?? '') as Record<string, unknown> | null;
  if (typeof header !== 'object' || header?.version !== 2) return null;
  const limit = typeof header.idle_time_limit === 'number' ? Math.max(0.1, header.idle_time_limit) : DEFAULT_IDLE_LIMIT;
  const written: { at: number; text: string }[] = [];
  let last = 0;
  let at = 0;
  for (const line of lines.slice(1)) {
    const entry = parseJson(line);
    if (!Array.isArray(entry) || typeof entry[0] !== 'number' || typeof entry[2] !== 'string') return null;
    const [seconds, kind, output] = entry as [number, unknown, string];
    if (kind !== 'o') continue;
    at += Math.min(limit, Math.max(0, seconds - last));
    last = seconds;
    written.push({ at, text: output });
  }
  return {
    title: typeof header.title === 'string' ? header.title.slice(0, 100) : '',
    columns: dimension(header.width, 400, 80),
    rows: dimension(header.height, 100, 24),
    written,
  };
}
