/** The labels above the time bar's track, one per chapter (`chapters.ts`): action names, and steps with durations. */

import { t } from '@lingui/core/macro';
import { type CSSProperties, type JSX, memo } from 'react';
import { currentOf } from '../../../protocol/story.ts';
import { shorterNames } from '../../actions/action-name.ts';
import { seekTo } from '../../actions/time-control.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { showHistory } from '../../state/side-panel.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import type { Measure } from '../../views/shared/geometry.ts';
import { useMeasure } from '../../views/shared/measure.ts';
import { durationText, stepLabels } from './chapter-text.ts';
import { type Chapter, labelledChapters } from './chapters.ts';
import { MIN_SEGMENT_SHARE, type TrackSpan } from './rail.tsx';
import { LABEL_FONT } from './track-axis.ts';
import { stuckStepOf } from './use-chapters.ts';

/** A track of fewer pixels names only the current step. */
export const NARROW_TRACK_WIDTH = 400;

interface LabelRow {
  width: number;
  measure: Measure;
  /** The current step's label may use the whole row, and the others are left out. */
  isSolo: boolean;
}

interface Props {
  chapters: readonly Chapter[];
  current: Chapter;
}

export default memo(function ChapterList({ chapters, current }: Props): JSX.Element {
  const stuckStep = useCluster(stuckStepOf);
  const awaitsHeartbeats = useCluster(
    ({ snapshot }) => snapshot?.story && currentOf(snapshot.story).phase.is === 'heartbeats',
  );
  const [list, { width: rowPixels }] = useElementSize<HTMLOListElement>();
  const isInStory = current.story !== null || (current.kind === 'gap' && stuckStep !== undefined);
  const row = { width: rowPixels, measure: useMeasure(), isSolo: rowPixels < NARROW_TRACK_WIDTH && isInStory };
  // Only these chapters are always labelled. The others get `waits`. A label is the longest wording that fits.
  const labelled = labelledChapters(chapters, current);
  return (
    <ol ref={list} aria-label={t`Steps`} className="track-chapters">
      {chapters.map((chapter, index) => {
        const { kind, story, entries, width: trackShare, duration } = chapter;
        const key = `${kind} ${entries[0]?.key ?? index}`;
        const isCurrent = chapter === current;
        const item = { chapter, row, isCurrent, waits: !isCurrent && !labelled.includes(chapter) };
        // A chapter without a story (a narrated change) is an action or a gap. A gap has a label only if the story
        // before it is stuck.
        if (!story && kind !== 'gap') return row.isSolo ? null : <ActionItem key={key} {...item} />;
        if (!story && stuckStep && isCurrent) {
          const [step] = stepLabels(stuckStep, []);
          return <ChapterItem key={key} {...item} look="stuck" labels={[t`Stuck at: ${step}`, t`Stuck`]} />;
        }
        if (!story || trackShare < MIN_SEGMENT_SHARE) return null;
        // After an election, the `down` chapter begins with the wait for heartbeats, and is named so until that ends.
        const isHeartbeatWait = isCurrent && awaitsHeartbeats && story.step === 'down';
        const step = isHeartbeatWait ? 'heartbeats' : (chapter.beats.at(-1)?.story?.namedAs ?? story.step);
        const labels = stepLabels(step, story.nodes, chapter.names);
        const text = duration ? durationText(duration) : '';
        return <ChapterItem key={key} {...item} look={kind} labels={labels} duration={text} />;
      })}
    </ol>
  );
});

const positionStyle = ({ left, width }: TrackSpan): CSSProperties => ({
  left: `${100 * left}%`,
  width: `${100 * width}%`,
});

const labelWidth = (text: string, { row, isCurrent }: Pick<ItemProps, 'row' | 'isCurrent'>): number =>
  row.measure(text, LABEL_FONT.size, isCurrent ? LABEL_FONT.bold : LABEL_FONT.regular);

function ActionItem(props: Pick<ItemProps, 'row' | 'isCurrent' | 'waits'> & { chapter: Chapter }): JSX.Element {
  const { chapter, row, isCurrent, waits } = props;
  const { kind, entries } = chapter;
  const { name, briefName, before } = entries[0]!;
  const count = entries.filter((entry) => entry.kind !== 'setup').length;
  const folded = kind === 'earlier' ? t`${count} earlier` : t`${count} later`;
  const fits = (text: string): boolean => labelWidth(text, props) + LABEL_FONT.gap <= chapter.width * row.width;
  const label = [briefName, ...shorterNames(briefName)].find(fits);
  return (
    <li
      data-chapter={kind}
      data-waits={waits || undefined}
      aria-current={isCurrent || undefined}
      style={positionStyle(chapter)}
    >
      <p>
        {kind === 'action' ? (
          // biome-ignore lint/a11y/useSemanticElements: A time has no address, and a button "kill node1" would promise to kill.
          <button
            type="button"
            role="link"
            className="truncate"
            title={t`Go to just before: ${name}`}
            onClick={() => void seekTo(before)}
          >
            {label ?? (entries[0]!.kind === 'setup' ? <span className="sr-only">{briefName}</span> : briefName)}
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
  chapter: TrackSpan;
  look: Chapter['kind'] | 'stuck';
  row: LabelRow;
  /** The full label, and then ever shorter forms of it. */
  labels: readonly [whole: string, ...short: string[]];
  duration?: string;
  isCurrent: boolean;
  /** The label shows only while the user points at the track, or has the focus in it. */
  waits?: boolean;
}

/** Chooses the longest label that fits, and adds the duration if that fits too. `shift` keeps both within the row. */
function fitLabel(props: ItemProps): { label: string; hasDuration: boolean; shift: number } {
  const { chapter, row, labels, duration, isCurrent } = props;
  const soloSpace = isCurrent ? row.width : 0;
  const space = row.isSolo ? soloSpace : chapter.width * row.width - LABEL_FONT.gap;
  const label = labels.find((one) => labelWidth(one, props) <= space) ?? '';
  const widthWithDuration =
    labelWidth(label, props) + row.measure(` · ${duration}`, LABEL_FONT.size, LABEL_FONT.regular);
  const hasDuration = Boolean(label && duration) && widthWithDuration <= space;
  const spaceLeft = (1 - chapter.left) * row.width - (hasDuration ? widthWithDuration : labelWidth(label, props));
  return { label, hasDuration, shift: Math.min(0, spaceLeft) };
}

export function ChapterItem(props: ItemProps): JSX.Element {
  const { chapter, look, labels, duration, isCurrent, waits } = props;
  const [label] = labels;
  const shown = fitLabel(props);
  return (
    <li
      data-chapter={look}
      data-waits={waits || undefined}
      // Expected and stuck steps are hidden with the caption, because such a lesson wants the learner to find them out.
      data-control={look === 'coming' || look === 'stuck' ? 'caption' : undefined}
      aria-current={isCurrent ? 'step' : undefined}
      title={duration ? `${label}, ${duration}` : label}
      style={positionStyle(chapter)}
    >
      <p style={{ marginLeft: shown.shift }}>
        <span className={shown.label === label ? undefined : 'sr-only'}>{label}</span>{' '}
        {duration && <small className={shown.hasDuration ? undefined : 'sr-only'}>{duration}</small>}
        {shown.label !== label && (
          <span aria-hidden="true" className="-order-1">
            {shown.label}
          </span>
        )}
      </p>
    </li>
  );
}
