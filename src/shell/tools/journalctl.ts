/** `journalctl` for docker, the only service of a host. Simplified: it has no pager. */

import { formatDate } from '../../lib/text/date-format.ts';
import { parseDateExpression } from '../text/date-parser.ts';
import { type JournalEntry, journalLine, journalOf } from './daemon-log.ts';
import { localMachine } from './local-machine.ts';
import { type HostTool, INTERRUPTED, note } from './tool-input.ts';

const FOLLOW_MS = 500;

const OPTIONS = {
  short: 'u:t:n:S:U:o:g:p:frexlaqbk',
  long: {
    unit: 'u',
    identifier: 't',
    lines: 'n',
    since: 'S',
    until: 'U',
    output: 'o',
    grep: 'g',
    priority: 'p',
    follow: 'f',
    reverse: 'r',
    'pager-end': 'e',
    catalog: 'x',
    full: 'l',
    all: 'a',
    quiet: 'q',
    boot: 'b',
    dmesg: 'k',
    utc: 'a',
    'no-pager': 'a',
  },
};

export const journalctl: HostTool = async (process) => {
  const { host, stdout, signal } = process;
  const options = process.parseOptions(OPTIONS);
  const machine = localMachine(process, 'journalctl');
  if (!machine) return 1;

  const limits = { S: Number.NEGATIVE_INFINITY, U: Number.POSITIVE_INFINITY };
  for (const letter of ['S', 'U'] as const) {
    const text = options.value(letter);
    const time = text === null ? limits[letter] : parseTime(text, host.clock.now());
    if (time === null) return process.complain(`Failed to parse timestamp: ${text}`);
    limits[letter] = time;
  }
  const lines = options.value('n') ?? (options.has('f') ? '10' : 'all');
  if (!/^(\d+|all)$/.test(lines)) return process.complain(`Failed to parse lines '${lines}'`);
  const format = options.value('o') ?? 'short';
  if (!/^(cat|short.*)$/.test(format)) return note(process, 'journalctl has only the formats short and cat here.', 1);

  const units = [...options.values('u'), ...options.values('t')];
  // dockerd writes to stderr, so the journal files every line under the priority `info`, whatever its level.
  const hasEntries =
    (units.length === 0 || units.some((unit) => /^docker(d|\*|\.service)?$/.test(unit))) &&
    /^(info|debug|[67])$/.test(options.value('p') ?? 'info') &&
    !options.has('k');
  if (options.has('k') || units.some((unit) => !unit.startsWith('docker')))
    note(process, 'the journal holds only the messages of docker.');
  const searchTerms = options.value('g')?.toLowerCase().split('|') ?? [''];
  const read = (): JournalEntry[] =>
    (hasEntries ? journalOf(host, machine) : []).filter(
      ({ unixMs, message }) =>
        unixMs >= limits.S && unixMs <= limits.U && searchTerms.some((text) => message.toLowerCase().includes(text)),
    );
  const print = (entries: readonly JournalEntry[]): void =>
    stdout.write(entries.map((entry) => (format === 'cat' ? `${entry.message}\n` : journalLine(host, entry))).join(''));

  let entries = read();
  const shown = entries.slice(lines === 'all' ? 0 : Math.max(0, entries.length - Number(lines)));
  print(options.has('r') ? shown.reverse() : shown);
  if (shown.length === 0 && !options.has('q') && !options.has('f')) stdout.write('-- No entries --\n');
  while (options.has('f') && !signal.aborted && !stdout.closed) {
    await host.clock.sleep(FOLLOW_MS, signal);
    const seen = new Set(entries.map((entry) => journalLine(host, entry)));
    entries = read();
    print(entries.filter((entry) => !seen.has(journalLine(host, entry))));
  }
  return signal.aborted ? INTERRUPTED : 0;
};

/** Parses a time of systemd.time(7), such as `today`, `-5m` or `10 min ago`. */
function parseTime(text: string, now: number): number | null {
  const [, count, unit] = /^-?(\d+) ?([smhd])[a-z]*(?: ago)?$/.exec(text) ?? [];
  if (unit) return now - Number(count) * { s: 1, m: 60, h: 3600, d: 86_400 }[unit as 's' | 'm' | 'h' | 'd'] * 1000;
  const time = parseDateExpression(text, now);
  return time !== null && /^(today|yesterday)$/.test(text)
    ? parseDateExpression(formatDate(time, '%Y-%m-%d'), now)
    : time;
}
