/** A lesson on paper: the picture, text and commands of each chapter. It is hidden on screen. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode, Ref } from 'react';
import type { Block } from '../../../course/format/blocks.ts';
import { blocksOf, correctAnswers, type Lesson, type Prediction, type Step } from '../../../course/format/lesson.ts';
import { OUTPUT } from '../../../course/format/markdown/derived-parts.ts';
import { type Move, moveLabel, parseMove } from '../../../course/format/move.ts';
import { qrAddress } from '../../components/qr-code.ts';
import { well } from '../../components/surfaces.ts';
import { isLocal } from '../controls/link-notes.tsx';
import { ContentBlock } from '../text/content-block.tsx';
import { InlineText } from '../text/lesson-text.tsx';
import { hasRecordedOutput } from './lesson-address.ts';
import './printed-lesson.css';

interface Props {
  lesson: Lesson;
  /** The address of a picture of the cluster at the end of each step. */
  pictures: readonly string[];
  /** The link that opens the lesson. */
  address: string;
  ref: Ref<HTMLElement>;
}

const letterOf = (index: number): string => String.fromCharCode(65 + index);

export function PrintedLesson({
  lesson: { title, about, steps, pass, source = '' },
  pictures,
  address,
  ref,
}: Props): JSX.Element {
  const code = isLocal(address) ? null : qrAddress(address);
  const answers = steps.flatMap(({ predict }, index) =>
    predict ? `${index + 1}: ${correctAnswers(predict).map(letterOf).join(', ')}` : [],
  );
  return (
    <article ref={ref} data-printed data-theme="light" className="hidden text-body text-t1 print:block">
      <h1 className="text-title font-bold">{title}</h1>
      {about && <p className="text-t2">{about}</p>}
      {[...steps.entries()].map(([index, step]) => (
        // The picture at the end of an exercise would show its solution.
        <Chapter
          key={index}
          number={index + 1}
          step={step}
          omitsOutput={hasRecordedOutput(source)}
          picture={pictures[isExercise(step) ? index - 1 : index]}
        />
      ))}
      <footer className="mt-6 break-inside-avoid space-y-3">
        {answers.length > 0 && pass === undefined && (
          <p>
            <b>{t`Answers`}</b> {answers.join(' · ')}
          </p>
        )}
        {code && (
          <figure className="flex items-center gap-4">
            <img alt={t`QR code of the link`} src={code} className="size-[65mm]" />
            <figcaption>{t`Scan the code to play this lesson in a browser.`}</figcaption>
          </figure>
        )}
      </footer>
    </article>
  );
}

const isExercise = ({ kind }: Step): boolean => kind === 'challenge';

function Chapter(props: { number: number; step: Step; picture?: string; omitsOutput: boolean }): JSX.Element {
  const { number, step, picture, omitsOutput } = props;
  const { title, predict, run = [], goals = [] } = step;
  const content = (block: Block): ReactNode => {
    if (block.kind === 'buttons') return <Actions moves={block.moves} />;
    if (block.kind === 'question') return predict && <Question predict={predict} />;
    return omitsOutput && block.kind === 'code' && block.language === OUTPUT ? null : <ContentBlock block={block} />;
  };
  return (
    <section className="mt-5 break-inside-avoid space-y-2">
      <h2 className="text-large font-bold">{`${number}. ${title}`}</h2>
      {picture && <img alt="" src={picture} className="w-full rounded-control border border-line" />}
      {!isExercise(step) && <Actions moves={run.map(parseMove)} />}
      {[...blocksOf(step).entries()].map(([index, block]) => (
        <div key={index} className="empty:hidden">
          {content(block)}
        </div>
      ))}
      {isExercise(step) && (
        <ul className="list-[square] pl-5">
          {goals.map(({ say }) => (
            <li key={say}>
              <InlineText text={say} />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Actions({ moves }: { moves: readonly Move[] }): JSX.Element | null {
  const actions = moves.filter(({ kind }) => kind !== 'wait');
  if (actions.length === 0) return null;
  return (
    <div className={`${well} px-2.5 py-1.5 text-small`}>
      {[...actions.entries()].map(([index, move]) =>
        move.kind === 'command' ? (
          <p key={index} translate="no" className="pl-4 -indent-4 font-mono whitespace-pre-wrap wrap-anywhere">
            <span className="text-t2">{`${move.host} $ `}</span>
            {move.command}
          </p>
        ) : (
          <p key={index} className="italic">
            {moveLabel(move)}
          </p>
        ),
      )}
    </div>
  );
}

function Question({ predict: { question, answers } }: { predict: Prediction }): JSX.Element {
  return (
    <>
      <p className="font-semibold">
        <InlineText text={question} />
      </p>
      <ol className="list-[upper-alpha] pl-6">
        {[...answers.entries()].map(([index, answer]) => (
          <li key={index}>
            <InlineText text={answer} />
          </li>
        ))}
      </ol>
    </>
  );
}
