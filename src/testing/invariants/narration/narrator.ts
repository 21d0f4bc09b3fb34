/**
 * Feeds a cluster's events to the diagnosis as the page does, and returns what the page would say, for the checkers to
 * test. No other checker may import the diagnosis, so that none can share a mistake with it.
 */
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import type { CaptionTopic } from '../../../diagnosis/caption/caption-input.ts';
import { Diagnosis } from '../../../diagnosis/diagnosis.ts';
import { stepSpan } from '../../../diagnosis/stories/step-span.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Assessed, Narration, Observation } from './observation.ts';

export class Narrator {
  private readonly cluster: Cluster;
  private readonly diagnosis: Diagnosis;

  /** `events` are all that the cluster has emitted so far. The caller appends the later ones. */
  constructor(cluster: Cluster, events: readonly TraceEvent[]) {
    this.cluster = cluster;
    this.diagnosis = new Diagnosis({
      countRequests: (from, to) => cluster.requestsBetween(from, to),
      events: () => events,
    });
    this.diagnosis.history.quietUpTo = cluster.formedAt;
    for (const event of events) this.note(event);
  }

  note(event: TraceEvent): void {
    this.diagnosis.note(event);
  }

  durations({ story }: Narration): NonNullable<Observation['durations']> {
    if (!story) return [];
    return story.steps.flatMap((step) => {
      const span = stepSpan(story, step, (id) => this.cluster.event(id));
      return span ? [[step, span[1].at - span[0].at] as const] : [];
    });
  }

  assessed(): Assessed {
    return assess(this.cluster.snapshot());
  }

  narrate(): Narration {
    const snapshot = this.cluster.snapshot();
    const verdict = this.diagnosis.of(snapshot);
    const { findings, story, surprises = [] } = verdict;
    return { findings, story, surprises, caption: nameOf(chooseCaption({ ...snapshot, ...verdict }).topic) };
  }
}

function nameOf(topic: CaptionTopic): string {
  if (topic.is === 'story')
    return `the ${topic.story.phase.is === 'recap' ? 'recap' : 'story'} of event ${topic.story.trigger}`;
  if (topic.is !== 'finding') return topic.is;
  const { id, code, since } = topic.finding;
  // A crash loop is dated by whichever of its slots is in front, which changes no word. Its beginning has a check of its own.
  return code === 'crash-loop' ? id : `${id} since ${since}`;
}
