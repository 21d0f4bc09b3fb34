/** The user-facing text for the finding that the user's own program fails. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures, ProgramCause, TaskEnd } from '../../../protocol/finding.ts';
import { explainLoopback } from '../../words/findings/loopback-words.ts';
import { type Explanation, type FindingTextBuilder, sentences } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';
import { containerTitle } from '../../words/names.ts';
import { dropDetailText, dropReasonText } from '../../words/reasons.ts';
import { code, quoted } from '../../words/wording.ts';

type Figures = FindingFigures['program-failing'];
type Cause<Kind> = Extract<ProgramCause, { is: Kind }>;

export const words: FindingTextBuilder<'program-failing'> = ({ subject, figures }) => {
  const symptom = symptomOf(figures);
  const { details, ...explanation } = explain(figures);
  const log = figures.cause.is !== 'threw' && 'log' in figures.symptom && figures.symptom.log;
  const isOfService = subject.kind === 'service';
  return {
    symptom,
    ...explanation,
    caption: { lead: symptom },
    details: sentences(details, log && t`Its log says: “${log}”`),
    command: isOfService ? `docker service logs --tail 20 ${subject.name}` : `docker logs ${figures.task.container}`,
    ...(!isOfService && { host: figures.task.machine }),
  };
};

function symptomOf({ symptom, ...figures }: Figures): string {
  const task = containerTitle(figures.task);
  const place = figures.place && placeText(figures.place);
  switch (symptom.is) {
    case 'hangs':
      if (!place) return t`${task} leaves requests unanswered.`;
      return figures.place?.is === 'waits'
        ? t`Requests to ${task} wait at ${place}.`
        : t`${task} sends no response after ${place}.`;
    case 'not-listening':
      return t`${task} runs, but listens on no port yet.`;
    case 'error': {
      const status = String(symptom.status);
      return place ? t`${task} fails with HTTP ${status} at ${place}.` : t`${task} answers with HTTP ${status}.`;
    }
    case 'exit': {
      const { exitCode } = symptom;
      if (figures.cause.is === 'quit') {
        const { count } = figures.cause;
        return plural(count, {
          one: `${task} exited with # request unanswered.`,
          other: `${task} exited with # requests unanswered.`,
        });
      }
      if (symptom.isRepeating) return t`${task} keeps exiting with code ${exitCode}.`;
      return symptom.isUncaught
        ? t`${task} crashed with an unhandled error.`
        : t`${task} exited with code ${exitCode}.`;
    }
  }
}

/** Many folders have an `index.js`, so that is named with its folder. */
function placeText({ file: path, line: number }: NonNullable<Figures['place']>): string {
  const parts = path.split('/').filter(Boolean);
  const file = parts.slice(parts.length > 2 && parts.at(-1)!.startsWith('index.') ? -2 : -1).join('/');
  const line = String(number);
  return t`line ${line} of ${file}`;
}

function explain({ cause, symptom, place }: Figures): Explanation {
  switch (cause.is) {
    case 'lost':
      return explainLoss(cause, symptom.is === 'exit');
    case 'broken': {
      const [peer, when] = [containerTitle(cause.peer), cause.end ? whenEnded(cause.end) : whenLost('closed')];
      const { taskAddress: address } = cause;
      if (address && cause.end)
        return {
          cause: t`It still calls ${address}, the address that ${peer} lost ${when}.`,
          remedy: t`Give the client the service's name, whose address outlasts its tasks.`,
        };
      return {
        cause: t`It waits on an old connection to ${peer}, which broke ${when}.`,
        details: t`No packet has told it so.`,
        remedy: t`Give its calls a timeout, and open a new connection after one has failed.`,
      };
    }
    case 'awaits':
      return { cause: waitText(cause), remedy: t`Give its calls a timeout, so that it can report the failure.` };
    case 'calls-fail':
      return explainCalls(cause, symptom.is === 'exit');
    case 'unused':
      return explainUnused(cause, place?.is === 'waits');
    case 'threw': {
      const error = quoted(cause.error);
      return symptom.is === 'hangs'
        ? { cause: t`It got the error ${error}, and did not answer.`, remedy: answerEveryPath() }
        : { cause: t`The error is ${error}.` };
    }
    case 'quit': {
      const when = whenEnded(cause.end);
      return {
        cause: t`It was told to stop ${when}, and did not wait for its open requests.`,
        remedy: t`On \`SIGTERM\`, call \`server.close()\`, and exit only in its callback.`,
      };
    }
    case 'no-call':
      return {
        cause: t`It waits for no other service, so the cause is in its own code.`,
        remedy: answerEveryPath(),
      };
  }
}

