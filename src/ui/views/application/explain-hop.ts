/** Says in words what happened in one hop of a followed request. Redis and SQL commands are recognised by their first word. */
import { t } from '@lingui/core/macro';
import type { HopEnd, RequestHop } from '../../../protocol/connection-view.ts';
import type { Link } from './diagram.ts';
import { explainFailure } from './explain-link.ts';

export interface HopExplanation {
  readonly sentence: string;
  /** The request, and the gist of the answer. */
  readonly exchange: string;
  /** Why it failed; null if it did not. */
  readonly failure: string | null;
}

/** `isVote`: the request is a vote of the voting app. `link`: the arrow that carries the hop, if it is shown. */
export function explainHop(
  hops: readonly RequestHop[],
  index: number,
  isVote: boolean,
  link: Link | undefined,
): HopExplanation {
  const hop = hops[index]!;
  const { outcome, target } = hop;
  const sent = commandOf(hop);
  if (outcome && !outcome.ok) {
    const { host, port } = target;
    const from = hop.from && taskOf(hop.from);
    const sentence = from
      ? t`${from} calls ${host} on port ${port}, and fails.`
      : t`A client calls port ${port} on ${host}, and fails.`;
    return { sentence, exchange: sent, failure: explainFailure(outcome.failure, target, link) };
  }
  const answer = outcome ? gistOf(outcome) : '';
  return {
    sentence: sentenceOf(hops, index, isVote),
    exchange: answer ? `${sent} → ${answer}` : sent,
    failure: null,
  };
}

const WRITE = /^(INSERT|UPDATE) /i;

/** Returns true if Redis or a database has answered with an error. */
const isRejected = ({ outcome }: RequestHop): boolean =>
  outcome?.ok === true && outcome.status === 0 && /^(-|\{"ok":false)/.test(outcome.answer);

const isCarriedOut = (hop: RequestHop): boolean => hop.outcome?.ok === true && !isRejected(hop);

/** The first line of a database request holds the credentials. */
const commandOf = ({ request }: RequestHop): string => request.replace(/^startup .*\n/, '').replaceAll('\\"', '"');

function sentenceOf(hops: readonly RequestHop[], index: number, isVote: boolean): string {
  const hop = hops[index]!;
  const { host, port } = hop.target;
  const from = hop.from && taskOf(hop.from);
  if (!hop.to) return from ? t`${from} calls ${host} on port ${port}.` : t`A client calls port ${port} on ${host}.`;
  const to = taskOf(hop.to);
  const node = hop.to.machine;
  if (!hop.from || !from)
    return isVote
      ? t`A client sends its vote to port ${port} on ${host}. It reaches ${to} on ${node}.`
      : t`A client calls port ${port} on ${host}. It reaches ${to} on ${node}.`;
  const caller = hop.from.machine;
  if (hop.kind === 'handover' && !hop.outcome)
    return t`${to} sends it to the waiting ${from} on ${caller}, where it has not arrived.`;
  if (!hop.outcome) return t`${from} calls ${to} on ${node}, and has no answer yet.`;
  if (isRejected(hop)) return t`${from} calls ${to} on ${node}, which answers with an error.`;
  const atSameServer = hops.filter((other) => other.to?.container === hop.to?.container);
  if (hop.kind === 'handover')
    return isVote
      ? t`${from} on ${caller} was waiting for a vote, and takes it from ${to}.`
      : t`${from} on ${caller} was waiting, and now gets its answer from ${to}.`;
  if (hop.kind === 'poll')
    return isVote && atSameServer.some((other) => WRITE.test(commandOf(other)) && isCarriedOut(other))
      ? t`${from} on ${caller} keeps asking ${to} for the totals. They now include the vote.`
      : t`${from} on ${caller} repeats its query to ${to}, and gets a new answer.`;
  if (/^[LR]PUSH /i.test(commandOf(hop))) {
    if (!isVote) return t`${from} adds an item to a queue in ${to} on ${node}.`;
    return atSameServer.some(({ kind }) => kind === 'handover')
      ? t`${from} puts the vote into a queue in ${to} on ${node}.`
      : t`${from} puts the vote into a queue in ${to} on ${node}. No worker was waiting for it.`;
  }
  if (WRITE.test(commandOf(hop)))
    return isVote ? t`${from} stores the vote in ${to} on ${node}.` : t`${from} writes to ${to} on ${node}.`;
  return t`${from} calls ${host} on port ${port}. It reaches ${to} on ${node}.`;
}

/** A task's container is named `SERVICE.SLOT.TASK_ID`; a global task has a node id in place of the slot. */
function taskOf({ workload, container }: HopEnd): string {
  if (workload.kind === 'container') return container;
  const slot = /\.(\d+)\.[a-z0-9]+$/.exec(container)?.[1];
  return slot === undefined ? workload.name : `${workload.name}.${slot}`;
}

/** The status of an HTTP answer, the rows or the error of a query, or the value that Redis returned. */
function gistOf({ status, answer }: { status: number; answer: string }): string {
  if (status > 0) return String(status);
  if (answer.startsWith('{"ok":false'))
    return /"message":"((?:\\.|[^"])*)/.exec(answer)?.[1]?.replaceAll('\\"', '"') ?? '';
  if (answer.startsWith('{')) return /"rows":\[(\[.*\])\]/.exec(answer)?.[1] ?? '';
  return answer
    .trim()
    .split('\r\n')
    .at(-1)!
    .replace(/^[:+-]/, '');
}
