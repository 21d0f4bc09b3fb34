/**
 * Tutorials often give `swarm init` or `swarm join` with placeholders, and then an example. A host can enter a swarm
 * only once, so only the example keeps its Run button.
 */
import { isInit, isJoin } from './command-shapes.ts';
import { removeRunButton } from './name-files.ts';
import type { Segment } from './read-code.ts';

const PLACEHOLDER = /<[^<>]+>|\[[^[\]]+\]/;

export function disableCommandPatterns(segments: readonly Segment[]): void {
  const commands = segments.filter(({ kind }) => kind === 'command');
  for (const [index, example] of commands.slice(1).entries()) {
    const pattern = commands[index]!;
    const [beginning = '', ...rest] = pattern.command.split(PLACEHOLDER);
    const isExample = rest.length > 0 && example.command.startsWith(beginning) && !PLACEHOLDER.test(example.command);
    const isOnSameHost = pattern.host === undefined || pattern.host === example.host;
    if ((isInit(beginning) || isJoin(beginning)) && isExample && isOnSameHost) removeRunButton(pattern);
  }
}
