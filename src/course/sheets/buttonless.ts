/**
 * Finds the commands in a lab sheet (an imported tutorial) that got no Run button, because they were read as output or
 * prose. “Try this sheet” reports them, each with the index of its block.
 */
import { isUsage, looksLikeCommand, MAX_EXAMINED_LENGTH } from './command-shapes.ts';
import { parseDockerCall } from './marked-commands.ts';
import type { Listing } from './read-prose.ts';
import type { Sheet, SheetBlock, SheetPart } from './sheet.ts';

/** Matches the advice and help in which Docker itself prints commands. */
const PRINTED_BY_DOCKER = /swarm join|--help|, docker |^\s*(usage|aliases)/i;
const HAS_EARLY_FLAG = /^(\S+ ){2,4}--?\w/;

export function commandsWithoutButton(
  blocks: readonly SheetBlock[],
  listings: readonly Listing[],
): Sheet['buttonless'] {
  const segments = listings.flatMap((listing) => listing.segments);
  const linesOf = (isReplaced: boolean): Set<string> =>
    new Set(segments.flatMap((segment) => (segment.isReplaced === isReplaced ? segment.text.split('\n') : [])));
  const replaced = linesOf(true);
  const typed = linesOf(false);
  // A command that the reader must type is reported, and one that another button replaces is not.
  const inOutputLine = (line: string): string[] => {
    if (typed.has(line)) return [line];
    return replaced.has(line) ? [] : commandIn(line, /* isProse */ false);
  };
  const inPart = ({ kind, text }: SheetPart): string[] =>
    kind === 'output' ? text.split('\n').flatMap(inOutputLine) : [];
  const inBlock = (block: SheetBlock): string[] => {
    if (block.kind === 'code') return block.parts.flatMap(inPart);
    if (block.kind === 'quote') return block.blocks.flatMap(inBlock);
    if (block.kind === 'list') return block.items.flat().flatMap(inBlock);
    if (block.kind !== 'paragraph') return [];
    return block.text.flatMap(({ kind, text }) => (kind === 'command' || kind === 'code' ? [] : commandIn(text, true)));
  };
  return blocks.flatMap((block, index) => inBlock(block).map((command) => ({ command, block: index })));
}

/** Returns the commands in a line. Prose often only names a command, so there it counts only with a flag. */
function commandIn(whole: string, isProse: boolean): string[] {
  const text = whole.slice(0, isProse ? 10 * MAX_EXAMINED_LENGTH : MAX_EXAMINED_LENGTH);
  if (!isProse && PRINTED_BY_DOCKER.test(text)) return [];
  const afterPrompt = /^\s*\S{1,60} ?[$#>] +(\S.*)/.exec(text)?.[1] ?? '';
  if (!isProse && looksLikeCommand(afterPrompt) && !isUsage(afterPrompt)) return [afterPrompt];
  return [...text.matchAll(/(?<![\w'"/-])[Dd]ocker [a-z]/g)].slice(0, 3).flatMap(({ index }) => {
    const rest = text.slice(index, index + 100);
    const call = parseDockerCall(rest.replace(/^D/, 'd'));
    const isWhole = call && (isProse ? HAS_EARLY_FLAG.test(rest) : call.operands.length >= call.minOperands);
    return isWhole && !isUsage(rest) ? rest.trim() : [];
  });
}
