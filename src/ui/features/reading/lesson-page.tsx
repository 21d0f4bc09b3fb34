/** A lesson as a static HTML page, with a figure in which the simulator replays the step that is being read. */
import { t } from '@lingui/core/macro';
import { ChevronUp, RotateCcw } from 'lucide-react';
import type { JSX } from 'react';
import type { Lesson } from '../../../course/format/lesson.ts';
import { readableSteps, simulatorAddress } from '../../../course/reading/readable.ts';
import type { RecordedLesson } from '../../../course/reading/recorded-lesson.ts';
import { type FigureScene, figureSceneOf } from '../../player/figure/figure-scene.ts';
import { RecordedPage } from './recorded-page.tsx';
import { StepContent } from './step-content.tsx';
import { TermList, termsOf } from './term-list.tsx';

interface Props {
  lesson: Lesson;
  recording: RecordedLesson;
  /** The title of its path. */
  path: string;
  previous?: Pick<Lesson, 'id' | 'title'>;
  next: Pick<Lesson, 'id' | 'title'>;
}

export function LessonPage({ lesson, recording, path, previous, next }: Props): JSX.Element {
  const terms = termsOf([lesson]);
  return (
    <main id="content" className="lesson">
      <hgroup>
        <p className="path">{path}</p>
        <h1>{lesson.title}</h1>
        <p className="about">{lesson.about}</p>
      </hgroup>
      <LiveFigure lesson={lesson} recording={recording} />
      <article>
        {readableSteps(lesson).map((step, index) => {
          const recorded = recording.steps[index];
          const scene = recorded ? figureSceneOf(lesson, index, recorded) : lastScene(lesson, recording);
          return (
            <section
              key={step.number}
              id={`step-${step.number}`}
              className="step"
              data-kind={step.kind}
              data-scene={JSON.stringify(scene)}
              data-caption={recorded ? undefined : t`Before the exercise`}
            >
              <h2 id={step.kind === 'recap' ? 'recap' : undefined} data-number={step.number}>
                <a href={`#step-${step.number}`}>{step.title}</a>
              </h2>
              <StepContent lessonId={lesson.id} step={step} recorded={recorded} />
              {recorded?.page && <RecordedPage {...recorded.page} />}
              <a className="try" href={simulatorAddress(lesson.id, step.number)}>
                {step.kind === 'challenge' ? t`Solve it in the simulator` : t`Try it from here`}
              </a>
            </section>
          );
        })}
        <footer>
          <nav className="neighbours" aria-label={t`Lessons`}>
            {previous && (
              <a rel="prev" href={`${previous.id}.html`}>
                {t`Back`} <strong>{previous.title}</strong>
              </a>
            )}
            <a rel="next" href={`${next.id}.html`}>
              {t`Next`} <strong>{next.title}</strong>
            </a>
          </nav>
          {terms.length > 0 && <TermList terms={terms} />}
        </footer>
      </article>
    </main>
  );
}

/** From the first challenge on, the figure stays at the end of the recording. */
function lastScene(lesson: Lesson, { steps }: RecordedLesson): FigureScene {
  const scene = figureSceneOf(lesson, steps.length - 1, steps.at(-1)!);
  const { ended } = scene.moments;
  return {
    ...scene,
    settings: { ...scene.settings, spotlight: [] },
    subject: { names: [] },
    moments: { began: ended, opened: ended, acted: ended, ended },
    request: undefined,
    canReplay: false,
  };
}

/**
 * Renders the figure with its iframe in a template, which `follow-reader.ts` instantiates. The URL has `simulate`,
 * because a page hosted by the `serve` or `watch` command would otherwise control that command's cluster.
 */
function LiveFigure({ lesson, recording }: Pick<Props, 'lesson' | 'recording'>): JSX.Element {
  return (
    <figure className="live">
      <div className="screen">
        <p>{t`Loading the live picture…`}</p>
        <template>
          <iframe
            title={t`Live picture`}
            src={`../?embed=lesson&simulate&paused#s=${recording.link}`}
            allow="fullscreen"
          />
        </template>
      </div>
      <figcaption>
        <button type="button" className="fold" aria-expanded="true" aria-label={t`Live picture`}>
          <ChevronUp size={18} />
        </button>
        <span className="moment" />
        <button type="button" className="replay" aria-label={t`Play this step`} hidden>
          <RotateCcw size={15} />
          <span>{t`Play this step`}</span>
        </button>
        <a className="try" href={`../?lesson=${lesson.id}`}>{t`Try it from here`}</a>
      </figcaption>
    </figure>
  );
}
