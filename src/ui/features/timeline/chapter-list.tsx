/** The chapters on the track, each with its true duration. */
import { t } from '@lingui/core/macro';
import { type JSX, memo } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { durationText, stepLabel } from './chapter-text.ts';
import { type Chapter, chapterAt, durationOf } from './chapters.ts';
import { stuckStepOf } from './use-chapters.ts';
import './track.css';

/** A smaller share of the track is less than the space between two chapters. */
const MIN_WIDTH = 0.003;

export default memo(function ChapterList({ chapters }: { chapters: readonly Chapter[] }): JSX.Element {
  const current = useCluster(({ snapshot }) => chapterAt(chapters, snapshot?.now ?? 0));
  const stuck = useCluster(stuckStepOf);
  return (
    <ol aria-label={t`Steps`} className="track-chapters">
      {chapters.map((chapter, index) => {
        const { kind, story, from, width } = chapter;
        const key = `${from} ${story?.step}`;
        const isCurrent = chapter === current;
        if (!story && stuck && isCurrent) {
          const step = stepLabel(stuck, []);
          return <Item key={key} chapter={chapter} look="stuck" label={t`Stuck at: ${step}`} isCurrent />;
        }
        if (!story || width < MIN_WIDTH) return null;
        const label = stepLabel(story.step, story.nodes);
        const span = durationOf(chapters, index);
        const duration = span === null ? '' : durationText(span);
        return <Item key={key} chapter={chapter} look={kind} label={label} duration={duration} isCurrent={isCurrent} />;
      })}
    </ol>
  );
});

interface ItemProps {
  chapter: Chapter;
  look: Chapter['kind'] | 'stuck';
  label: string;
  duration?: string;
  isCurrent: boolean;
}

function Item({ chapter: { left, width }, look, label, duration, isCurrent }: ItemProps): JSX.Element {
  return (
    <li
      data-chapter={look}
      // A lesson that hides the caption wants the learner to find these out.
      data-control={look === 'coming' || look === 'stuck' ? 'caption' : undefined}
      aria-current={isCurrent ? 'step' : undefined}
      title={duration ? `${label}, ${duration}` : label}
      style={{ left: `${100 * left}%`, width: `${100 * width}%` }}
    >
      <p>
        <span>{label}</span> {duration && <small>{duration}</small>}
      </p>
    </li>
  );
}
