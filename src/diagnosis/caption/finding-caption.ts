/** The caption for a finding: its symptom, and the one sentence that helps most. The problem list has the others. */
import { t } from '@lingui/core/macro';
import type { Finding } from '../../protocol/finding.ts';
import { isBehind } from '../../protocol/finding.ts';
import { allowsRecovery, TRAITS } from '../findings/finding-traits.ts';
import { causeOf, subjectOf, wordsOf } from '../findings/finding-words.ts';
import { mayStillRunText } from '../words/findings/node-words.ts';
import { type CaptionText, listOf, say } from '../words/wording.ts';
import { effectsOf, outageIn } from './caption-choice.ts';

export function describeFinding(chosen: Finding, findings: readonly Finding[]): CaptionText {
  // Failing requests are told by what makes them fail.
  const finding = (chosen.code === 'requests-failing' && causeOf(chosen, findings)) || chosen;
  const { symptom, cause, misfit } = wordsOf(finding, findings);
  const overload =
    finding.code === 'unhealthy' &&
    findings.find(({ code, subject }) => code === 'overloaded' && subject.id === finding.subject.id);
  const { fix } = wordsOf(overload || finding, findings);
  const effects = effectsOf(finding, findings);
  const pause = effects.find(({ code }) => code === 'update-paused');
  const hint = finding.code === 'quorum-lost' ? outageIn(findings) : hintFor(finding, findings);
  const reason = hint ? wordsOf(hint, findings).symptom : pause ? wordsOf(pause, findings).cause : cause;
  // A service that fails by itself is better served by the reason than by the obvious result.
  const result =
    TRAITS[finding.code].failure || isBehind(finding) ? '' : failingText(effects) || recoveryText(finding, findings);
  return {
    ...say(pause ? wordsOf(pause, findings).symptom : symptom, result || reason),
    ...(misfit && { misfit }),
    ...(fix && { fix }),
    why: subjectOf(finding),
    isAlarming: chosen.severity === 'problem',
  };
}

/** Returns the note that most likely explains why a service's tasks fail. */
export function hintFor({ code, subject }: Finding, findings: readonly Finding[]): Finding | undefined {
  const { failure } = TRAITS[code];
  if (failure !== 'repeating' && failure !== 'final') return undefined;
  return findings.find((note) =>
    note.code === 'stack-differs'
      ? note.figures.is === 'unset' && note.figures.services.includes(subject.name)
      : note.subject.id === subject.id && TRAITS[note.code].told === 'as-cause',
  );
}

function failingText(effects: readonly Finding[]): string {
  // Requests to a service that no longer exists have their caller as the subject.
  const names = effects.flatMap(({ code, severity, subject, figures }) =>
    code !== 'requests-failing' || severity !== 'problem'
      ? []
      : figures.from === subject.name
        ? figures.target
        : subject.name,
  );
  const services = listOf([...new Set(names)]);
  return services && t`Requests to ${services} are failing as a result.`;
}

function recoveryText({ code, subject, figures }: Finding, findings: readonly Finding[]): string {
  if (code === 'node-down' && figures.mayStillRun) {
    const left = findings.flatMap((one) =>
      one.code === 'volume-left-behind' && one.figures.from === subject.name ? one.figures.volume : [],
    );
    const volumes = listOf([...new Set(left)]);
    return volumes
      ? t`The old tasks may still run there, and the data in ${volumes} may have stayed behind.`
      : mayStillRunText();
  }
  const hadTasks = code === 'node-down' && figures.listed > 0;
  return hadTasks && findings.every(allowsRecovery)
    ? t`The swarm has recovered: its services run on the other nodes.`
    : '';
}
