/** Explains to the student which unrequested changes to the cluster (`drift.ts`) keep a step's goals from being met. */
import { t } from '@lingui/core/macro';
import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import { findingTextOf } from '../../diagnosis/findings/finding-words.ts';
import { outageRemedy, outageText } from '../../diagnosis/words/findings/outage-text.ts';
import { remedyText } from '../../diagnosis/words/findings/remedy-text.ts';
import { sentences } from '../../diagnosis/words/findings/words.ts';
import type { Finding, NodeOutage } from '../../protocol/finding.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { type Check, matchesCount } from '../format/check.ts';
import type { Step } from '../format/lesson.ts';
import { isServiceFailure, NO, YES } from './aspects.ts';
import type { Difference } from './drift.ts';

export interface Obstacle {
  /** True if an unmet goal cannot be met while this lasts. Otherwise it is only a likely obstacle. */
  isCertain: boolean;
  /** The symptoms, most important first. They cover only changes that the lesson did not ask for. */
  symptoms: readonly string[];
  /** How to undo it by hand, if one host's outage is all that is wrong. Otherwise empty. */
  remedy: string;
}

const MAX_SYMPTOMS = 2;

/** `met` says for each goal whether it is met. Returns null if nothing differs. */
export function obstacleOf(
  step: Step,
  met: readonly boolean[],
  differences: readonly Difference[],
  { findings = [] }: Snapshot,
): Obstacle | null {
  const requiredChecks = (step.goals ?? []).flatMap(({ check }, index) => (met[index] ? [] : requiredChecksOf(check)));
  const quorumLoss = findings.find((finding) => isQuorumLossFrom(finding, differences));
  const isBlocking = (difference: Difference): boolean =>
    requiredChecks.some((required) => contradicts(difference, required));
  const isAbsentManager = ({ names }: Difference): boolean =>
    names.some((name) => missingManagersIn(quorumLoss).includes(name));
  // The managers that the quorum lacks come first, then whatever blocks a goal, then the rest.
  const ranked = [...differences.filter(isAbsentManager), ...differences.filter(isBlocking), ...differences];
  // One sentence about an object is enough, because the rest usually follows from it.
  const shown = ranked.filter((one, index) => ranked.findIndex(({ names }) => names[0] === one.names[0]) === index);
  const [first] = shown;
  if (!first) return null;
  const causes = shown.filter(({ kind }) => !['tasks', 'leader'].includes(kind));
  const symptoms = (causes.length > 0 ? causes : shown).map((difference) => symptomOf(difference, findings));
  // The finding's cause is left out, because it would name the faults that a challenge asks the learner to find.
  const effect = quorumLoss ? [findingTextOf(quorumLoss, findings).symptom] : [];
  const outage = symptoms.length === 1 ? outageOf(first) : null;
  const canBeUndone = outage && !['left', 'machine-removed'].includes(outage);
  return {
    isCertain: differences.some(isBlocking) || (quorumLoss !== undefined && requiredChecks.some(needsLeader)),
    symptoms: [...effect, ...[...new Set(symptoms)].slice(0, MAX_SYMPTOMS)],
    remedy: canBeUndone ? remedyText(outageRemedy(first.names[0]!, outage)) : '',
  };
}

/** Returns the checks that must all hold for this one to hold. */
function requiredChecksOf(check: Check): Check[] {
  if ('all' in check) return check.all.flatMap(requiredChecksOf);
  return 'held' in check ? requiredChecksOf(check.held) : [check];
}

const needsLeader = (required: Check): boolean => 'leader' in required && required.leader !== 'nobody';

/** Returns true if the check needs something that is gone or off, such as running tasks of a removed service. */
function contradicts({ kind, names: [name], actual }: Difference, required: Check): boolean {
  if (actual !== NO) return false;
  if (kind === 'service' && 'service' in required) return required.service === name && required.desired !== 0;
  if (kind === 'service' && 'tasks' in required) return required.tasks === name && !matchesCount(required.count, 0);
  if (kind === 'network') return 'network' in required && required.network === name;
  if ('machine' in required)
    return required.machine === name && (kind === 'host' || (kind === 'power' && required.power === true));
  if (!('node' in required) || required.node !== name) return false;
  const mustAnswer = required.state === 'ready' || required.reachability === 'reachable';
  return kind === 'node' || (mustAnswer && ['host', 'power', 'daemon', 'member'].includes(kind));
}

