/** Decides when a recap, the closing summary of a change, no longer describes what the picture shows. */
import type { Micros } from '../../protocol/events.ts';
import type { CaptionInput } from './caption-input.ts';

const OLD_AFTER: Micros = 60_000_000;

/** Returns true if the change ended a while ago, and has left no problem and no harmful side effect. */
export function isRecapOld({ now, story, findings = [], surprises = [] }: CaptionInput): boolean {
  if (story?.phase.is !== 'recap' || now - story.phase.endedAt < OLD_AFTER) return false;
  return findings.every(({ severity }) => severity !== 'problem') && surprises.every(({ is }) => is === 'placement');
}
