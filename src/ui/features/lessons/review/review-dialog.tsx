/** Asks missed questions again, each with the text that led to it. The cluster is not touched. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef, useState } from 'react';
import { blocksOf } from '../../../../course/format/lesson.ts';
import { isRight } from '../../../../course/grading/score.ts';
import { Button } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { accentNote } from '../../../components/surfaces.ts';
import { updateMissedQuestions } from '../../../player/play/lesson-record.ts';
import { shownAnswerOrder } from '../../../player/store/lesson-lookup.ts';
import { useLesson } from '../../../player/store/lesson-store.ts';
import { ContentBlock } from '../../../player/text/content-block.tsx';
import { closeDialog } from '../../../state/dialog.ts';
import { AnswerFeedback, QuestionCard } from '../question-card.tsx';
import { type MissedQuestion, questionsToReview } from './missed-questions.ts';
import '../../../player/store/whole-course.ts';

function nextRound(): MissedQuestion[] {
  const { progress, lesson } = useLesson.getState();
  return questionsToReview(progress.missed, lesson?.id);
}

export default function ReviewDialog(): JSX.Element {
  const [round, setRound] = useState(nextRound);
  /** Whether each question so far was answered correctly. */
  const [verdicts, setVerdicts] = useState<readonly boolean[]>([]);
  const question = round[verdicts.length];
  const [number, total, right] = [verdicts.length + 1, round.length, verdicts.filter(Boolean).length];
  const reviewMore = (): void => {
    setRound(nextRound());
    setVerdicts([]);
  };
  return (
    <Dialog title={t`Missed questions`} onClose={closeDialog} width="w-[520px]">
      {question ? (
        <ReviewQuestion
          key={number}
          question={question}
          label={t`Question ${number} of ${total}`}
          onNext={(wasRight) => setVerdicts([...verdicts, wasRight])}
        />
      ) : (
        <div className="space-y-3 text-large">
          <p role="status">
            {t`Correct: ${right} of ${total}.`}{' '}
            {right < total && t`The questions that you missed will return in a later review.`}
          </p>
          <div className="flex flex-wrap gap-2">
            <Button variant="primary" autoFocus onClick={closeDialog}>{t`Finish`}</Button>
            {nextRound().length > 0 && <Button onClick={reviewMore}>{t`Review more`}</Button>}
          </div>
        </div>
      )}
    </Dialog>
  );
}

interface ReviewQuestionProps {
  question: MissedQuestion;
  label: string;
  onNext: (wasRight: boolean) => void;
}

function ReviewQuestion({ question, label, onNext }: ReviewQuestionProps): JSX.Element {
  const { asked, lesson, step, predict } = question;
  const [answer, setAnswer] = useState<readonly number[]>();
  // A question can return many times, and its order must not be what the learner remembers.
  const [order] = useState(() => shownAnswerOrder(lesson, predict, { ...asked, attempt: Date.now() }));
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const { title } = lesson;
  const blocks = blocksOf(step);
  const questionAt = blocks.findIndex(({ kind }) => kind === 'question');
  const introBlocks = blocks.slice(0, questionAt).filter(({ kind }) => kind !== 'buttons');
  const choose = (chosen: readonly number[]): void => {
    setAnswer(chosen);
    updateMissedQuestions(asked, isRight(predict, chosen));
  };
  return (
    <div className="space-y-2.5 text-large wrap-anywhere">
      <h3 ref={heading} tabIndex={-1} data-begin-here="" className="font-bold outline-none">
        <span className="block text-small font-normal text-t2">{t`From the lesson “${title}”`}</span> {step.title}
      </h3>
      {[...introBlocks.entries()].map(([index, block]) => (
        <ContentBlock key={index} block={block} />
      ))}
      <QuestionCard {...{ label, predict, order, answer }} phase={answer ? 'judged' : 'open'} onAnswer={choose} />
      <div role="status" className="text-prominent">
        {answer && (
          <p className={accentNote}>
            <AnswerFeedback predict={predict} answer={answer} />
          </p>
        )}
      </div>
      {answer && (
        <Button variant="primary" autoFocus onClick={() => onNext(isRight(predict, answer))}>{t`Next`}</Button>
      )}
    </div>
  );
}
