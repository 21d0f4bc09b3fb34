/**
 * Records terminal output as an asciicast (version 2: a header line, then `[seconds, "o", text]`), for Share.
 * Timestamps are virtual time; players shorten long waits to `idle_time_limit`.
 */

import { onNewSession } from '../../../state/cluster-store.ts';
import { terminalHistories } from '../../../state/terminal-sessions.ts';
import { virtualNow } from '../../../state/virtual-now.ts';
import { onTerminalOutput } from '../../../state/worker-client.ts';
import { settledText } from './settled-text.ts';

interface Written {
  at: number;
  text: string;
}

type MaskTexts = (texts: string[]) => Promise<string[]>;

/** The limit per terminal; the oldest output is dropped. */
const MAX_CHARACTERS = 2_000_000;
/** The shell switches bracketed paste off before each command, and on after it. */
const COMMAND_EDGE = /(?<=\n)(?=\x1b\[\?2004[hl])/;

const casts = new Map<string, { written: Written[]; size: number }>();

/** Starts recording. Call it once; earlier output becomes the first entry. */
export function startCasts(): void {
  onNewSession(() => casts.clear());
  const note = (host: string, text: string): void => {
    const cast = casts.get(host) ?? { written: [], size: 0 };
    casts.set(host, cast);
    cast.written.push({ at: virtualNow() / 1e6, text });
    cast.size += text.length;
    while (cast.size > MAX_CHARACTERS) cast.size -= cast.written.shift()!.text.length;
  };
  for (const [host, text] of terminalHistories()) if (text !== '') note(host, text);
  onTerminalOutput(note);
}

/** Returns the hosts whose terminals have output. */
export function castHosts(): string[] {
  return [...casts.keys()].sort();
}

/** Returns the asciicast of a host's terminal. */
export async function castOf(host: string, columns: number, rows: number, mask: MaskTexts): Promise<string> {
  return castText(await maskedOutput(casts.get(host)?.written ?? [], mask, columns), host, columns, rows);
}

/**
 * Replaces private values. A typed value arrives key by key, so whole lines are masked. A line that changes appears at
 * once and in its final form, because its keystrokes and redraws hold pieces of the value.
 */
export async function maskedOutput(written: readonly Written[], mask: MaskTexts, columns: number): Promise<Written[]> {
  const lines: Written[][] = [];
  let tail = '\n';
  for (const part of written.flatMap(({ at, text }) => text.split(COMMAND_EDGE).map((text) => ({ at, text })))) {
    // Input that may still be redrawn erases the rest of the row before its line break.
    if (tail.endsWith('\n') && tail !== '\x1b[K\r\n') lines.push([]);
    lines.at(-1)!.push(part);
    tail = (tail + part.text).slice(-5);
  }
  const texts = lines.map((parts) => parts.map(({ text }) => text).join(''));
  const settled = texts.map((text) => settledText(text, columns));
  const [drafts, masked] = await Promise.all([mask(texts), mask(settled)]);
  return lines.flatMap((parts, index) =>
    drafts[index] === texts[index] && masked[index] === settled[index]
      ? parts
      : { at: parts.at(-1)!.at, text: masked[index]! },
  );
}

export function castText(written: readonly Written[], host: string, columns: number, rows: number): string {
  const from = written[0]?.at ?? 0;
  const header = {
    version: 2,
    width: columns,
    height: rows,
    idle_time_limit: 2,
    title: host,
    env: { TERM: 'xterm-256color' },
  };
  let last = 0;
  const lines = written.map(({ at, text }) => {
    // Virtual time can be rewound, but a recording's timestamps must not decrease.
    last = Math.max(last, Math.round((at - from) * 1000) / 1000);
    return JSON.stringify([last, 'o', text]);
  });
  return `${[JSON.stringify(header), ...lines].join('\n')}\n`;
}
