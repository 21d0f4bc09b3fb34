/** Lists the chapters of the course and their lessons, and marks the completed ones. */
import { t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import { incidentOfDay } from '../../../content/lessons/incidents/incident.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { usePanels } from '../../state/panels.ts';
import { chapters } from './course.ts';
import { beginIncident, beginLesson, useLesson } from './lesson-state.ts';
import { startPresenting } from './presenter/presenter-state.ts';
import { UserLessonList } from './user-lesson-list.tsx';

export default function ChooserDialog() {
  const { done, steps, points } = useLesson((state) => state.progress);
  const current = useLesson((state) => state.lesson?.id);
  const all = chapters.flatMap(({ lessons }) => lessons);
  const next = all.find(({ id }) => !done.includes(id));
  const total = all.length;
  const count = all.filter(({ id }) => done.includes(id)).length;
  return (
    <Dialog title={t`Learn`} onClose={() => usePanels.getState().set({ dialog: null })} width="w-[760px]">
      <p className="mb-4 text-t2">
        {t`Each lesson replaces the current cluster with its own. You run the commands, and the lesson checks the result.`}{' '}
        {count > 0 && t`You have completed ${count} of ${total}.`}
      </p>
      <p className="mb-4 flex flex-wrap gap-2">
        <Button onClick={() => document.getElementById('own-lessons')?.focus()}>{t`Your own lessons`}</Button>
        <Button onClick={startPresenting}>{t`Present to a class`}</Button>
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
                  className="flex w-full items-center gap-3 px-3 py-[7px] text-left hover:bg-raise aria-[current]:shadow-[inset_3px_0_0_var(--accent)] max-[720px]:min-h-11"
                >
                  <span aria-hidden="true" className="w-6 flex-none font-mono text-small text-t3">
                    {done.includes(lesson.id) ? (
                      <Check size={16} strokeWidth={2.5} className="text-accent" />
                    ) : (
                      `${chapterIndex + 1}.${index + 1}`
                    )}
                  </span>
                  <span className="min-w-0">
                    <span className="block font-semibold">
                      {lesson.title}
                      {done.includes(lesson.id) && <span className="sr-only"> {t`(done)`}</span>}
                      {!done.includes(lesson.id) && (steps[lesson.id] ?? 0) > 0 && (
                        <StepReached number={(steps[lesson.id] ?? 0) + 1} total={lesson.steps.length} />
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
      <Incidents fixed={done.filter((id) => id.startsWith('incident-')).length} points={points} />
      <UserLessonList />
    </Dialog>
  );
}

function StepReached({ number, total }: { number: number; total: number }) {
  return <span className="ml-2 text-caption font-normal text-t3">{t`Step ${number} of ${total}`}</span>;
}

const levels = [t`Easy incident`, t`Medium incident`, t`Hard incident`];

/** Offers generated troubleshooting exercises. */
function Incidents({ fixed, points }: { fixed: number; points: number }) {
  return (
    <section aria-labelledby="incidents">
      <h3 id="incidents" className="mb-1 flex items-baseline gap-2 font-[650]">
        {t`Incidents`}
        {fixed > 0 && (
          <span className="font-mono text-caption font-normal text-t3">{t`Fixed: ${fixed}. Points: ${points}.`}</span>
        )}
      </h3>
      <p className="mb-2 text-t2">
        {t`Something is broken, and you have to find and fix it. Harder incidents earn more points, which start to decrease after one minute of simulated time.`}
      </p>
      <div className="flex flex-wrap gap-2">
        <Button onClick={() => void beginIncident(undefined, incidentOfDay(Date.now()))}>
          {t`Incident of the day`}
        </Button>
        {levels.map((level, index) => (
          <Button key={level} onClick={() => void beginIncident(index + 1)}>
            {level}
          </Button>
        ))}
      </div>
    </section>
  );
}
