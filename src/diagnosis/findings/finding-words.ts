/** Looks up a finding's words, and adapts them to the other findings of the moment. */

import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import { type Finding, type FindingCode, type FindingOf, isLostForGood } from '../../protocol/finding.ts';
import { isNumbered } from '../../protocol/task-slot.ts';
import { quorumRemedy } from '../words/findings/refusal-words.ts';
import { type FindingWords, sentences, type Words } from '../words/findings/words.ts';
import * as allWords from './all-words.ts';
import { TRAITS } from './finding-traits.ts';

const WORDS: { [Code in FindingCode]: Words<Code> } = allWords;

/** The commands that only a swarm with a quorum carries out. They are the same in every language. */
const NEEDS_QUORUM = /docker (service|node|stack) (?!ls|ps|logs|inspect)|docker swarm join|docker-machine env/;

const NODE_COMMAND = /(docker node (?:update --availability active|demote|rm|ps)) ([\w-]+)/g;

/** `findings` are all current ones. */
export function wordsOf(finding: Finding, findings: readonly Finding[]): FindingWords {
  const describe = WORDS[finding.code] as Words<FindingCode>;
  const own = behindStuckUpdate(describe(finding, causeOf(finding, findings)), finding, findings);
  const words = withIds(withoutNode(own, finding, findings), findings);
  const loss = findings.find((one) => one.code === 'quorum-lost');
  return withoutHost(loss ? withoutQuorum(words, finding, loss) : words, findings);
}

/** Waiting does not help tasks with the previous spec if the update cannot go on. */
function behindStuckUpdate(words: FindingWords, finding: Finding, findings: readonly Finding[]): FindingWords {
  if (finding.code !== 'unschedulable' || !finding.figures.isOutdated) return words;
  const isStuck = findings.some(
    ({ code, severity, subject }) =>
      code === 'update-running' && severity === 'problem' && subject.id === finding.subject.id,
  );
  return isStuck
    ? {
        ...words,
        cause: sentences(words.cause, t`The update is stuck.`),
        remedy: t`First get the stuck update going again.`,
      }
    : words;
}

/** No command can be typed on a host that is off. */
function withoutHost(words: FindingWords, findings: readonly Finding[]): FindingWords {
  const isOff = (one: Finding): boolean =>
    one.subject.name === words.host &&
    (one.code === 'node-down' || one.code === 'node-silent') &&
    one.figures.outage === 'power';
  return words.host && findings.some(isOff) ? { ...words, command: '' } : words;
}

/** Docker refuses a host name that two entries have. */
function withIds(words: FindingWords, findings: readonly Finding[]): FindingWords {
  const named = (text: string): string =>
    text.replace(NODE_COMMAND, (whole, command: string, name: string) => {
      const old = findings.find((one) => one.code === 'node-left' && one.subject.name === name);
      return old?.code === 'node-left' && old.figures.twin ? `${command} ${old.figures.twin.slice(0, 12)}` : whole;
    });
  return { ...words, command: named(words.command), remedy: named(words.remedy) };
}

function withoutNode(words: FindingWords, finding: Finding, findings: readonly Finding[]): FindingWords {
  const isPending = (other: Finding): boolean =>
    other.code === 'unschedulable' &&
    'task' in finding.figures &&
    other.figures.task === finding.figures.task &&
    isNumbered(other.figures.task);
  if (TRAITS[finding.code].failure !== 'repeating' || !findings.some(isPending)) return words;
  return { ...words, cause: sentences(words.cause, t`No attempt is made while it has no node.`) };
}

function withoutQuorum(words: FindingWords, { code }: Finding, { figures }: FindingOf<'quorum-lost'>): FindingWords {
  if (code === 'several-swarms') return words;
  const demotes = words.remedy.includes('docker node demote');
  if (words.remedy === quorumRemedy() || (demotes && code === 'command-refused'))
    return { ...words, remedy: t`Restore the quorum first.` };
  // A forced cluster has dropped the other managers from Raft, after which they cannot be demoted.
  if (demotes && figures.quorum && isLostForGood(figures.quorum, figures.missing))
    return {
      ...words,
      remedy: figures.hasAutolock ? '' : t`After a new cluster has been forced, remove its entry with docker node rm.`,
    };
  const isHalted = TRAITS[code].failure === 'repeating';
  const isBlocked = words.remedy !== '' && (isHalted || NEEDS_QUORUM.test(words.remedy));
  return {
    ...words,
    cause: sentences(words.cause, isHalted && t`No task is restarted until the quorum is back.`),
    remedy: sentences(isBlocked && t`Restore the quorum first.`, words.remedy),
  };
}

export function causeOf({ cause }: Finding, findings: readonly Finding[]): Finding | undefined {
  return cause && 'finding' in cause ? findings.find(({ id }) => id === cause.finding) : undefined;
}

/** The object whose page in the inspector explains the finding. */
export function subjectOf({ code, subject, event }: Finding): ObjectRef {
  if (subject.kind === 'node') return `machine:${subject.name}`;
  if (subject.kind !== 'cluster') return `${subject.kind}:${subject.id}`;
  return event > 0 && (code === 'partition' || code === 'link-degraded') ? `event:${event}` : 'swarm:quorum';
}
