/** The chapters on the track, each with its true duration. */

import { t } from '@lingui/core/macro';
import { type JSX, memo } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { type Size, useElementSize } from '../../views/canvas/element-size.ts';
import type { Measure } from '../../views/canvas/geometry.ts';
import { useMeasure } from '../../views/canvas/measure.ts';
import { durationText, stepLabels } from './chapter-text.ts';
import { type Chapter, chapterAt, durationOf } from './chapters.ts';
import { stuckStepOf } from './use-chapters.ts';
import './track.css';

/** A smaller share of the track is less than the space between two chapters. */
const MIN_WIDTH = 0.003;

export default memo(function ChapterList({ chapters }: { chapters: readonly Chapter[] }): JSX.Element {
  const current = useCluster(({ snapshot }) => chapterAt(chapters, snapshot?.now ?? 0));
  const stuck = useCluster(stuckStepOf);
  const isCounting = useCluster(({ snapshot }) => snapshot?.story?.phase.is === 'heartbeats');
  const [list, size] = useElementSize<HTMLOListElement>();
  const row = { ...size, measure: useMeasure() };
  return (
    <ol ref={list} aria-label={t`Steps`} className="track-chapters">
      {chapters.map((chapter, index) => {
        const { kind, story, from, width } = chapter;
        const key = `${from} ${story?.step}`;
        const isCurrent = chapter === current;
        if (!story && stuck && isCurrent) {
          const [step] = stepLabels(stuck, []);
          return (
            <ChapterItem
              key={key}
              chapter={chapter}
              look="stuck"
              row={row}
              labels={[t`Stuck at: ${step}`, t`Stuck`]}
              isCurrent
            />
          );
        }
        if (!story || width < MIN_WIDTH) return null;
        // After an election, one chapter has both the wait and its end, which it must not claim early.
        const labels = stepLabels(
          isCurrent && isCounting && story.step === 'down' ? 'heartbeats' : story.step,
          story.nodes,
        );
        const span = durationOf(chapters, index);
        const duration = span === null ? '' : durationText(span);
        return (
          <ChapterItem
            key={key}
            chapter={chapter}
            look={kind}
            row={row}
            labels={labels}
            duration={duration}
            isCurrent={isCurrent}
          />
        );
      })}
    </ol>
  );
});

interface ItemProps {
  chapter: Pick<Chapter, 'left' | 'width'>;
  look: Chapter['kind'] | 'stuck';
  row: Size & { measure: Measure };
  labels: readonly [whole: string, ...short: string[]];
  duration?: string;
  isCurrent: boolean;
}

/** Chooses the longest texts that fit the type and the padding of `track.css`. The label comes before the duration. */
function textsOf({ chapter, row, labels, duration = '', isCurrent }: ItemProps): [label: string, duration: string] {
  const width = chapter.width * row.width;
  const room = width - 2 - 2 * Math.min(7, width * 0.04);
  const isWide = row.width >= 1200;
  const widthOf = (text: string): number => row.measure(text, isWide ? 13 : 12, isCurrent ? 600 : 400);
  const beside = duration && (isWide || row.height <= 24) ? widthOf(duration) + 4 : 0;
  const both = widthOf(duration) <= room && labels.find((label) => widthOf(label) + beside <= room);
  return both ? [both, duration] : [labels.find((label) => widthOf(label) <= room) ?? '', ''];
}

export function ChapterItem(props: ItemProps): JSX.Element {
  const {
    chapter: { left, width },
    look,
    labels: [label],
    duration,
    isCurrent,
  } = props;
  const [shown, shownDuration] = textsOf(props);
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
        <span className={shown === label ? undefined : 'sr-only'}>{label}</span>{' '}
        {duration && <small className={shownDuration ? undefined : 'sr-only'}>{duration}</small>}
        {shown !== label && (
          <span aria-hidden="true" className="-order-1">
            {shown}
          </span>
        )}
      </p>
    </li>
  );
}