const answerEveryPath = (): string => t`Check that every path through the handler sends a response.`;

function explainLoss({ end, how, drop, ...cause }: Cause<'lost'>, hasExited: boolean): Explanation {
  const peer = containerTitle(cause.peer);
  const when = end ? whenEnded(end) : whenLost(how);
  const details = drop && drop.code !== 'server-closed' && dropDetailText(drop);
  return hasExited
    ? {
        cause: t`It did not survive losing its connection to ${peer}, which broke ${when}.`,
        details,
        remedy: t`Listen for the \`error\` event of the client or the pool, and catch the errors of failed calls.`,
      }
    : {
        cause: t`Its connection to ${peer} broke ${when}, and it has opened no new connection.`,
        details,
        remedy: t`Use a pool, which replaces broken connections, or connect again after an error.`,
      };
}

function waitText({ address, ...cause }: Cause<'awaits'>): string {
  const peer = cause.peer ? containerTitle(cause.peer) : address;
  if (cause.for === 'connection') return t`It waits for ${address} to accept its connection.`;
  return cause.for === 'resend'
    ? t`Its connection to ${peer} loses packets, and TCP waits to resend them.`
    : t`It waits for an answer from ${peer}.`;
}

function explainCalls(
  { address, reason, end, loopback, mismatch }: Cause<'calls-fail'>,
  hasExited: boolean,
): Explanation {
  if (loopback) {
    const name = loopback.meant && code(loopback.meant);
    return {
      cause: name
        ? t`It keeps calling ${address}, which is the container itself, instead of ${name}.`
        : t`It keeps calling ${address}, which is the container itself.`,
      details: t`A client calls localhost if it gets no host, or gets it in an option that it does not know.`,
      remedy: explainLoopback(loopback).remedy,
    };
  }
  if (end) {
    const when = whenEnded(end);
    return {
      cause: t`Its calls to ${address} began to fail ${when}.`,
      remedy: hasExited && t`Catch the error of a failed call, and try again later.`,
    };
  }
  const result = dropReasonText(reason);
  const wrongName = mismatch && explainMismatch(mismatch);
  return {
    cause: t`Its calls to ${address} keep failing: ${result}.`,
    details: wrongName?.cause,
    remedy: wrongName?.remedy,
  };
}

function explainUnused({ host, count, isLeak }: Cause<'unused'>, isAwaiting: boolean): Explanation {
  if (isLeak)
    return {
      cause: t`It holds ${count} connections to ${host} and uses none, because they were never released to their pool.`,
      remedy: t`Release each connection that you take from the pool, in a \`finally\` block.`,
    };
  return {
    cause: isAwaiting
      ? plural(count, {
          one: `Its connection to ${host} is idle, so it may be waiting for a pool to get that back.`,
          other: `Its # connections to ${host} are idle, so it may be waiting for a pool to get one back.`,
        })
      : plural(count, {
          one: `It waits for no other service, and leaves its connection to ${host} unused.`,
          other: `It waits for no other service, and leaves its # connections to ${host} unused.`,
        }),
    remedy: t`Check that the handler releases what it takes from a pool, and that it always sends a response.`,
  };
}

/** Returns a clause that ends a sentence about a connection. */
function whenEnded({ is, name }: TaskEnd): string {
  switch (is) {
    case 'update':
      return t`when ${name} was updated`;
    case 'scale':
      return t`when ${name} was scaled down`;
    case 'removal':
      return t`when ${name} was removed`;
    case 'drain':
      return t`when ${name} was drained`;
    case 'power':
      return t`when ${name} lost power`;
    case 'daemon':
      return t`when Docker stopped on ${name}`;
    case 'kill':
      return t`when ${name} was killed`;
    case 'exit':
      return t`when ${name} exited`;
    case 'unhealthy':
      return t`when ${name} was stopped as unhealthy`;
    case 'stop':
      return t`when ${name} was stopped`;
  }
}

function whenLost(how: Cause<'lost'>['how']): string {
  if (how === 'timed out') return t`when it timed out`;
  return how === 'connection reset' ? t`when it was reset` : t`when the server closed it`;
}
