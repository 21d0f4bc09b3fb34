import { t } from '@lingui/core/macro';
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import { subjectOf, wordsOf } from '../findings/finding-words.ts';
import { type CaptionText, listOf, say } from '../words/wording.ts';
import { notesBeside } from './notes-beside.ts';

/** The caption for a finding also names the effects that a user would notice first. */
export function describeFinding(finding: Finding, findings: readonly Finding[]): CaptionText {
  const { symptom, cause } = wordsOf(finding, findings);
  const effects = findings.filter(
    (other) => other.cause && 'finding' in other.cause && other.cause.finding === finding.id,
  );
  const named = (code: FindingCode): string =>
    listOf([...new Set(effects.filter((one) => one.code === code).map(affectedName))]);
  const [paused, services] = [named('update-paused'), named('requests-failing')];
  const text = say(
    symptom,
    cause,
    services && t`Requests to ${services} have failed as a result.`,
    ...notesBeside(finding, findings).map((note) => wordsOf(note, findings).symptom),
    paused && t`The update is paused.`,
  );
  return { ...text, why: subjectOf(finding), isAlarming: finding.severity === 'problem' };
}

/** Requests to a service that no longer exists have their caller as the subject. */
const affectedName = ({ code, subject, figures }: Finding): string =>
  code === 'requests-failing' && figures.from === subject.name ? figures.target : subject.name;
