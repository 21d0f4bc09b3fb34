/** The lists of the course map: a chapter with its lessons and its test, or the troubleshooting exercises. */

import { t } from '@lingui/core/macro';
import { Circle, CircleCheck, CircleDotDashed, Flag, Wrench } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import type { LessonSummary } from '../../../../course/format/markdown/read-summary.ts';
import { incidentOfDay } from '../../../../course/incidents/incident.ts';
import { isChapterTest } from '../../../../course/outline.ts';
import { listRow } from '../../../components/control-classes.ts';
import { PictureCard } from '../../../components/picture-card.tsx';
import { useTooltip } from '../../../components/tooltip.tsx';
import { beginIncident } from '../../../player/play/lesson-controller.ts';
import { continueLesson, returnToLesson, useRunningLesson } from '../../../player/play/open-lesson.ts';
import type { CourseChapter } from '../../../player/store/course.ts';
import { type LessonStatus, lessonStatusOf, pathProgress } from '../../../player/store/course-progress.ts';
import { levelNames } from '../../../player/store/incident-levels.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { durationText } from '../../../player/text/duration-text.ts';
import { PHONE } from '../../../state/breakpoints.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useMedia } from '../../../state/hooks.ts';

const ROW = `${listRow} flex w-full flex-wrap items-start gap-x-1.5 px-1.5 py-[3px] aria-[current]:bg-accent-soft phone:py-1.5`;

export function ChapterList({ chapter, progress }: { chapter: CourseChapter; progress: Progress }): JSX.Element {
  const { done, total } = pathProgress(chapter.lessons, progress);
  return (
    <List title={chapter.title} note={`${done}/${total}`}>
      {chapter.lessons.map((lesson) => (
        <LessonRow key={lesson.id} lesson={lesson} progress={progress} />
      ))}
    </List>
  );
}

export function IncidentList({ progress: { done, points } }: { progress: Progress }): JSX.Element {
  const fixed = done.filter((id) => id.startsWith('incident-')).length;
  const note = fixed > 0 ? t`Fixed: ${fixed}. Points: ${points}.` : t`Find and fix a fault. Be quick for more points.`;
  // Row 0 is the exercise of the day, and the other rows are the levels from 1 on.
  const begin = (level: number): Promise<void> =>
    level > 0 ? beginIncident(level) : beginIncident(undefined, incidentOfDay(Date.now()));
  return (
    <List title={t`Troubleshooting exercises`} note={note}>
      {[t`Exercise of the day`, ...levelNames].map((name, level) => (
        <li key={name}>
          <button type="button" onClick={() => void begin(level)} className={ROW}>
            <Wrench size={16} aria-hidden="true" className="mt-0.5 flex-none text-t3" />
            {name}
          </button>
        </li>
      ))}
    </List>
  );
}

function List({ title, note, children }: { title: string; note: string; children: ReactNode }): JSX.Element {
  return (
    <section aria-label={title} className="pb-3">
      <div className="flex flex-wrap justify-between gap-x-2 text-small text-t2">
        <h5 className="font-semibold">{title}</h5>
        {note}
      </div>
      <ol className="-mx-1.5">{children}</ol>
    </section>
  );
}

const iconColours: Record<LessonStatus, string> = {
  new: 'text-t3',
  started: 'text-accent',
  done: 'fill-accent text-card',
};

export function LessonRow(props: { lesson: LessonSummary; progress: Progress; isCard?: boolean }): JSX.Element {
  const { lesson, progress, isCard } = props;
  const { id, title, about, minutes } = lesson;
  const theme = useCluster((state) => state.theme);
  const status = lessonStatusOf(id, progress);
  const best = progress.results?.[id]?.best;
  const isRunning = useRunningLesson() === id;
  // Without a pointer that hovers, the description is part of the row.
  const showsAbout = useMedia(`${PHONE}, (hover: none)`);
  const { triggerProps, overlay } = useTooltip(showsAbout ? undefined : about, undefined, {});
  const Icon = { done: CircleCheck, started: CircleDotDashed, new: isChapterTest(id) ? Flag : Circle }[status];
  const button = {
    ...triggerProps,
    'aria-current': isRunning || undefined,
    onClick: () => (isRunning ? returnToLesson() : continueLesson(id)),
  };
  const text = (
    <>
      <Icon size={16} aria-hidden="true" className={`mt-0.5 flex-none ${iconColours[status]}`} />
      <span className="flex min-w-0 flex-1 items-baseline justify-between gap-1.5">
        <span className={`min-w-0 wrap-break-word ${showsAbout ? 'font-semibold' : ''}`}>{title}</span>
        {status !== 'new' && <span className="sr-only"> {status === 'done' ? t`(done)` : t`(started)`}</span>}{' '}
        <span className="flex-none text-small font-normal text-t3">
          {best !== undefined ? t`Best: ${best}%` : minutes !== undefined && durationText(minutes)}
        </span>
      </span>
      {showsAbout && <span className="w-full text-small font-normal text-t2"> {about}</span>}
    </>
  );
  return (
    <li>
      {isCard ? (
        <PictureCard {...button} picture={`lesson-${id}`} theme={theme}>
          <span className="flex w-full flex-wrap gap-x-1.5 px-2 py-1 leading-tight font-semibold">{text}</span>
        </PictureCard>
      ) : (
        <button type="button" {...button} className={ROW}>
          {text}
        </button>
      )}
      {overlay}
    </li>
  );
}
