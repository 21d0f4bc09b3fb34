import type { Finding } from '../../protocol/finding.ts';
import type { OutageKind } from '../../protocol/outage-span.ts';
import type { StoryView } from '../../protocol/story.ts';

/**
 * The harm that a finding does by itself, from the least. Its effects are findings of their own.
 * - `requested`: it only reports a state that somebody asked for.
 * - `worked-around`: Swarm carries on without the node.
 * - `latent`: a fault that may cost something.
 * - `update`, `tasks`, `requests`: an update is stuck, tasks are missing, or requests fail.
 * - `swarm`: nothing else can be repaired while it holds.
 */
export const HARMS = ['requested', 'worked-around', 'latent', 'update', 'tasks', 'requests', 'swarm'] as const;

/**
 * A finding's part in the caption. The first eight values are for notes.
 * - `as-answer`: it explains the latest command's error, and comes before all else.
 * - `as-symptom`: the user's latest attempt has failed. A moving story or a problem may be the reason, and comes first.
 * - `as-cause`: if tasks of its service fail, it is the likeliest reason. Otherwise it takes the recap's place.
 * - `at-once`: it explains the story's delay or its failed requests, so it cannot wait for the recap.
 * - `for-recap`: it matters more than the recap, and takes its place.
 * - `beside-story`: its symptom follows the headline of a moving story. Otherwise it is an answer.
 * - `beside-recap`: its symptom follows the recap's headline.
 * - `by-recap`: every recap that leads to it says so itself, or a surprise does.
 * - `by-cause`: the words of its cause are shown in place of its own.
 * - `for-cause`: its words are shown in place of its cause's.
 */
export type Told =
  | 'as-answer'
  | 'as-symptom'
  | 'as-cause'
  | 'at-once'
  | 'for-recap'
  | 'beside-story'
  | 'beside-recap'
  | 'by-recap'
  | 'by-cause'
  | 'for-cause';

/** How the rest of the program treats the findings of one code. */
export interface Traits {
  /** It begins with one event. Otherwise it is dated by a part of the trouble, which can be far from its beginning. */
  isDated: boolean;
  harm: (typeof HARMS)[number];
  /** It comes and goes with each attempt. If it counted as an effect at once, two problems would take turns in the caption. */
  isFleeting: boolean;
  /** Its part in the caption, which may depend on its figures. */
  told: Told | ((finding: Finding, findings: readonly Finding[]) => Told);
  /** Returns true if it says more than this story, and so takes the caption from it. */
  outranksStory(finding: Finding, story: StoryView): boolean;
  /** Returns true if another of the findings speaks for it in the caption. */
  yields(finding: Finding, findings: readonly Finding[]): boolean;
  /** Its mark on the timeline, also while Swarm is dealing with it. With null, it is an outage only while it is a problem. */
  outage: OutageKind | null;
  /**
   * The part of the setup whose change it describes, for a lesson that has gone astray, the failure test and Why.
   * `node` is a node's entry in the swarm, and `absence` keeps a node from being heard.
   */
  aspect: 'node' | 'absence' | 'availability' | 'firewall' | 'hardware' | 'link' | 'replicas' | null;
  /**
   * How its service fails. The first three keep a slot empty.
   * - `waiting`: the task cannot begin.
   * - `repeating`: one attempt after another fails.
   * - `final`: the task has ended, and no other follows.
   * - `service`: the service is held up as a whole.
   */
  failure: 'waiting' | 'repeating' | 'final' | 'service' | null;
  /**
   * Set if the failure test may explain missing tasks by it. The lowest `order` is the most telling.
   * `isDeadEnd`: it is about a service, which Swarm does not get out of it by itself.
   */
  shortage: { order: number; isDeadEnd: boolean } | null;
  /** It makes a request wait for its timeout. */
  silencesRequests: boolean;
}

/** The traits in which a code differs from `DEFAULT_TRAITS`. A folder without a `traits.ts` differs in none. */
export type OwnTraits = Partial<Traits>;

export const DEFAULT_TRAITS: Traits = {
  isDated: false,
  harm: 'latent',
  isFleeting: false,
  told: 'beside-recap',
  outranksStory: () => false,
  yields: () => false,
  outage: null,
  aspect: null,
  failure: null,
  shortage: null,
  silencesRequests: false,
};
