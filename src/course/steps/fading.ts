/**
 * Help with commands fades over the course: from a button, to a line with gaps, to a request to type them. Only a
 * command that one sentence describes completely can fade, because the text relies on the button to say what to run.
 */
import { t } from '@lingui/core/macro';
import { fenceName, locateTokens, readMoves } from '../format/markdown/read-blocks.ts';
import { parseMove } from '../format/move.ts';

export type CommandForm = 'button' | 'gaps' | 'typed';

/** A command has gaps, or must be typed, once it has appeared in this many completed lessons. */
const LESSONS_UNTIL = { gaps: 1, typed: 2 } as const;

/** A word of a command. A gap lists the words that fill it, the lesson's own first. */
export type Word = { text: string } | { gap: readonly string[] };

export interface FadedCommand {
  /** Commands that differ only in their names and numbers have the same pattern. */
  pattern: string;
  /** The instruction that replaces the command. */
  instruction: string;
  words: readonly Word[];
}

/** `[a|b]` is a gap and its synonyms. Each `*` is a name or a number, which the task gets in order. */
const INSTRUCTIONS: Readonly<Record<string, (...values: string[]) => string>> = {
  'docker [node] [ls|list]': () => t`List the nodes.`,
  'docker node [promote] *': (node) => t`Make \`${node}\` a manager.`,
  'docker node [demote] *': (node) => t`Make \`${node}\` a worker.`,
  'docker node [update] [--availability] * *': (value, node) => t`Set the availability of \`${node}\` to \`${value}\`.`,
  'docker node [update] [--label-add] *=* *': (key, value, node) => t`Give \`${node}\` the label \`${key}=${value}\`.`,
  'docker [service] [ls|list]': () => t`List the services.`,
  'docker [service] [ps] *': (service) => t`List the tasks of \`${service}\`.`,
  'docker [service] [logs] *': (service) => t`Show the logs of \`${service}\`.`,
  'docker [service] [rm|remove] *': (service) => t`Remove the service \`${service}\`.`,
  'docker [service] [rollback] *': (service) => t`Return \`${service}\` to its previous version.`,
  'docker [service] [scale] *=*': (service, count) => t`Set the replicas of \`${service}\` to ${count}.`,
  'docker service [create] [--name] * *': (service, image) => t`Create the service \`${service}\` from \`${image}\`.`,
  'docker service [update] [--image] * *': (image, service) => t`Change the image of \`${service}\` to \`${image}\`.`,
  'docker service [update] [--force] *': (service) => t`Replace all tasks of \`${service}\` without changing it.`,
  'docker service [update] [--network-add] * *': (network, service) =>
    t`Attach \`${service}\` to the network \`${network}\`.`,
  'docker [network] [ls|list]': () => t`List the networks.`,
  'docker network [create] -d [overlay] *': (network) => t`Create the overlay network \`${network}\`.`,
  'docker [stack] [deploy|up] -c * *': (file, stack) => t`Deploy \`${file}\` as the stack \`${stack}\`.`,
  'docker [stack] [services] *': (stack) => t`List the services of the stack \`${stack}\`.`,
};

const VALUE = String.raw`([\w~][\w~./:-]*)`;
const GAP = /^\[(.+)\]$/;
/** Matches the detach option, which may stand anywhere in a command of `docker service`. */
const DETACH = /^(-d|--detach)$/;

function wordPattern(word: string): string {
  const gap = GAP.exec(word)?.[1];
  return gap ? `(?:${gap})` : word.replaceAll('*', VALUE);
}

/** Returns null if the command cannot be described, and so stays a button. */
export function fadedCommand(command: string): FadedCommand | null {
  const written = command.split(' ');
  const detachAt = written[1] === 'service' ? written.findIndex((word) => DETACH.test(word)) : -1;
  const plain = written.filter((_, index) => index !== detachAt);
  for (const [pattern, describe] of Object.entries(INSTRUCTIONS)) {
    const parts = pattern.split(' ');
    const match = new RegExp(`^${parts.map(wordPattern).join(' ')}$`).exec(plain.join(' '));
    if (!match) continue;
    const words = plain.map((text, index): Word => {
      const synonyms = GAP.exec(parts[index]!)?.[1]?.split('|');
      return synonyms ? { gap: [...new Set([text, ...synonyms])] } : { text };
    });
    const instruction = describe(...match.slice(1));
    if (detachAt < 0) return { pattern, instruction, words };
    const detached = t`Use \`-d\`, so that the command does not wait.`;
    return {
      pattern,
      instruction: `${instruction} ${detached}`,
      words: words.toSpliced(detachAt, 0, { text: written[detachAt]! }),
    };
  }
  return null;
}

/** Returns the patterns of the buttons in a lesson's Markdown. Reading every lesson in full would stall the page. */
export function patternsIn(source: string): Set<string> {
  const moves = locateTokens(source.replace(/\r\n?/g, '\n'), 1).flatMap(({ token, line }) =>
    token.type === 'code' && fenceName(token) === 'do' ? readMoves({ token, line }, null).map(parseMove) : [],
  );
  const commands = moves.flatMap((move) => (move.kind === 'command' ? [move.command] : []));
  return new Set(commands.flatMap((command) => fadedCommand(command)?.pattern ?? []));
}

/** `learned` has the patterns of each earlier lesson that the learner has completed. */
export function commandFormOf({ pattern }: FadedCommand, learned: readonly ReadonlySet<string>[]): CommandForm {
  const lessons = learned.filter((patterns) => patterns.has(pattern)).length;
  if (lessons >= LESSONS_UNTIL.typed) return 'typed';
  return lessons >= LESSONS_UNTIL.gaps ? 'gaps' : 'button';
}

/** Returns the indexes of the gaps that are not filled correctly. A phone's keyboard may add a capital or a space. */
export function wrongGaps(words: readonly Word[], filled: Readonly<Record<number, string>>): number[] {
  return words.flatMap((word, index) => {
    // A phone's keyboard also turns two hyphens into a dash.
    const given = (filled[index] ?? '').trim().toLowerCase().replace(/^[–—]/, '--');
    return 'gap' in word && !word.gap.includes(given) ? [index] : [];
  });
}
