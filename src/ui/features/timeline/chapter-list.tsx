/** The chapters on the track: actions by name, and steps with their true durations. */

import { t } from '@lingui/core/macro';
import { type JSX, memo } from 'react';
import { lookAt } from '../../actions/time-control.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { showHistory } from '../../state/side-panel.ts';
import { type Size, useElementSize } from '../../views/canvas/element-size.ts';
import type { Measure } from '../../views/canvas/geometry.ts';
import { useMeasure } from '../../views/canvas/measure.ts';
import { durationText, stepLabels } from './chapter-text.ts';
import { type Chapter, chapterAt } from './chapters.ts';
import { isJustBefore, stuckStepOf } from './use-chapters.ts';
import './track.css';

/** A smaller share of the track is less than the space between two chapters. */
const MIN_WIDTH = 0.003;

/** Returns the name of the action that the playhead is just before. Several actions can share a time. */
export const nextAction = (chapters: readonly Chapter[], state: ClusterState): Chapter | undefined =>
  chapters.find(({ kind, entries }) => kind === 'action' && isJustBefore(entries[0]!, state));

export default memo(function ChapterList({ chapters }: { chapters: readonly Chapter[] }): JSX.Element {
  const current = useCluster((state) => nextAction(chapters, state) ?? chapterAt(chapters, state.snapshot?.now ?? 0));
  const stuck = useCluster(stuckStepOf);
  const isCounting = useCluster(({ snapshot }) => snapshot?.story?.phase.is === 'heartbeats');
  const [list, size] = useElementSize<HTMLOListElement>();
  const row = { ...size, measure: useMeasure() };
  return (
    <ol ref={list} aria-label={t`Steps`} className="track-chapters">
      {chapters.map((chapter, index) => {
        const { kind, story, entries, width, duration } = chapter;
        const key = `${kind} ${entries[0]?.key ?? index}`;
        const item = { chapter, row, isCurrent: chapter === current };
        if (!story && kind !== 'gap') return <ActionItem key={key} {...item} />;
        if (!story && stuck && item.isCurrent) {
          const [step] = stepLabels(stuck, []);
          return <ChapterItem key={key} {...item} look="stuck" labels={[t`Stuck at: ${step}`, t`Stuck`]} />;
        }
        if (!story || width < MIN_WIDTH) return null;
        // After an election, one chapter has both the wait and its end, which it must not claim early.
        const step =
          item.isCurrent && isCounting && story.step === 'down'
            ? 'heartbeats'
            : (chapter.beats.at(-1)?.story?.namedAs ?? story.step);
        const [labels, text] = [stepLabels(step, story.nodes), duration ? durationText(duration) : ''];
        return <ChapterItem key={key} {...item} look={kind} labels={labels} duration={text} />;
      })}
    </ol>
  );
});

const placeOf = ({ left, width }: ItemProps['chapter']) => ({ left: `${100 * left}%`, width: `${100 * width}%` });

function ActionItem({ chapter, row, isCurrent }: Pick<ItemProps, 'row' | 'isCurrent'> & { chapter: Chapter }) {
  const { kind, entries } = chapter;
  const { name, briefName, before } = entries[0]!;
  const count = entries.filter((entry) => entry.kind !== 'setup').length;
  const folded = kind === 'earlier' ? t`${count} earlier` : t`${count} later`;
  const fits = (text: string): boolean => row.measure(text, 12, 400) + 10 <= chapter.width * row.width;
  // A long command says what it does at its start, and to which object at its end.
  const words = briefName.split(' ');
  const cuts = [2, 1].map((kept) => `${words.slice(0, kept).join(' ')} … ${words.at(-1)}`);
  const label = [briefName, ...cuts].find(fits) ?? briefName;
  return (
    <li data-chapter={kind} aria-current={isCurrent || undefined} style={placeOf(chapter)}>
      <p>
        {kind === 'action' ? (
          // biome-ignore lint/a11y/useSemanticElements: A time has no address, and a button "kill node1" would promise to kill.
          <button
            type="button"
            role="link"
            className="truncate"
            title={t`Go to just before: ${name}`}
            onClick={() => void lookAt(before)}
          >
            {label}
          </button>
        ) : (
          <button type="button" title={t`Show all actions in History`} onClick={() => showHistory()}>
            {fits(folded) ? folded : `+${count}`}
          </button>
        )}
      </p>
    </li>
  );
}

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
  const { chapter, look, labels, duration, isCurrent } = props;
  const [label] = labels;
  const [shown, shownDuration] = textsOf(props);
  return (
    <li
      data-chapter={look}
      // A lesson that hides the caption wants the learner to find these out.
      data-control={look === 'coming' || look === 'stuck' ? 'caption' : undefined}
      aria-current={isCurrent ? 'step' : undefined}
      title={duration ? `${label}, ${duration}` : label}
      style={placeOf(chapter)}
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
