/**
 * Traits say how each kind of finding (a detected problem or note) is ranked and shown. The caption is the two lines of
 * text that explain the cluster. It usually shows a story, which is a change in progress, and then the story's recap.
 */
import type { Micros } from '../../protocol/events.ts';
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
 * How prominently the caption shows a note, from the most. Problems are ranked by their harm instead.
 * - `answer`: it explains the user's latest command or request, and comes first.
 * - `warning`: it is the headline once the change has ended, in place of the recap.
 * - `remark`: it is the recap's second line, or the headline if there is no recap.
 * - `background`: the recap already says it, so it is shown only when there is nothing else.
 */
export type CaptionRole = 'answer' | 'warning' | 'remark' | 'background';

/**
 * An `answer` lets these come first, because they may be its reason.
 * - `story`: a story in progress, whose second line it then is.
 * - `problems`: a story in progress, and any problem.
 */
export type YieldsTo = 'nothing' | 'story' | 'problems';

/** A trait's value, or a function that derives it from the finding and all current findings. */
export type Derived<Value extends string> = Value | ((finding: Finding, findings: readonly Finding[]) => Value);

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
  captionRole: Derived<CaptionRole>;
  yieldsTo: Derived<YieldsTo>;
  /** As a `warning`, it is also the likeliest reason why tasks of its service fail. */
  explainsFailingTasks: boolean;
  /** The caption shows the text of its cause in place of its own. */
  showsItsCause: boolean;
  /** The caption shows its text in place of its cause's. */
  hidesItsCause: boolean;
  /**
   * Returns true if it is more informative than this story, and replaces it in the caption. `reportAt` is when the
   * failure test reports, if one runs.
   */
  outranksStory(finding: Finding, story: StoryView, reportAt?: Micros): boolean;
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
  captionRole: 'remark',
  yieldsTo: 'nothing',
  explainsFailingTasks: false,
  showsItsCause: false,
  hidesItsCause: false,
  outranksStory: () => false,
  defersToOther: () => false,
  outage: null,
  category: null,
  failure: null,
  causesTimeouts: false,
};
