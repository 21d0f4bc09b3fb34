/** Finds the hosts that the sentence in front of a lab sheet's command names, as in "run this on each worker". */
import { isManagerName } from './command-shapes.ts';

export interface NamedHosts {
  hosts: readonly string[];
  /** The sentence means all of them, and not one of them. */
  isEach: boolean;
}

// These words are English, French, Spanish, Portuguese, German and Polish.
const PREPOSITION = /on|to|into|from|sur|depuis|en|desde|nos?|em|auf|na/;
const EACH = /\b(each|every|all|both|and|workers|worker nodes|chaque|et|cada|y|jedem|allen|und)\b/i;
const EITHER = /\b(or|one|any|either|ou|un|uno|um|oder|einem)\b/i;
/** Many applications have a component that is called `worker`. */
const COMPONENT = /service|image|container|process|directory|folder|token/;
const ON_WORKER = new RegExp(
  `\\b(?:${PREPOSITION.source}) (?:\\S+ ){0,3}worker[sn]?(?![\\w-]| (?:${COMPONENT.source}))`,
  'i',
);

export function hostsInProse(text: string, all: readonly string[], workers: readonly string[]): NamedHosts {
  const sentence = text
    .slice(-300)
    .trim()
    .split(/\n|[.。] /)
    .at(-1)!;
  const words = new Set(sentence.toLowerCase().match(/\w[\w-]*/g));
  const named = [...words].flatMap((word) => all.find((host) => host.toLowerCase() === word) ?? []);
  const namesRole = named.length === 0 && ON_WORKER.test(sentence) && !isManagerName(sentence);
  return { hosts: namesRole ? workers : named, isEach: EACH.test(sentence) && !EITHER.test(sentence) };
}
