/** The tab Why: the chain of causes of the selected thing's last event, and the scheduler's own explanation where it decided. */
import { t } from '@lingui/core/macro';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { EventId, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import { lookAt } from '../../actions/time-control.ts';
import { namesOf } from '../../narration/facts.ts';
import { laneOf } from '../../narration/lanes.ts';
import { RuleLine } from '../../narration/rule-line.tsx';
import { isTold, sentenceOf } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { eventWithId } from '../../state/event-log.ts';
import { useThrottled } from '../../state/hooks.ts';
import { useWatched } from '../../state/watched.ts';
import { fetchEvents } from '../../state/worker-client.ts';
import { eventsShown, subscribeToEvents, useWorld } from '../../state/world.ts';
import { Decision } from './decision.tsx';
import { type Question, questionsOf } from './questions.ts';
import { ElectionReceipt, UpdateReceipt } from './receipts.tsx';
import { type Inspected, objectsOf } from './subject.ts';
import { mergeChains, walkCauses, withDecision, withoutSmallSteps } from './why-chain.ts';

export function Why({ inspected }: { inspected: Inspected }) {
  const { own, questions, isAsked } = useQuestions(inspected);
  const [asked, setAsked] = useState('');
  const question = questions.find((one) => one.question === asked) ?? questions[0];
  const others = questions.filter((one) => one !== question);
  const watched = useWatched();
  // That nothing has happened is said when the answer is there.
  if (!question && !isAsked) return null;
  if (!question)
    return (
      <p className="text-t2">
        {watched
          ? t`Nothing has happened to it since the connection.`
          : t`Nothing has happened to it since the world began.`}
      </p>
    );
  return (
    <>
      <Answer question={question} own={inspected.kind === 'task' ? own : noEvents} />
      {inspected.kind === 'service' && <UpdateReceipt service={inspected.service} own={own} />}
      {others.length > 0 && (
        <section aria-label={t`Other questions`} className="mt-4 border-t border-line pt-3">
          {others.map((one) => (
            <button
              key={one.question}
              type="button"
              onClick={() => setAsked(one.question)}
              className="block w-full py-1 text-left text-body underline decoration-line2 underline-offset-2 hover:decoration-t1 max-[720px]:min-h-11"
            >
              {one.question}
            </button>
          ))}
        </section>
      )}
    </>
  );
}

/** A question with the chain that answers it. `own`: events of a task, whose decision belongs to its story. */
export function Answer({ question, own }: { question: Question; own: readonly TraceEvent[] }) {
  const chain = useChain(own, question);
  const decision = chain.findLast((event) => event.kind === 'scheduler.decision' || event.kind === 'scheduler.unfit');
  // Whoever asks for a leader, or about a vote, wants to see the votes.
  const isOfElection = [question.event, ...question.also].some(({ kind }) => /^(raft|manager\.leader)\./.test(kind));
  const election = isOfElection
    ? [question.event, ...question.also.toReversed(), ...chain.toReversed()].find(({ kind }) =>
        /^raft\.(vote|leader|election\.started)$/.test(kind),
      )
    : undefined;
  return (
    <>
      <h3 className="text-heading font-[650]">{question.question}</h3>
      <Chain chain={chain} ends={new Set([question.event, ...question.also].map(({ id }) => id))} />
      {question.facts.map((fact) => (
        <p key={fact} className="mt-2 border-l-2 border-t1 pl-3 text-body">
          {fact}
        </p>
      ))}
      {decision ? <Decision event={decision} /> : election ? <ElectionReceipt event={election} /> : null}
      {!decision && !election && <RuleLine event={question.event} />}
    </>
  );
}

const noEvents: readonly TraceEvent[] = [];

interface Questions {
  /** Events of the thing, as far as its questions go. */
  own: readonly TraceEvent[];
  questions: readonly Question[];
  /** The worker has told what it knows of the thing. */
  isAsked: boolean;
}

function useQuestions(inspected: Inspected): Questions {
  const objects = inspected.kind === 'event' ? [] : objectsOf(inspected);
  const key = inspected.kind === 'event' ? `event:${inspected.event.id}` : `${inspected.kind} ${objects.join(' ')}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for `objects`, which is a new array each time.
  const readNewest = useCallback(() => newestAbout(eventsShown(useWorld.getState()), objects), [key]);
  const newest = useThrottled(subscribeToEvents, readNewest, 300);
  const [own, setOwn] = useState<{ key: string; events: readonly TraceEvent[] }>({ key: '', events: noEvents });
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` and `newest` stand for the thing and its news.
  useEffect(() => {
    let current = true;
    void Promise.all(objects.map((object) => fetchEvents({ object, limit: mostOwn }))).then((lists) => {
      const known = new Map(lists.flat().map((event) => [event.id, event]));
      const events = [...known.values()].sort((a, b) => a.id - b.id);
      if (current) setOwn({ key, events });
    });
    return () => {
      current = false;
    };
  }, [key, newest]);
  const events = own.key === key ? own.events : noEvents;
  // The thing's row is new whenever it has changed; what depends on others' rows is asked again with the next event.
  const questions = useMemo(() => {
    const state = useWorld.getState();
    if (!state.snapshot) return [];
    void newest;
    return questionsOf(inspected, { snapshot: state.snapshot, events: eventsShown(state), own: events });
  }, [inspected, events, newest]);
  return { own: events, questions, isAsked: own.key === key };
}

/** Most events of one thing that its question is answered from. */
const mostOwn = 4000;

/** Id of the newest event about a thing that the page remembers; what was lost on the way is no news. */
function newestAbout(list: readonly TraceEvent[], objects: readonly ObjectRef[]): EventId {
  // The swarm as a whole has no name in events: all of Raft is about it.
  const isAbout = (event: TraceEvent) =>
    objects.length === 0 ? laneOf(event.kind) === 'raft' : event.objects.some((ref) => objects.includes(ref));
  for (let index = list.length - 1; index >= Math.max(0, list.length - 2000); index--) {
    const event = list[index] as TraceEvent;
    if (isTold(event) && isAbout(event)) return event.id;
  }
  return 0;
}

/** An event by id: remembered, or asked for. */
async function findEvent(id: EventId): Promise<TraceEvent | null> {
  const remembered = eventWithId(useWorld.getState().events.list, id);
  if (remembered) return remembered;
  const [found] = await fetchEvents({ from: id, limit: 1 });
  return found?.id === id ? found : null;
}

/** What led to an answer; of a task with the decision where it goes. */
function useChain(own: readonly TraceEvent[], { event, also }: Question): TraceEvent[] {
  const [chain, setChain] = useState<TraceEvent[]>([]);
  const key = [event, ...also].map(({ id }) => id).join(' ');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for the ends.
  useEffect(() => {
    let current = true;
    void Promise.all([event, ...also].map((end) => walkCauses(end, findEvent))).then(([main = [], ...others]) => {
      if (current) setChain(mergeChains([withDecision(main, own), ...others]));
    });
    return () => {
      current = false;
    };
  }, [key, own]);
  return chain;
}

function Chain({ chain, ends }: { chain: TraceEvent[]; ends: ReadonlySet<EventId> }) {
  const [showsAll, setShowsAll] = useState(false);
  const watched = useWatched();
  const first = chain[0];
  const told = withoutSmallSteps(chain, (event) => ends.has(event.id) || isTold(event));
  const steps = showsAll ? chain : told;
  const hidden = chain.length - told.length;
  return (
    <>
      <ol className="why-chain mt-3">
        {first && first.cause === 0 && !isInput(first) && first.id > 1 && !watched && (
          <li data-root>
            <time className="absolute top-0 left-0 w-[70px] text-right text-caption leading-[19px] text-t3">
              {timeText(0)}
            </time>
            {t`The world begins`}
          </li>
        )}
        {steps.map((event, index) => (
          <Step key={event.id} event={event} isEnd={index === steps.length - 1} />
        ))}
      </ol>
      {watched && first?.cause === 0 && (
        <p className="mt-3 text-small text-t3">{t`What a real swarm does not tell ends the chain here.`}</p>
      )}
      {hidden > 0 && (
        <button
          type="button"
          aria-expanded={showsAll}
          onClick={() => setShowsAll(!showsAll)}
          className="ml-24 block text-left text-small text-t3 underline decoration-dotted underline-offset-2 hover:text-t1"
        >
          {showsAll ? t`Hide the small steps` : t`Show ${hidden} small ${hidden === 1 ? t`step` : t`steps`} between`}
        </button>
      )}
    </>
  );
}

const isInput = (event: TraceEvent) => event.kind.startsWith('input.');

function Step({ event, isEnd }: { event: TraceEvent; isEnd: boolean }) {
  const { lead, rest } = sentenceOf(event, namesOf(useWorld.getState().snapshot));
  return (
    <li data-root={isInput(event) ? '' : undefined} data-end={isEnd ? '' : undefined}>
      <button
        type="button"
        aria-label={t`Show the moment ${timeText(event.at)}`}
        title={t`Show this moment`}
        onClick={() => void lookAt({ event: event.id })}
        className="absolute top-0 left-0 w-[70px] text-right font-mono text-caption leading-[19px] text-t3 underline decoration-transparent underline-offset-2 hover:text-t1 hover:decoration-t1"
      >
        {timeText(event.at)}
      </button>
      <button
        type="button"
        onClick={() => useWorld.getState().select(`event:${event.id}`)}
        className="text-left underline-offset-2 hover:underline"
      >
        {isInput(event) || isEnd ? <b className="text-t1">{lead}</b> : lead} {rest}
      </button>
    </li>
  );
}
