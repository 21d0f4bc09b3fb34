/** The inspector's Why tab: the object's problems, and a question with its answer and the events that led to it. */

import { t } from '@lingui/core/macro';
import { ChevronRight } from 'lucide-react';
import { findingsAbout, type Inspected } from '../../../diagnosis/why/inspected.ts';
import { answeringEvent } from '../../../diagnosis/why/questions/question.ts';
import type { Question } from '../../../diagnosis/why/questions/questions.ts';
import { reasonsAbout } from '../../../diagnosis/why/reasons-about.ts';
import { mergeChains, walkCauses, withDecision } from '../../../diagnosis/why/why-chain.ts';
import { type EventId, isKind, type TraceEvent } from '../../../protocol/events.ts';
import { well } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { nameLookupOf } from '../../narration/event-subjects.ts';
import { RuleLine } from '../../narration/rule-line.tsx';
import { sentenceOf, sentenceText } from '../../narration/sentences.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { eventWithId } from '../../state/event-log.ts';
import { currentFindings, useHelpLimits } from '../../state/findings.ts';
import { fetchEvents } from '../../state/worker-client.ts';
import { CauseChain } from './cause-chain.tsx';
import { ElectionTable, placementAnswer, SchedulerDecision, UpdateTable } from './evidence.tsx';
import { FindingList } from './finding-list.tsx';
import { ReasonList } from './reason-list.tsx';
import { useLoaded } from './use-loaded.ts';
import type { QuestionState } from './use-questions.ts';

const noEvents: readonly TraceEvent[] = [];

interface WhyProps {
  inspected: Inspected;
  known: QuestionState;
  /** The question that the user chose. If it no longer applies, the first (most urgent) one is answered. */
  asked: string;
  onAsk(question: string): void;
}

export function Why({ inspected, known: { own, questions, isLoaded }, asked, onAsk }: WhyProps) {
  const question = questions.find((one) => one.question === asked) ?? questions[0];
  const hasWholeHistory = useCapability('wholeHistory');
  const findings = currentFindings();
  const objectFindings = findingsAbout(inspected, findings);
  const reasons = reasonsAbout(inspected, useCluster.getState().snapshot);
  if (!isLoaded) return null;
  if (!question && objectFindings.length + reasons.waits.length + reasons.decisions.length === 0)
    return (
      <p className="text-t2">
        {hasWholeHistory ? t`The log has no events about it.` : t`Nothing has happened to it since the page connected.`}
      </p>
    );
  const problems = <FindingList own={objectFindings} findings={findings} />;
  const isAsked = question?.question === asked;
  return (
    <>
      {!isAsked && problems}
      {question && <Answer question={question} own={inspected.kind === 'task' ? own : noEvents} />}
      {isAsked && <div className="mt-3 empty:hidden">{problems}</div>}
      <ReasonList {...reasons} />
      {inspected.kind === 'service' && <UpdateTable service={inspected.service} own={own} />}
      <QuestionList name={t`Other questions`} questions={questions.filter((one) => one !== question)} onAsk={onAsk} />
    </>
  );
}

interface QuestionListProps {
  name: string;
  questions: readonly Question[];
  onAsk(question: string): void;
  /** Shows the last step of the first question's answer. */
  previewsFirst?: boolean;
}

export function QuestionList({ name, questions, onAsk, previewsFirst = false }: QuestionListProps) {
  if (questions.length === 0) return null;
  const { snapshot, events } = useCluster.getState();
  const names = nameLookupOf(snapshot, events.list);
  return (
    <section aria-label={name} className={`mt-3 divide-y divide-line overflow-hidden ${well}`}>
      {questions.map(({ question, event, isProblem }, index) => (
        <button
          key={question}
          type="button"
          onClick={() => onAsk(question)}
          className="flex w-full items-center gap-2 px-3 py-2 text-left text-body -outline-offset-2 hover:bg-raise phone:min-h-11"
        >
          <span className="min-w-0 flex-1 wrap-anywhere">
            <span className="block font-semibold text-accent">{question}</span>
            {previewsFirst && index === 0 && isProblem && (
              <span className="block text-small text-t2">{sentenceText(event, names)}</span>
            )}
          </span>
          <ChevronRight size={16} aria-hidden="true" className="flex-none text-t3" />
        </button>
      ))}
    </section>
  );
}

