/** Returns the user-facing text of a finding (a detected problem or note), adapted to the other current findings. */

import type { ObjectRef } from '../../protocol/events.ts';
import { type Finding, type FindingCode, type FindingOf, isLostForGood } from '../../protocol/finding.ts';
import { nodeArgumentOf } from '../words/findings/node-words.ts';
import { DEMOTE, isCommand, REMOVE_NODE, type RemedyStep, runCommand, stepsOf } from '../words/findings/remedy.ts';
import { remedyText } from '../words/findings/remedy-text.ts';
import { servicePs } from '../words/findings/service-words.ts';
import { inStackTerms } from '../words/findings/stack-advice.ts';
import type { FindingText, FindingTextBuilder, Prevention } from '../words/findings/words.ts';
import * as allWords from './all-words.ts';
import { allowsRecovery, captionRoleOf, TRAITS } from './finding-traits.ts';
import { causeOf } from './relations.ts';

const TEXT_BUILDERS: { [Code in FindingCode]: FindingTextBuilder<Code> } = allWords;

type CaptionLines = Omit<NonNullable<FindingText['caption']>, 'recovered'>;

type ShownText = Record<'symptom' | 'cause' | 'details' | 'command' | 'remedy', string> & {
  host?: string;
  misfit?: string;
  fix?: FindingText['fix'];
  caption?: CaptionLines;
};

/** Returns the final text of a finding. `findings` are all current ones. */
export function findingTextOf(finding: Finding, findings: readonly Finding[]): ShownText {
  const { kind, name } = finding.subject;
  const listing = kind === 'service' ? servicePs(name) : 'docker node ls';
  const { symptom, cause, details, command = listing, host, misfit, fix, caption } = unadaptedText(finding, findings);
  // No command can be typed on a host that is off.
  const isOff = findings.some(
    ({ subject, figures }) => subject.name === host && 'outage' in figures && figures.outage === 'power',
  );
  const remedy = remedyText(remedyOf(finding, findings));
  return {
    symptom,
    cause,
    details: details || '',
    command: isOff ? '' : command,
    host,
    remedy: finding.isInStack ? inStackTerms(remedy) : remedy,
    ...(misfit && { misfit }),
    ...(caption && { caption: captionNow(caption, findings) }),
    ...(fix && !findings.some(({ code }) => code === 'quorum-lost') && { fix }),
  };
}

/** Uses the caption's `recovered` line as its second one (`rest`) if no current finding speaks against a recovery. */
const captionNow = (
  { recovered, ...lines }: NonNullable<FindingText['caption']>,
  findings: readonly Finding[],
): CaptionLines => (recovered && findings.every(allowsRecovery) ? { ...lines, rest: recovered } : lines);

/** Returns the steps that resolve a finding, adapted to a lost quorum if there is one. */
export function remedyOf(finding: Finding, findings: readonly Finding[]): RemedyStep[] {
  const steps = stepsOf(unadaptedText(finding, findings).remedy).map((step) =>
    isCommand(step) && step.node ? { ...step, node: nodeArgumentOf(step.node, findings) } : step,
  );
  const loss = findings.find((one) => one.code === 'quorum-lost');
  return loss && steps.length > 0 ? withoutQuorum(steps, finding, loss) : steps;
}

export const preventionOf = (finding: Finding, isUpdate: boolean): Prevention | null =>
  unadaptedText(finding, []).prevention?.(isUpdate) ?? null;

const unadaptedText = (finding: Finding, findings: readonly Finding[]): FindingText =>
  (TEXT_BUILDERS[finding.code] as FindingTextBuilder<FindingCode>)(finding, causeOf(finding, findings), findings);

/** Adapts a remedy to a lost quorum. Steps that need the managers are preceded or replaced by restoring it. */
function withoutQuorum(steps: RemedyStep[], { code }: Finding, { figures }: FindingOf<'quorum-lost'>): RemedyStep[] {
  const commands = steps.filter(isCommand);
  const demoted = commands.find(({ command }) => command === DEMOTE)?.node;
  const awaitsElection = steps.some((step) => typeof step !== 'string' && step.is === 'await-election');
  if (awaitsElection || (demoted && code === 'command-refused')) return [{ is: 'restore-quorum' }];
  // A forced cluster has dropped the other managers from Raft, after which they cannot be demoted.
  if (demoted && figures.quorum && isLostForGood(figures.quorum, figures.missing))
    return figures.hasAutolock
      ? []
      : [{ is: 'restore-quorum' }, runCommand(REMOVE_NODE, { node: demoted, when: 'node-down' })];
  const isBlocked = TRAITS[code].failure === 'repeating' || commands.some(({ host }) => !host);
  return isBlocked ? [{ is: 'restore-quorum' }, ...steps] : steps;
}

/** Returns the note that most likely explains why a service's tasks fail. */
export function hintFor({ code, subject }: Finding, findings: readonly Finding[]): Finding | undefined {
  const { failure } = TRAITS[code];
  if (failure !== 'repeating' && failure !== 'final') return undefined;
  const concerns = ({ figures, subject: own }: Finding): boolean =>
    own.id === subject.id || ('services' in figures && figures.services.includes(subject.name));
  return findings.find(
    (note) => TRAITS[note.code].explainsFailingTasks && captionRoleOf(note) === 'warning' && concerns(note),
  );
}

/** The object whose page in the inspector explains the finding. */
export function subjectOf({ code, subject, event, figures }: Finding): ObjectRef {
  if (code === 'request-failed' && event === 0 && figures.server) return `machine:${figures.server.node}`;
  if (subject.kind === 'node') return `machine:${subject.name}`;
  if (subject.kind !== 'cluster') return `${subject.kind}:${subject.id}`;
  return event > 0 && ['partition', 'link-degraded', 'request-failed'].includes(code)
    ? `event:${event}`
    : 'swarm:quorum';
}
