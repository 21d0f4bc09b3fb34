/**
 * Builds the two-line caption for a finding (a detected problem or note). The first line, `lead`, is its symptom. The
 * second, `rest`, is its cause, the wait or decision behind it, or a hint: the symptom of a note that probably explains
 * why its tasks fail.
 */

import type { Finding } from '../../protocol/finding.ts';
import { TRAITS } from '../findings/finding-traits.ts';
import { findingTextOf, hintFor, subjectOf } from '../findings/finding-words.ts';
import { causeOf, effectsOf } from '../findings/relations.ts';
import { reasonFor } from '../findings/symptoms.ts';
import type { CaptionText } from '../words/wording.ts';

/** Returns the finding whose text is shown for this one: its cause or itself. */
export const shownFindingOf = (finding: Finding, findings: readonly Finding[]): Finding =>
  (TRAITS[finding.code].showsItsCause && causeOf(finding, findings)) || finding;

export function describeFinding(chosen: Finding, findings: readonly Finding[]): CaptionText {
  const finding = shownFindingOf(chosen, findings);
  // Some effects, such as a paused update, are described in place of their cause.
  const effect = effectsOf(finding, findings).find(({ code }) => TRAITS[code].hidesItsCause);
  const { symptom, cause, misfit, caption } = findingTextOf(effect ?? finding, findings);
  const hint = hintFor(finding, findings);
  const reason = reasonFor(finding, findings);
  const { failure, harm } = TRAITS[finding.code];
  const fixes = findings
    .filter(({ subject }) => subject.id === finding.subject.id)
    .map((one) => findingTextOf(one, findings).fix);
  return {
    lead: symptom,
    rest: hint ? findingTextOf(hint, findings).symptom : reason ? findingTextOf(reason, findings).cause : cause,
    ...caption,
    ...(reason && !hint && findingTextOf(reason, findings).caption),
    misfit,
    fix: fixes.find(Boolean),
    why: subjectOf(finding),
    isAlarming: chosen.severity === 'problem',
    // For a service that fails by itself, the reason helps more than a surprise about the obvious result.
    keepsReason: reason !== undefined || failure !== null || harm === 'requests',
  };
}