/** Returns true if the finding reports a lost quorum or last manager, and a difference concerns a missing manager. */
function isQuorumLossFrom(finding: Finding, differences: readonly Difference[]): boolean {
  const absent = missingManagersIn(finding);
  return (
    finding.severity === 'problem' &&
    differences.some(({ kind, names }) => kind !== 'tasks' && names.some((name) => absent.includes(name)))
  );
}

function missingManagersIn(finding: Finding | undefined): string[] {
  if (finding?.code === 'quorum-lost') return finding.figures.missing.map(({ node }) => node);
  return finding?.code === 'no-manager' && finding.figures.last ? [finding.figures.last.node] : [];
}

function outageOf({ kind, actual }: Difference): NodeOutage | null {
  if (kind === 'daemon' && actual === 'paused') return 'paused';
  if (kind === 'locked') return actual === YES ? 'locked' : null;
  if (actual !== NO) return null;
  if (kind === 'power' || kind === 'daemon' || kind === 'cable') return kind;
  if (kind === 'member') return 'left';
  return kind === 'host' ? 'machine-removed' : null;
}

function symptomOf(difference: Difference, findings: readonly Finding[]): string {
  const { kind, names, expected } = difference;
  const outage = outageOf(difference);
  if (outage) return outageText(names[0]!, outage);
  // Where the lesson has a fault of its own, the finding may be about that one.
  const hasLessonFault = (kind === 'firewall' || kind === 'link') && expected !== NO;
  const finding = findings.find(
    (one) =>
      (kind === 'failing' || kind === 'image' ? isServiceFailure(one) : TRAITS[one.code].category === kind) &&
      (kind === 'link' || one.subject.name === names[0]),
  );
  if (!finding || hasLessonFault) return differenceText(difference);
  return sentences(kind === 'image' && differenceText(difference), findingTextOf(finding, findings).symptom);
}

/** Describes a difference that the diagnosis has no finding for, because it is no problem to Swarm. */
function differenceText({ kind, names: [name = '', other = ''], expected, actual }: Difference): string {
  switch (kind) {
    case 'host':
      return t`The host ${name} exists, but the lesson does not expect it.`;
    case 'power':
    case 'daemon':
    case 'cable':
    case 'locked':
      return t`${name} is back, but the lesson expects it to be out of action.`;
    case 'member':
    case 'node':
      return actual === YES
        ? t`${name} is in a swarm, but the lesson does not expect that.`
        : t`${name} is no longer in the list of nodes.`;
    case 'service':
      return actual === YES ? t`The service ${name} exists already.` : t`The service ${name} was removed.`;
    case 'network':
      return actual === YES ? t`The network ${name} exists already.` : t`The network ${name} was removed.`;
    case 'link':
      return t`The link from ${name} to ${other} is not as the lesson left it.`;
    case 'firewall':
      return t`The firewall of ${name} is not as the lesson left it.`;
    case 'role':
      return actual === 'manager' ? t`${name} was promoted to a manager.` : t`${name} was demoted to a worker.`;
    case 'availability':
      return t`The availability of ${name} was changed from ${expected} to ${actual}.`;
    case 'replicas':
      return t`${name} was scaled from ${expected} to ${actual}.`;
    case 'image':
      return t`The image of ${name} was changed from ${expected} to ${actual}.`;
    case 'spec':
    case 'failing':
      return t`The settings of ${name} are not as the lesson left them.`;
    case 'labels':
      return t`The labels of ${name} are not as the lesson left them.`;
    case 'hardware':
      return t`The disk, clock or MTU of ${name} is not as the lesson left it.`;
    case 'clients':
      return actual === YES ? t`The clients send requests again.` : t`The clients have stopped sending requests.`;
    case 'container':
      return t`The container ${name} on ${other} no longer runs.`;
    case 'leader':
      return t`The leader is now ${actual}, but the lesson expects ${expected}.`;
    case 'messages':
      return t`After an earlier fault, other messages wait between the managers than the lesson expects.`;
    case 'tasks':
      return t`No task of ${name} runs on ${other} any more.`;
  }
}