/**
 * Shows a question with its answer. For a task, `own` holds its events, so that its placement joins the chain. Below
 * the chain comes the election if the question is about leadership, or else the scheduler's decision.
 */
export function Answer({ question, own }: { question: Question; own: readonly TraceEvent[] }) {
  const chain = useChain(own, question);
  const hidesRemedy = useHelpLimits((state) => state.areHidden);
  const facts = question.remedy && !hidesRemedy ? [...question.facts, question.remedy] : question.facts;
  const answer = answeringEvent(question);
  const explainedEvents = [question.event, ...question.also];
  // Other tasks' decisions are skipped: the chain of an unscheduled task can include its predecessor's placement.
  const task = question.event.objects.find((object) => object.startsWith('task:'));
  const isForTask = own.length > 0;
  const decision = chain
    .filter(isKind('scheduler.decision', 'scheduler.unfit'))
    .findLast(({ id, objects }) => (isForTask ? eventWithId(own, id) : !task || objects.includes(task)));
  const isAboutDecision = decision && (isForTask || decision.id === question.event.id);
  const isAboutLeadership =
    question.event.kind !== 'node.state' &&
    explainedEvents.some(({ kind }) => kind.startsWith('raft.') || kind.startsWith('manager.leader.'));
  const nearestFirst = [question.event, ...question.also.toReversed(), ...chain.toReversed()];
  const election = isAboutLeadership
    ? nearestFirst.find(isKind('raft.vote', 'raft.leader', 'raft.election.started'))
    : undefined;
  return (
    <>
      <h3 className="text-large font-[650] wrap-anywhere">{question.question}</h3>
      {answer && <AnswerSentence event={answer} />}
      {facts.length > 0 && (
        <p className="mt-1 text-body wrap-anywhere">
          <WithCode text={facts.join(' ')} />
        </p>
      )}
      <CauseChain chain={chain} ends={new Set(explainedEvents.map(({ id }) => id))} />
      {election ? (
        <ElectionTable event={election} />
      ) : (
        decision && <SchedulerDecision key={decision.id} event={decision} />
      )}
      <RuleLine event={election ?? (isAboutDecision ? decision : question.event)} />
    </>
  );
}

function AnswerSentence({ event }: { event: TraceEvent }) {
  const { snapshot, events } = useCluster.getState();
  const { lead, rest } = placementAnswer(event) ?? sentenceOf(event, nameLookupOf(snapshot, events.list));
  return (
    <p data-answer className={`mt-1.5 ${well} px-3 py-2 text-body wrap-anywhere`}>
      <b className="font-[650]">{lead}</b> {rest}
    </p>
  );
}

/** Looks an event up in the page's log, then in the worker's longer one. */
async function findEvent(id: EventId): Promise<TraceEvent | null> {
  const local = eventWithId(useCluster.getState().events.list, id);
  if (local) return local;
  const [found] = await fetchEvents({ from: id, limit: 1 });
  return found?.id === id ? found : null;
}

/** Returns the events that led to the question's `event` and to its further ones (`also`). Empty while they load. */
function useChain(own: readonly TraceEvent[], { event, also }: Question): TraceEvent[] {
  const ends = [event, ...also];
  const load = async (): Promise<TraceEvent[]> => {
    const log = useCluster.getState().events.list;
    const [main = [], ...others] = await Promise.all(ends.map((end) => walkCauses(end, findEvent, log)));
    return mergeChains([withDecision(main, own), ...others]);
  };
  return useLoaded(load, [ends.map(({ id }) => id).join(' '), own]) ?? [];
}
