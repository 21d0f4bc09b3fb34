/** The course: chapters, their lessons, and which of them have been done. */
import { t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import { chapters } from '../../../scenarios/lessons/course.ts';
import { incidentOfDay } from '../../../scenarios/lessons/incidents.ts';
import { Dialog } from '../../components/dialog.tsx';
import { usePanels } from '../../state/panels.ts';
import { beginIncident, beginLesson, useLesson } from './lesson-state.ts';
import { OwnLessons } from './own-section.tsx';
import { startPresenting } from './presenter/presenter-state.ts';

export default function ChooserDialog() {
  const { done, steps, points } = useLesson((state) => state.progress);
  const current = useLesson((state) => state.lesson?.id);
  const all = chapters.flatMap(({ lessons }) => lessons);
  const next = all.find(({ id }) => !done.includes(id));
  const count = all.filter(({ id }) => done.includes(id)).length;
  return (
    <Dialog title={t`Learn`} onClose={() => usePanels.getState().set({ dialog: null })} width="w-[760px]">
      <p className="mb-4 text-t2">
        {t`Each lesson has its own swarm, and ends the present world. You do things; the lesson looks at what comes of them.`}
        {count > 0 && t` Done: ${count} of ${all.length}.`}
      </p>
      <p className="mb-4 flex flex-wrap gap-2">
        <button
          type="button"
          onClick={() => document.getElementById('own-lessons')?.focus()}
          className="h-9 rounded-control border border-line2 px-3 hover:bg-raise max-[720px]:h-11"
        >
          {t`Your own lessons`}
        </button>
        <button
          type="button"
          onClick={startPresenting}
          className="h-9 rounded-control border border-line2 px-3 hover:bg-raise max-[720px]:h-11"
        >
          {t`Present to a class`}
        </button>
      </p>
      {chapters.map((chapter, chapterIndex) => (
        <section key={chapter.id} aria-labelledby={`chapter-${chapter.id}`} className="mb-4">
          <h3 id={`chapter-${chapter.id}`} className="mb-1 flex items-baseline gap-2 font-[650]">
            {chapter.title}
            <span className="font-mono text-caption font-normal text-t3">
              {chapter.lessons.filter(({ id }) => done.includes(id)).length}/{chapter.lessons.length}
            </span>
          </h3>
          <ul className="border-t border-line">
            {chapter.lessons.map((lesson, index) => (
              <li key={lesson.id} className="border-b border-line">
                <button
                  type="button"
                  data-begin-here={lesson === next ? '' : undefined}
                  aria-current={lesson.id === current ? 'true' : undefined}
                  onClick={() => void beginLesson(lesson)}
                  className="flex w-full items-center gap-3 px-3 py-[7px] text-left hover:bg-raise aria-[current]:shadow-[inset_3px_0_0_var(--t1)] max-[720px]:min-h-11"
                >
                  <span aria-hidden="true" className="w-6 flex-none font-mono text-small text-t3">
                    {done.includes(lesson.id) ? (
                      <Check size={16} strokeWidth={2.5} className="text-t1" />
                    ) : (
                      `${chapterIndex + 1}.${index + 1}`
                    )}
                  </span>
                  <span className="min-w-0">
                    <span className="block font-semibold">
                      {lesson.title}
                      {done.includes(lesson.id) && <span className="sr-only"> {t`(done)`}</span>}
                      {!done.includes(lesson.id) && (steps[lesson.id] ?? 0) > 0 && (
                        <span className="ml-2 text-caption font-normal text-t3">
                          {t`came to step`} {(steps[lesson.id] ?? 0) + 1} {t`of`} {lesson.steps.length}
                        </span>
                      )}
                    </span>
                    <span className="block text-small text-t2">{lesson.about}</span>
                  </span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
      <Incidents mended={done.filter((id) => id.startsWith('incident-')).length} points={points} />
      <OwnLessons />
    </Dialog>
  );
}

const levels = [t`easy`, t`harder`, t`hard`];

/** Exercises without an end: something is broken, and nobody says what. */
function Incidents({ mended, points }: { mended: number; points: number }) {
  const button = 'h-9 rounded-control border border-line2 px-3 text-t1 hover:bg-raise max-[720px]:h-11';
  return (
    <section aria-labelledby="incidents">
      <h3 id="incidents" className="mb-1 flex items-baseline gap-2 font-[650]">
        {t`Incidents`}
        {mended > 0 && (
          <span className="font-mono text-caption font-normal text-t3">
            {mended} {t`mended,`} {points} {t`points`}
          </span>
        )}
      </h3>
      <p className="mb-2 text-t2">
        {t`Something is broken, and nobody says what. Find it and mend it. Harder ones bring more points; after a minute of virtual time they begin to melt.`}
      </p>
      <div className="flex flex-wrap gap-2">
        <button
          type="button"
          className={button}
          onClick={() => void beginIncident(undefined, incidentOfDay(Date.now()))}
        >
          {t`The one of today`}
        </button>
        {levels.map((level, index) => (
          <button key={level} type="button" className={button} onClick={() => void beginIncident(index + 1)}>
            {t`Any,`} {level}
          </button>
        ))}
      </div>
    </section>
  );
}
