/**
 * What became of nodes, services and tasks while something was done, as words in the order in which somebody who keeps asking gets to see them, and
 * whether two swarms agree in that. Machines and tasks have no names here: which of several equal ones is hit is each scheduler's own choice.
 */
import type { Node, Service, Task } from '../../../protocol/engine-api.ts';

/** One answer to all that is asked. */
export interface Look {
  nodes: Node[];
  services: Service[];
  tasks: Task[];
}

/** The words that were seen of one side of an object, each with the seconds from the beginning until it was first seen. */
export interface Trail {
  /** Of what: `task state`. */
  aspect: string;
  words: { word: string; at: number }[];
}

/** Times are as good as equal within this (seconds), or else within a factor of two: elections take 10 to 19 s, and this machine has other work. */
const SPREAD_SECONDS = 6;
const SPREAD_FACTOR = 2;

/** What lasts no longer than this may be missed by somebody who keeps asking. */
const BRIEF_SECONDS = 1;

/** States on the way to `running`: how many of them one gets to see depends on how often one asks. */
const onTheWay = /^(new|allocated|pending|assigned|accepted|preparing|ready|starting)\b/;

/** Notes what is seen from a moment on. */
export class TrailKeeper {
  readonly #trails = new Map<string, Trail>();
  readonly #from: number;

  /** `from`: seconds; `before`: what was there. */
  constructor(from: number, before: Look) {
    this.#from = from;
    this.note(from, before);
  }

  note(now: number, look: Look): void {
    const seen = new Map(wordsOf(look).map(({ key, aspect, word }) => [`${aspect} ${key}`, { aspect, word }]));
    for (const [key, { aspect }] of this.#trails) if (!seen.has(key)) seen.set(key, { aspect, word: 'gone' });
    for (const [key, { aspect, word }] of seen) {
      const trail = this.#trails.get(key) ?? {
        aspect,
        words: now === this.#from ? [] : [{ word: 'none', at: this.#from }],
      };
      this.#trails.set(key, trail);
      if (trail.words.at(-1)?.word !== word) trail.words.push({ word, at: now });
    }
  }

  /** Those on which something has changed. */
  trails(): Trail[] {
    return [...this.#trails.values()]
      .map(({ aspect, words }) => ({
        aspect,
        words: words
          .filter(({ word }, index) => index === words.length - 1 || index === 0 || !onTheWay.test(word))
          .map(({ word, at }) => ({ word, at: at - this.#from })),
      }))
      .filter(({ words }) => words.length > 1);
  }
}

function wordsOf({ nodes, services, tasks }: Look): { key: string; aspect: string; word: string }[] {
  return [
    ...nodes.flatMap(({ ID: key, Spec, Status, ManagerStatus }) => [
      { key, aspect: `${Spec.Role} state`, word: Status.State ?? 'unknown' },
      { key, aspect: 'availability', word: Spec.Availability ?? 'active' },
      ...(ManagerStatus
        ? [
            {
              key,
              aspect: 'manager status',
              word: ManagerStatus.Leader ? 'leader' : (ManagerStatus.Reachability ?? 'unknown'),
            },
          ]
        : []),
    ]),
    ...services.map(({ ID: key, UpdateStatus }) => ({ key, aspect: 'update', word: UpdateStatus?.State || 'none' })),
    ...tasks.flatMap(({ ID: key, Status, DesiredState }) => [
      { key, aspect: 'task state', word: `${Status.State}${Status.Err ? ` (${Status.Err})` : ''}` },
      { key, aspect: 'task wanted', word: DesiredState ?? 'nothing' },
    ]),
  ];
}

/** What some objects went through alike, with the seconds at which they came to each word, ascending. */
export interface Group {
  aspect: string;
  count: number;
  words: { word: string; at: number[] }[];
}

/** What was seen on one side, beside what it agrees with on the other; null: with nothing there. */
export interface Comparison {
  /** `task state: running → shutdown`. */
  trail: string;
  real: Group | null;
  simulated: Group | null;
  agrees: boolean;
}

/**
 * Each way that something real took must be one that the simulation takes, too, and come about as soon. What the simulation does with every seed must be seen
 * in reality. `simulated`: one list for each seed.
 */
export function compareTrails(real: readonly Trail[], simulated: readonly (readonly Trail[])[]): Comparison[] {
  const reals = groupsOf(real);
  const possible = groupsOf(simulated.flat());
  const [first = [], ...others] = simulated.map(groupsOf);
  const certain = first.filter((group) => others.every((one) => counterpart(group, one) !== null));
  return [
    ...reals.map((group) => {
      const other = counterpart(group, possible);
      return { trail: nameOf(group), real: group, simulated: other, agrees: other !== null && isAsLong(group, other) };
    }),
    ...certain
      .filter((group) => counterpart(group, reals) === null)
      .map((group) => ({ trail: nameOf(group), real: null, simulated: group, agrees: false })),
  ];
}

const nameOf = ({ aspect, words }: Trail | Group): string => `${aspect}: ${words.map(({ word }) => word).join(' → ')}`;

function groupsOf(trails: readonly Trail[]): Group[] {
  const groups = new Map<string, Group>();
  for (const trail of trails) {
    const { aspect, words } = trail;
    const group = groups.get(nameOf(trail)) ?? {
      aspect,
      count: 0,
      words: words.map(({ word }) => ({ word, at: [] })),
    };
    group.count++;
    for (const [index, { at }] of words.entries()) group.words[index]!.at.push(at);
    groups.set(nameOf(trail), group);
  }
  for (const { words } of groups.values()) for (const { at } of words) at.sort((a, b) => a - b);
  return [...groups.values()];
}

/** The group with the same words, else one that differs only in words that may be missed. */
function counterpart(group: Group, others: readonly Group[]): Group | null {
  const alike = others.filter((other) => other.aspect === group.aspect && pairsOf(group.words, other.words) !== null);
  return alike.find((other) => nameOf(other) === nameOf(group)) ?? alike[0] ?? null;
}

type Moments = Group['words'][number];

/** Half of them came earlier. */
const middle = ({ at }: Moments): number => at[Math.floor(at.length / 2)]!;

/** The moments of the words that both have; null: one has a word that the other must have had, too. */
function pairsOf(a: readonly Moments[], b: readonly Moments[]): [Moments, Moments][] | null {
  const [[one, ...restOne], [other, ...restOther]] = [a, b];
  if (!one && !other) return [];
  if (one && other && one.word === other.word) {
    const rest = pairsOf(restOne, restOther);
    if (rest) return [[one, other], ...rest];
  }
  const isBrief = (word?: Moments, next?: Moments) => word && next && middle(next) - middle(word) <= BRIEF_SECONDS;
  return (
    (isBrief(one, restOne[0]) && pairsOf(restOne, b)) || (isBrief(other, restOther[0]) && pairsOf(a, restOther)) || null
  );
}

/** Is the real median near to what the simulation gives? One slow task of many is this machine's, which has other work. */
const isAsLong = (real: Group, simulated: Group): boolean =>
  pairsOf(real.words, simulated.words)?.every(([one, { at }]) =>
    isClose(middle(one), Math.min(Math.max(middle(one), at[0]!), at.at(-1)!)),
  ) ?? false;

const isClose = (a: number, b: number): boolean =>
  Math.abs(a - b) <= SPREAD_SECONDS || Math.max(a, b) <= SPREAD_FACTOR * Math.min(a, b);
