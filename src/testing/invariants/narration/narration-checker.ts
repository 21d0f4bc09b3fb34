/**
 * Checks, during a simulation, that the narration is true: the problem list, stories, surprises and caption that the
 * page would show are compared with the engine's state. It changes nothing in the run.
 * One such check, a look, costs far more than an event. So it looks only after a number of the events that captions are
 * about, and at growing intervals while nothing happens.
 */

import type { Cluster } from '../../../engine/cluster.ts';
import type { Micros } from '../../../protocol/events.ts';
import { checkCauses } from './causality.ts';
import { CompletenessChecker } from './completeness.ts';
import { checkDurations } from './durations.ts';
import { FullTrace } from './full-trace.ts';
import { Narrator } from './narrator.ts';
import { type Observation, SECOND } from './observation.ts';
import { checkPace } from './pace.ts';
import { checkAssessment } from './sound-assessment.ts';
import { checkFindings } from './sound-findings.ts';
import { checkStory } from './sound-stories.ts';
import { checkSurprises } from './sound-surprises.ts';
import { StabilityChecker } from './stability.ts';
import { checkTermination } from './termination.ts';
import { TrueState } from './true-state.ts';

/** Phases that last milliseconds, such as a vote, are seen only by looking right after an event. */
const EVENTS_PER_LOOK = 47;
const SHORTEST_INTERVAL: Micros = 6 * SECOND;
/** Rebuilding the diagnosis reads the whole trace again. */
const LOOKS_PER_REBUILD = 50;

export class NarrationChecker {
  private readonly cluster: Cluster;
  private readonly trace = new FullTrace();
  private readonly narrator: Narrator;
  private readonly checks: readonly ((observation: Observation) => void)[];
  private changes = 0;
  private looks = 0;
  private nextLookAt: Micros = 0;

  /** The cluster's trace must still have all its events. */
  constructor(cluster: Cluster) {
    this.cluster = cluster;
    for (const event of cluster.events()) this.trace.note(event);
    this.narrator = new Narrator(cluster, this.trace.events);
    cluster.kernel.onEvent((event) => {
      this.narrator.note(event);
      if (!this.trace.note(event)) return;
      this.changes++;
      this.nextLookAt = Math.min(this.nextLookAt, event.at + SHORTEST_INTERVAL);
    });
    const [completeness, stability] = [new CompletenessChecker(), new StabilityChecker()];
    this.checks = [
      checkAssessment,
      checkCauses,
      checkFindings,
      checkStory,
      checkSurprises,
      checkDurations,
      (observation) => completeness.check(observation),
      checkTermination,
      (observation) => stability.check(observation),
    ];
  }

  /** Call after every event. Throws `Violation`. */
  observe(): void {
    if (this.changes >= EVENTS_PER_LOOK || this.cluster.now >= this.nextLookAt) this.look();
  }

  /** Checks the present moment. Throws `Violation`. */
  look(): void {
    const { cluster, trace } = this;
    this.changes = 0;
    this.nextLookAt = cluster.now + Math.max(SHORTEST_INTERVAL, (cluster.now - trace.lastChangeAt) / 4);
    const narration = this.narrator.narrate();
    const durations = this.narrator.durations(narration);
    const assessed = this.narrator.assessed();
    const observation = { ...narration, assessed, durations, truth: new TrueState(cluster, trace), trace };
    for (const check of this.checks) check(observation);
    if (++this.looks % LOOKS_PER_REBUILD === 0) checkPace(narration, new Narrator(cluster, trace.events).narrate());
  }
}
