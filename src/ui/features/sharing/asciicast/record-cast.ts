/**
 * Records terminal output as an asciicast (version 2: a header line, then `[seconds, "o", text]`), for Share.
 * Timestamps are virtual time; players shorten long waits to `idle_time_limit`.
 */

import { onNewSession } from '../../../state/cluster-store.ts';
import { terminalHistories } from '../../../state/terminal-sessions.ts';
import { virtualNow } from '../../../state/virtual-now.ts';
import { onTerminalOutput } from '../../../state/worker-client.ts';
import { finalScreenText } from './final-screen-text.ts';

interface OutputChunk {
  at: number;
  text: string;
}

export type MaskTexts = (texts: string[]) => Promise<string[]>;

/** The limit per terminal; the oldest output is dropped. */
const MAX_CHARACTERS = 2_000_000;
/** Matches where a command or the next prompt begins: the shell switches bracketed paste off and on there. */
const COMMAND_BOUNDARY = /(?<=\n)(?=\x1b\[\?2004[hl])/;
const PROMPT = '\x1b[?2004h';

const casts = new Map<string, { written: OutputChunk[]; size: number }>();

/** Starts recording. Call it once; earlier output becomes the first entry. */
export function startRecordingCasts(): void {
  onNewSession(() => casts.clear());
  const record = (host: string, text: string): void => {
    const cast = casts.get(host) ?? { written: [], size: 0 };
    casts.set(host, cast);
    cast.written.push({ at: virtualNow() / 1e6, text });
    cast.size += text.length;
    while (cast.size > MAX_CHARACTERS) cast.size -= cast.written.shift()!.text.length;
  };
  for (const [host, text] of terminalHistories()) if (text !== '') record(host, text);
  onTerminalOutput(record);
}

/** Returns the hosts whose terminals have output. */
export function castHosts(): string[] {
  return [...casts.keys()].sort();
}

export interface Cast {
  file: string;
  /** What stays on the screen. */
  text: string;
  /** The words that a program has printed and then overwritten, as a progress bar does. */
  overwritten: string[];
}

const ESCAPE = /\x1b\[[?\d;]*[A-Za-z]|\x07/g;
const wordsOf = (output: string): string[] => output.replace(ESCAPE, ' ').match(/[^\s\b]+/g) ?? [];

/** Returns the asciicast of a host's terminal. */
export async function castOf(
  host: string,
  { columns, rows }: { columns: number; rows: number },
  mask: MaskTexts,
): Promise<Cast> {
  const lines = await maskedOutput(casts.get(host)?.written ?? [], mask, columns);
  const printed = lines.map((parts) => parts.map(({ text }) => text).join(''));
  const text = printed.map((line) => finalScreenText(line, columns).replace(ESCAPE, '')).join('');
  const overwritten = [...new Set(printed.flatMap(wordsOf))].filter((word) => !text.includes(word));
  return { file: castText(lines.flat(), host, columns, rows), text, overwritten };
}

/**
 * Replaces withheld text, and returns the chunks of each line. A typed value arrives key by key, so whole lines are
 * masked. A line that changes, or that the user has corrected, appears at once and in its final form, because its
 * keystrokes and redraws hold pieces of the text.
 */
export async function maskedOutput(
  chunks: readonly OutputChunk[],
  mask: MaskTexts,
  columns: number,
): Promise<OutputChunk[][]> {
  const lines: OutputChunk[][] = [];
  // The chunks are first grouped into lines. `tail` is the end of the output so far.
  let tail = '\n';
  for (const part of chunks.flatMap(({ at, text }) => text.split(COMMAND_BOUNDARY).map((text) => ({ at, text })))) {
    // A line break starts a new line, unless "erase to end of row" precedes it: such input may still be redrawn.
    if (tail.endsWith('\n') && tail !== '\x1b[K\r\n') lines.push([]);
    lines.at(-1)!.push(part);
    tail = (tail + part.text).slice(-5);
  }
  const texts = lines.map((parts) => parts.map(({ text }) => text).join(''));
  const finalTexts = texts.map((text) => finalScreenText(text, columns));
  const [maskedRaw, maskedFinal] = await Promise.all([mask(texts), mask(finalTexts)]);
  return lines.map((parts, index) => {
    const [raw, final] = [texts[index]!, finalTexts[index]!];
    const isCorrected = raw.includes(PROMPT) && wordsOf(raw).some((word) => !final.includes(word));
    const isSame = maskedRaw[index] === raw && maskedFinal[index] === final && !isCorrected;
    return isSame ? parts : [{ at: parts.at(-1)!.at, text: maskedFinal[index]! }];
  });
}

export function castText(chunks: readonly OutputChunk[], host: string, columns: number, rows: number): string {
  const from = chunks[0]?.at ?? 0;
  const header = {
    version: 2,
    width: columns,
    height: rows,
    idle_time_limit: 2,
    title: host,
    env: { TERM: 'xterm-256color' },
  };
  let last = 0;
  const lines = chunks.map(({ at, text }) => {
    // Virtual time can be rewound, but a recording's timestamps must not decrease.
    last = Math.max(last, Math.round((at - from) * 1000) / 1000);
    return JSON.stringify([last, 'o', text]);
  });
  return `${[JSON.stringify(header), ...lines].join('\n')}\n`;
}
