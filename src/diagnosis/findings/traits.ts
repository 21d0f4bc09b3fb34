/**
 * Traits say how each kind of finding (a detected problem or note) is ranked and shown. The caption is the two lines of
 * text that explain the cluster. It usually shows a story, which is a change in progress, and then the story's recap.
 */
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
export type CaptionRole =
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
  /**
   * The data that its rule needs.
   * - `simulator`: the true state of the hosts.
   * - `api`: only the Engine API, so it also runs on a real swarm under `swarmscope watch`.
   * - `nothing`: it runs even while that swarm cannot be read.
   */
  needs: 'nothing' | 'api' | 'simulator';
  /** One event marks its start. Otherwise its start is estimated from a part of the problem, and can be far off. */
  hasExactStart: boolean;
  harm: (typeof HARMS)[number];
  /** It comes and goes with each attempt. It affects the ranking only after a while, to keep the caption steady. */
  isTransient: boolean;
  /** Its role in the caption, which may depend on the finding's data. */
  captionRole: CaptionRole | ((finding: Finding, findings: readonly Finding[]) => CaptionRole);
  /** Returns true if it is more informative than this story, and replaces it in the caption. */
  outranksStory(finding: Finding, story: StoryView): boolean;
  /** Returns true if the caption should show another of the findings instead. */
  defersToOther(finding: Finding, findings: readonly Finding[]): boolean;
  /** Its mark on the timeline, even while Swarm is handling it. With null, only a `problem` is marked. */
  outage: OutageKind | null;
  /**
   * The part of the cluster whose change it describes. Lessons, the failure test and the Why tab filter by it. `node`
   * is a node's entry in the swarm, and `absence` keeps a node from being heard.
   */
  category: 'node' | 'absence' | 'availability' | 'firewall' | 'hardware' | 'link' | 'replicas' | null;
  /**
   * How its service fails. The first three keep a slot empty.
   * - `waiting`: the task cannot begin.
   * - `repeating`: one attempt after another fails.
   * - `final`: the task has ended, and no other follows.
   * - `service`: the service is held up as a whole.
   */
  failure: 'waiting' | 'repeating' | 'final' | 'service' | null;
  /** It makes a request wait for its timeout. */
  causesTimeouts: boolean;
}

export const DEFAULT_TRAITS: Traits = {
  needs: 'simulator',
  hasExactStart: false,
  harm: 'latent',
  isTransient: false,
  captionRole: 'beside-recap',
  outranksStory: () => false,
  defersToOther: () => false,
  outage: null,
  category: null,
  failure: null,
  causesTimeouts: false,
};
