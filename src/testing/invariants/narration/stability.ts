/** E7: a crash loop is one finding, not one per restart, no age starts again, and the caption does not alternate between two subjects by itself. */
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import type { Finding, FindingOf } from '../../../protocol/finding.ts';
import { Violation } from '../violation.ts';
import { idIn } from './full-trace.ts';
import { type Observation, SECOND } from './observation.ts';

const INVARIANT = 'E7 narration is stable';
/** A loop that is found again this soon had not ended. */
const SAME_LOOP_WITHIN = 10 * SECOND;
/** Three changes of the caption within this time are a flicker. */
const FLICKER_WITHIN = 20 * SECOND;

/** A command changes the caption once it is committed. */
const INPUT_SHOWS_WITHIN = SECOND / 10;

export class StabilityChecker {
  /** The crash loop that was last seen of each service, by its id. */
  private readonly loops = new Map<string, { finding: FindingOf<'crash-loop'>; seenAt: Micros }>();
  /** The last four captions, each with the time at which it was last seen. */
  private captions: { caption: string; seenAt: Micros }[] = [];

  /** The findings with an age at the previous moment, by their id. */
  private dated = new Map<string, Finding>();
  private datedAt: Micros = 0;

  check(observation: Observation): void {
    const ids = observation.findings.map(({ id }) => id);
    const twice = ids.find((id, at) => ids.indexOf(id) !== at);
    if (twice) throw new Violation(INVARIANT, `two findings have the id ${twice}`);
    for (const finding of observation.findings) if (finding.code === 'crash-loop') this.checkLoop(finding, observation);
    this.checkAges(observation);
    this.checkCaption(observation);
  }

  /** A service's finding is dated by its oldest task, which may recover or be scaled away. */
  private checkAges({ findings, truth, trace }: Observation): void {
    const dated = findings.filter(({ isUndated, subject }) => !isUndated && subject.kind !== 'service');
    for (const finding of dated) {
      const before = this.dated.get(finding.id);
      if (!before || finding.since - before.since <= SECOND) continue;
      if (isAnotherState(before, finding)) continue;
      // Its condition may have ended and begun again between two checks.
      const isOwn = (event: TraceEvent): boolean => idIn(event, 'node') === finding.subject.id;
      const availability = finding.code === 'node-paused' ? 'pause' : 'drain';
      const hadEnded =
        finding.code === 'node-down'
          ? trace.has(this.datedAt, 'node.state', (one) => isOwn(one) && one.data.state === 'ready')
          : ['node-paused', 'node-drained'].includes(finding.code) &&
            trace.has(
              this.datedAt,
              'node.updated',
              (one) => isOwn(one) && one.data.availability?.from === availability,
            );
      if (!hadEnded) throw new Violation(INVARIANT, `an age started again: ${JSON.stringify([before, finding])}`);
    }
    this.dated = new Map(dated.map((finding) => [finding.id, finding]));
    this.datedAt = truth.now;
  }

  private checkLoop(finding: FindingOf<'crash-loop'>, { truth, trace }: Observation): void {
    const before = this.loops.get(finding.subject.id);
    this.loops.set(finding.subject.id, { finding, seenAt: truth.now });
    if (!before || trace.lastInputAt >= before.seenAt || truth.now - before.seenAt > SAME_LOOP_WITHIN) return;
    // An update or a rollback brings tasks of another template, whose loop is a new one.
    const { name } = finding.subject;
    if (
      trace.has(before.finding.since, 'service.update-status', ({ data }) => data.service === name) ||
      trace.has(before.finding.since, 'service.updated', ({ data }) => data.name === name && data.newTemplate === true)
    )
      return;
    // So is that of a job's next iteration, which begins some writes after its command.
    if (
      trace.has(
        before.seenAt,
        'task.desired',
        ({ data }) => data.service === name && data.reasonCode?.code === 'job-rerun',
      )
    )
      return;
    const isSameSlot =
      before.finding.figures.task === finding.figures.task && before.finding.figures.node === finding.figures.node;
    if (before.finding.id !== finding.id || (isSameSlot && before.finding.since !== finding.since))
      throw new Violation(INVARIANT, `a crash loop began anew: ${JSON.stringify([before.finding, finding])}`);
  }

  private checkCaption({ caption, truth, trace }: Observation): void {
    const shown = this.captions.at(-1);
    if (shown?.caption === caption) shown.seenAt = truth.now;
    else this.captions = [...this.captions.slice(-3), { caption, seenAt: truth.now }];
    const [a, b, c, d] = this.captions;
    if (!a || !d || a.caption !== c?.caption || b?.caption !== d.caption) return;
    // An election interrupts a story, which then resumes. A loop ends with its last attempt, and another may follow it.
    const hasTurned = trace.has(a.seenAt, 'raft.leader') || trace.has(a.seenAt, 'task.left');
    const wasAsked = trace.has(a.seenAt, 'input.connection');
    if (
      !hasTurned &&
      !wasAsked &&
      a.seenAt > Math.max(trace.lastInputAt + INPUT_SHOWS_WITHIN, truth.now - FLICKER_WITHIN)
    )
      throw new Violation(INVARIANT, `the caption alternates: ${JSON.stringify(this.captions)}`);
  }
}

/** A requested change is dated by its request, and its outcome by the event that settled it. */
function isAnotherState(before: Finding, finding: Finding): boolean {
  if (before.code !== 'change-uncommitted' || finding.code !== 'change-uncommitted') return false;
  const isSettled = ['committed', 'failed'].includes(finding.figures.state);
  return before.event !== finding.event || (isSettled && before.figures.state !== finding.figures.state);
}
