/**
 * Describes an event for the user, as a `lead` sentence and an optional `rest`: "node2 won the election in term 3." and
 * "It got 2 of 3 votes, ...". The tables in `sentences/` have one function per kind of event, which gets the payload
 * and the names of the objects involved. The compiler rejects a kind without a sentence.
 */
import { t } from '@lingui/core/macro';
import { type CaptionText, captionLines } from '../../diagnosis/words/wording.ts';
import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { EventKind, EventOf, TraceEvent } from '../../protocol/events.ts';
import { type NameLookup, type SentenceTable, subjectsOf } from './event-subjects.ts';
import { inputSentences } from './sentences/inputs.ts';
import { networkSentences } from './sentences/network.ts';
import { nodeSentences } from './sentences/nodes.ts';
import { raftSentences } from './sentences/raft.ts';
import { runtimeSentences } from './sentences/runtime.ts';
import { serviceSentences } from './sentences/services.ts';
import { swarmSentences } from './sentences/swarm.ts';
import { taskSentences } from './sentences/tasks.ts';
import { trafficSentences } from './sentences/traffic.ts';

const sentences: SentenceTable<EventPayloads> = {
  ...inputSentences,
  ...raftSentences,
  ...nodeSentences,
  ...swarmSentences,
  ...serviceSentences,
  ...taskSentences,
  ...runtimeSentences,
  ...networkSentences,
  ...trafficSentences,
};

export const eventKinds = Object.keys(sentences) as readonly EventKind[];

/** Describes an event. A change that the leader could not commit is quoted as a mere proposal. */
export function sentenceOf<Kind extends EventKind>(event: TraceEvent & EventOf<Kind>, names: NameLookup): CaptionText {
  const { kind, data }: EventOf<Kind> = event;
  const subjects = subjectsOf(event, names);
  const sentence = sentences[kind](data, subjects);
  if (!names.isUncommitted?.(event)) return sentence;
  const [{ host }, change] = [subjects, plainText(sentence)];
  return captionLines(
    t`${host} proposed a change, but could not commit it.`,
    t`Proposed: “${change}”`,
    t`It takes effect only if a leader commits it later.`,
  );
}

/** Returns both parts of the sentence as plain text. */
export const sentenceText = (event: TraceEvent, names: NameLookup): string => plainText(sentenceOf(event, names));

const plainText = ({ lead, rest }: CaptionText): string => (rest ? `${lead} ${rest}` : lead);
