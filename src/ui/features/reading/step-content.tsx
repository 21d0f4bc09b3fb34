/** A step of a static lesson page: its text, its actions with recorded output, and its question and answer. */
import { t } from '@lingui/core/macro';
import { Clock3, Send, Users, Zap } from 'lucide-react';
import type { JSX } from 'react';
import { correctAnswers, type Prediction } from '../../../course/format/lesson.ts';
import { readInline } from '../../../course/format/markdown/read-inline.ts';
import { type Move, moveLabel } from '../../../course/format/move.ts';
import type { ReadableStep } from '../../../course/reading/readable.ts';
import type { RecordedMove, RecordedStep } from '../../../course/reading/recorded-lesson.ts';
import { answerOrder } from '../../../course/steps/answer-order.ts';
import { CodeText, Listing, PlainBlock, PlainText } from './plain-block.tsx';

interface Props {
  lessonId: string;
  step: ReadableStep;
  recorded: RecordedStep | undefined;
}

export function StepContent({ lessonId, step: { blocks, predict, number }, recorded }: Props): JSX.Element {
  // Each block of buttons takes its recorded moves from this list. Output after the question is folded, as it could
  // give the answer away.
  const remainingMoves = [...(recorded?.solution ?? [])];
  const questionAt = predict ? blocks.findIndex(({ kind }) => kind === 'question') : blocks.length;
  const lastButtons = blocks.findLastIndex(({ kind }) => kind === 'buttons');
  // A solution can do more than the buttons, such as what the text asks the learner to click.
  const takeRecordedMoves = (moves: readonly Move[], isLast: boolean): RecordedMove[] =>
    recorded
      ? remainingMoves.splice(0, isLast ? remainingMoves.length : moves.length)
      : moves.map((move) => ({ move, output: [] }));
  const content = [...blocks.entries()].map(([index, block]) => {
    if (block.kind === 'buttons')
      return (
        <Actions
          key={index}
          moves={takeRecordedMoves(block.moves, index === lastButtons)}
          isFolded={index > questionAt}
        />
      );
    if (block.kind !== 'question' || !predict) return <PlainBlock key={index} block={block} />;
    const order = answerOrder(predict.answers.length, { lesson: lessonId, attempt: 0, step: number - 1 });
    return <Question key={index} predict={predict} order={order} />;
  });
  const opening = recorded?.opening.filter(({ move }) => move.kind === 'command') ?? [];
  return (
    <>
      <Actions moves={opening} isFolded={false} />
      {content}
      <Actions moves={remainingMoves} isFolded={predict !== undefined} />
    </>
  );
}

const ICONS = { fault: Zap, wait: Clock3, request: Send, clients: Users };

function Actions({ moves, isFolded }: { moves: readonly RecordedMove[]; isFolded: boolean }): JSX.Element[] {
  return [...moves.entries()].map(([index, { move, output }]) => {
    if (move.kind !== 'command') {
      const Icon = ICONS[move.kind];
      return (
        <p key={index} className="action" data-kind={move.kind}>
          <Icon size={16} /> {moveLabel(move)}
        </p>
      );
    }
    const text = output.join('\n').trimEnd();
    // Output with a gap of three spaces is taken for a table, whose columns must stay aligned. Other output wraps.
    const outputListing = text && (
      <Listing>
        <samp className={/\S {3,}\S/.test(text) ? undefined : 'wraps'}>{text}</samp>
      </Listing>
    );
    return (
      <div key={index} className="command">
        <p translate="no">
          <span className="prompt">{move.host}$ </span>
          <kbd>
            <CodeText text={move.command} />
          </kbd>
        </p>
        {outputListing && isFolded ? (
          <details>
            <summary>{t`Show the output`}</summary>
            {outputListing}
          </details>
        ) : (
          outputListing
        )}
      </div>
    );
  });
}

function Question({ predict, order }: { predict: Prediction; order: readonly number[] }): JSX.Element {
  const { question, answers, feedback, because } = predict;
  const correctIndexes = order.filter((index) => correctAnswers(predict).includes(index));
  const reasons = new Set(correctIndexes.map((index) => feedback?.[index] || because));
  return (
    <div className="question">
      <p>
        <strong>
          <PlainText text={readInline(question)} />
        </strong>
      </p>
      <ol type="A">
        {order.map((index) => (
          <li key={index}>
            <PlainText text={readInline(answers[index]!)} />
          </li>
        ))}
      </ol>
      <details>
        <summary>{t`Show the answer`}</summary>
        <ol type="A">
          {correctIndexes.map((index) => (
            <li key={index} value={order.indexOf(index) + 1}>
              <PlainText text={readInline(answers[index]!)} />
            </li>
          ))}
        </ol>
        <p>
          <PlainText text={readInline([...reasons].join(' '))} />
        </p>
      </details>
    </div>
  );
}
