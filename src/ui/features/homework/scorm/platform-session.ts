/**
 * Reports one visit of a student to a learning platform, such as Moodle, in the SCORM data model (`cmi.*`).
 * Source: SCORM 1.2 Run-Time Environment, 3.4.
 */

import type { Platform } from './platform-api.ts';
import { EXIT, PlatformWriter, SCORE, STATUS, SUSPEND_DATA, type Values } from './platform-writer.ts';

export interface ProgressReport {
  suspendData: string;
  percent: number;
  isFinished: boolean;
}

const FINAL_STATUSES = ['completed', 'passed', 'failed'];
/** The longest `CMITimespan`, in hundredths of a second. */
const MAX_TIMESPAN = 10_000 * 360_000 - 1;

/** Formats a duration as `HH:MM:SS.SS`, with two to four digits for the hours. */
export function timespan(ms: number): string {
  const totalHundredths = Math.min(MAX_TIMESPAN, Math.max(0, Math.round(ms / 10)));
  const parts = [
    totalHundredths / 360_000,
    (totalHundredths / 6000) % 60,
    (totalHundredths / 100) % 60,
    totalHundredths % 100,
  ];
  const [hours, minutes, seconds, hundredths] = parts.map((part) => String(Math.floor(part)).padStart(2, '0'));
  return `${hours}:${minutes}:${seconds}.${hundredths}`;
}

/** The constructor and every method throw `PlatformError`. */
export class PlatformSession {
  readonly studentId: string;
  readonly studentName: string;
  /** The work from the last visit. It is empty on the first visit. */
  readonly suspendData: string;
  /** The platform had a final status for this attempt at the start. */
  readonly wasFinished: boolean;
  /** False if the platform shows the activity for review or as a preview. No work is written then. */
  readonly isRecorded: boolean;
  readonly isPreview: boolean;
  /** While this is set, every report and the exit send all of this visit's values again. */
  mayHaveLostCommits = false;
  readonly #platform: Platform;
  /** The pass mark in percent, or null if neither the platform nor the package sets one. */
  readonly #masteryScore: number | null;
  readonly #writer: PlatformWriter;
  readonly #elapsedMs: () => number;
  /** The last report that the platform has confirmed. */
  #committed: ProgressReport | null = null;
  /** The last report, confirmed or not. */
  #latest: ProgressReport | null = null;
  #hasEnded = false;
  /** The platform has shown that it cannot clear a score. */
  #keepsScore = false;

  /** `passMark` is the package's own, for a platform that does not pass on the one in the manifest. */
  constructor(platform: Platform, elapsedMs: () => number, passMark: number | null = null) {
    this.#platform = platform;
    this.#elapsedMs = elapsedMs;
    platform.initialize();
    this.studentId = platform.get('cmi.core.student_id').trim();
    this.studentName = platform.get('cmi.core.student_name').trim() || this.studentId;
    const status = platform.get(STATUS);
    this.suspendData = platform.get(SUSPEND_DATA);
    this.wasFinished = FINAL_STATUSES.includes(status);
    const stored = { [SUSPEND_DATA]: this.suspendData, [STATUS]: status, [SCORE]: platform.get(SCORE) };
    this.#writer = new PlatformWriter(platform, stored);
    const mode = platform.get('cmi.core.lesson_mode');
    this.isPreview = mode === 'browse';
    this.isRecorded = !this.isPreview && mode !== 'review';
    const mastery = Number.parseFloat(platform.get('cmi.student_data.mastery_score'));
    this.#masteryScore = Number.isNaN(mastery) ? passMark : mastery;
  }

  /** Commits the report unless the platform has it already. Returns true if it has made a commit. */
  report(report: ProgressReport): boolean {
    if (!this.isRecorded || this.#hasEnded) return false;
    const isCommitted = this.#latest === this.#committed && JSON.stringify(report) === JSON.stringify(this.#committed);
    if (isCommitted && !this.mayHaveLostCommits) return false;
    // Also resends everything after a final grade: it never changes, so no later commit would replace a lost one.
    if (this.mayHaveLostCommits || this.#committed?.isFinished) this.#writer.assumeLost();
    this.#latest = report;
    this.#setTime();
    this.#writer.commit(this.#valuesOf(report));
    this.#committed = report;
    return true;
  }

  /** Ends the visit. Without a report, the saved work and the score stay as they were. Further calls do nothing. */
  finish(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    // Without a status, Moodle would count the preview as a completed attempt.
    if (this.isPreview && this.#platform.get(STATUS) === 'not attempted') this.#platform.set(STATUS, 'browsed');
    if (!this.isRecorded) return this.#platform.finish();
    // This resends only after a sign of loss, because requests that overtake each other could spoil a saved grade.
    if (this.mayHaveLostCommits) this.#writer.assumeLost();
    const isFinished = this.#latest?.isFinished ?? this.wasFinished;
    try {
      this.#setTime();
      this.#writer.stage(this.#latest ? this.#valuesOf(this.#latest) : exitValues(isFinished));
    } finally {
      // Only commits if LMSFinish would compare an interim score with the pass mark, and fail a student who pauses.
      if (!isFinished && this.#masteryScore !== null && this.#hasScore()) this.#platform.commit();
      else this.#platform.finish();
    }
  }

  #valuesOf({ suspendData, percent, isFinished }: ProgressReport): Values {
    const mastery = this.#masteryScore;
    let finalStatus = 'completed';
    if (mastery !== null) finalStatus = percent >= mastery ? 'passed' : 'failed';
    // With a pass mark, an unfinished attempt sends no score, which the platform would count as failed.
    const isWithheld = !isFinished && mastery !== null && this.#clearScore();
    return {
      [SUSPEND_DATA]: suspendData,
      ...(!isWithheld && { 'cmi.core.score.min': '0', 'cmi.core.score.max': '100', [SCORE]: String(percent) }),
      [STATUS]: isFinished ? finalStatus : 'incomplete',
      ...exitValues(isFinished),
    };
  }

  #hasScore(): boolean {
    return this.#platform.get(SCORE) !== '';
  }

  /** Clears the score of replaced work. Returns false if the platform makes it 0 instead, as Moodle does. */
  #clearScore(): boolean {
    if (this.#keepsScore) return false;
    if (this.#hasScore()) this.#platform.set(SCORE, '');
    this.#keepsScore = this.#hasScore();
    return !this.#keepsScore;
  }

  /** Sets the session time. Every commit includes it, because a browser may close without a chance to finish. */
  #setTime(): void {
    this.#platform.set('cmi.core.session_time', timespan(this.#elapsedMs()));
  }
}

const exitValues = (isFinished: boolean): Values => ({ [EXIT]: isFinished ? '' : 'suspend' });
