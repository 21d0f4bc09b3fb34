/**
 * The strip that replaces the caption during a scene (scripted demo). It shows the step's question and then its answer,
 * or the caption of a request that is being followed. Its height is fixed, so the cluster view never shifts.
 */

import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { ExperimentButton } from '../../actions/experiment-button.tsx';
import { Alert } from '../../components/alert.tsx';
import { useFittedFontSize } from '../../components/use-fitted-font-size.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { useFollowed } from '../../state/followed.ts';
import { useStories } from '../../state/stories.ts';
import { AnsweredQuestion, OpenQuestion } from './answers.tsx';
import { showsAllControls, usePresenter } from './presenter-state.ts';
import './scene-band.css';

const FONT_SIZES = [21, 20, 19, 18, 17, 16, 15, 14, 13];

export default function SceneBand({ caption }: { caption: ReactNode }): JSX.Element | null {
  const { talk, positions, at, status, failure } = usePresenter();
  const hasAllControls = usePresenter(showsAllControls);
  const stepByStep = useStories((state) => state.stepByStep);
  const followed = useFollowed();
  const position = positions[at];
  const stop = position && talk?.stops[position.stop];
  if (!position || !stop) return null;
  // Behind a slide, the speaker can only improvise.
  const { title, predict } = stop.kind === 'scene' ? stop.scene.steps[position.step]! : { ...stop, predict: undefined };
  // The first case that applies wins: the usual caption while the speaker improvises or steps through captions, an
  // error, a followed request, the title of a step without a question, or the question.
  const content = (): JSX.Element => {
    if (status === 'improvising' || (status === 'playing' && stepByStep))
      return (
        <>
          {caption}
          <FittedText>
            {status === 'improvising' && <p className="text-[0.7em] text-t2">{t`Page Down returns to the scene.`}</p>}
          </FittedText>
        </>
      );
    if (failure)
      return (
        <FittedText>
          <Alert message={failure} className="text-danger" />
        </FittedText>
      );
    if (followed && !(predict && followed.step.kind === 'recap'))
      return (
        <>
          <FittedText>
            <h2 className="font-bold">{predict ? <InlineText text={predict.question} /> : title}</h2>
          </FittedText>
          {caption}
        </>
      );
    if (!predict)
      return (
        <>
          <FittedText>
            <h2 className="my-auto text-[1.3em] font-bold">{title}</h2>
          </FittedText>
          {hasAllControls && status === 'waiting' && caption}
        </>
      );
    if (position.phase === 'before' || status === 'playing')
      return (
        <FittedText>
          <OpenQuestion predict={predict} className="@min-[560px]:grid-cols-[repeat(auto-fit,minmax(150px,1fr))]" />
        </FittedText>
      );
    return (
      <div className="flex min-h-0 flex-1 *:min-w-0 @max-[640px]:flex-col">
        <FittedText>
          <AnsweredQuestion predict={predict} />
        </FittedText>
        <ExperimentButton predict={predict} isMain className="self-center pr-5" />
      </div>
    );
  };
  return (
    <section
      aria-label={t`Scene`}
      data-rehearsed={hasAllControls ? undefined : true}
      data-following={followed ? true : undefined}
      className="@container flex-none"
    >
      <div className="flex h-[112px] flex-col @max-[640px]:h-[164px]">{content()}</div>
    </section>
  );
}

function FittedText({ children }: { children: ReactNode }): JSX.Element {
  return (
    <div
      ref={useFittedFontSize(FONT_SIZES, children)}
      aria-live="polite"
      className="flex min-h-0 flex-1 flex-col gap-[0.2em] overflow-y-auto px-5 pt-1.5 pb-0.5 leading-[1.15] wrap-anywhere transition-none *:flex-none **:transition-none"
    >
      {children}
    </div>
  );
}
