/** Decides whether a block runs where its own text says, or where the heading of its section does. */
import { ACTS_ON_ITS_HOST, loginHostOf } from './command-shapes.ts';
import { placeInProse, sendsToRole } from './prose-hosts.ts';
import { namesUnknownHost } from './prose-names.ts';
import type { Listing } from './read-prose.ts';

const MOVES = /\b(back|return|switch|log ?in|ssh|zurück|wechsle)\b/i;

/** Is shown each block in turn. */
export class Sections {
  readonly #hosts: readonly string[];
  /** The headings of the section whose host the reader has left for good. */
  #left: readonly string[] | undefined;

  constructor(hosts: readonly string[]) {
    this.#hosts = hosts;
  }

  /** Returns the heading that says where this block runs, unless its own text does. */
  headingFor({ headings, precedingText, segments }: Listing): string | undefined {
    // "Install Docker on node2" holds only for its own blocks, and "On node2" for its subsections too.
    const depth = headings.findLastIndex((text, at) => this.#namesPlace(text, at === headings.length - 1));
    const heading = headings[depth];
    const isNew = precedingText.startsWith(`${heading}\n`);
    if (isNew || this.#left?.some((text, at) => text !== headings[at])) this.#left = undefined;
    if (heading === undefined || this.#left?.length === depth + 1) return undefined;
    const own = isNew ? precedingText.slice(heading.length) : precedingText;
    const commands = segments.map(({ command }) => command);
    const hasOwnPlace = this.#namesPlace(
      own,
      commands.some((command) => ACTS_ON_ITS_HOST.test(command)),
    );
    const logsIn = commands.some((command) => loginHostOf(command) || /^(exit|logout)$/.test(command));
    if (logsIn || (hasOwnPlace && MOVES.test(own))) this.#left = headings.slice(0, depth + 1);
    return hasOwnPlace ? undefined : heading;
  }

  /** With `mayBeUncertain`, "the containers on node2" counts too. */
  #namesPlace(text: string, mayBeUncertain: boolean): boolean {
    const { hosts, isCertain } = placeInProse(text, this.#hosts);
    return (
      isCertain || (mayBeUncertain && hosts.length === 1) || sendsToRole(text) || namesUnknownHost(text, this.#hosts)
    );
  }
}
