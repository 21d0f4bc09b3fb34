/** What a container's main process writes, cut into lines and kept as its log driver says. `moby: daemon/logger` */
import type { Micros } from '../../protocol/events.ts';
import { type Container, type ContainerConfig, type LogLine, logConfigOf } from './container.ts';

/** Lines of log kept per container. */
const LOG_CAPACITY = 500;

/** Adds text to the log. Returns the lines that are complete with it. */
export function logText(container: Container, stream: LogLine['stream'], written: string, at: Micros): LogLine[] {
  const texts = `${container.unfinished[stream]}${written}`.split('\n');
  container.unfinished[stream] = texts.pop()!;
  if (!keepsLogs(container)) return [];
  const details = logDetailsOf(container.config);
  const lines = texts.map((text) => ({ at, stream, text, ...(details.length > 0 && { details }) }));
  const { logs } = container;
  logs.push(...lines.slice(-LOG_CAPACITY));
  if (logs.length > LOG_CAPACITY) logs.splice(0, logs.length - LOG_CAPACITY);
  return lines;
}

/** The container has ended: its last lines need no newline. Returns them. */
export function finishLines(container: Container, at: Micros): LogLine[] {
  const open = (['stdout', 'stderr'] as const).filter((stream) => container.unfinished[stream] !== '');
  return open.flatMap((stream) => logText(container, stream, '\n', at));
}

/** Can what the container writes be read again? Not with the log driver `none`. */
export function keepsLogs({ config }: Container): boolean {
  return logConfigOf(config).driver !== 'none';
}

/** What the log options `labels` and `env` add to each line. `moby: daemon/logger/loginfo.go ExtraAttributes` */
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
