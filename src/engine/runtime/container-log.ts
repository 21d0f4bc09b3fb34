/**
 * Splits the output of a container's main process into lines and stores them according to its log driver. `moby:
 * daemon/logger`
 */
import type { Micros } from '../../protocol/events.ts';
import { type Container, type ContainerConfig, type LogLine, logConfigOf } from './container.ts';

/** Lines of log kept per container. */
const LOG_CAPACITY = 500;

/** Appends text to the log. Returns the lines that it completes. */
export function logText(container: Container, stream: LogLine['stream'], written: string, at: Micros): LogLine[] {
  const text = container.unfinished[stream] + written;
  const end = text.lastIndexOf('\n');
  container.unfinished[stream] = text.slice(end + 1);
  if (end < 0 || !keepsLogs(container)) return [];
  const details = logDetailsOf(container.config);
  const { logs } = container;
  const lines: LogLine[] = [];
  for (let from = 0; from <= end;) {
    const to = text.indexOf('\n', from);
    const line: LogLine = { at, stream, text: text.slice(from, to) };
    lines.push(details.length > 0 ? { ...line, details } : line);
    from = to + 1;
  }
  for (const line of lines) if (logs.push(line) > LOG_CAPACITY) logs.shift();
  return lines;
}

/** Flushes and returns the unterminated last lines when the container exits. */
export function finishLines(container: Container, at: Micros): LogLine[] {
  const open = (['stdout', 'stderr'] as const).filter((stream) => container.unfinished[stream] !== '');
  return open.flatMap((stream) => logText(container, stream, '\n', at));
}

/** Returns false if the log cannot be read back, as with the log driver `none`. */
export function keepsLogs({ config }: Container): boolean {
  return logConfigOf(config).driver !== 'none';
}

/**
 * Returns the attributes that the log options `labels` and `env` add to each line. `moby: daemon/logger/loginfo.go
 * ExtraAttributes`
 */
function logDetailsOf(config: ContainerConfig): string[] {
  const { labels = '', env = '' } = logConfigOf(config).options;
  if (labels === '' && env === '') return [];
  const named = (names: string, pairs: string[][]): string[][] =>
    pairs.filter(([key]) => names.split(',').includes(key!));
  const variables = config.env.map((entry) => entry.split(/=(.*)/s, 2));
  return [...named(labels, Object.entries(config.labels)), ...named(env, variables)].map((pair) =>
    pair.map((text) => text.replace(/[%,=+&\n]/g, encodeURIComponent).replaceAll(' ', '+')).join('='),
  );
}
