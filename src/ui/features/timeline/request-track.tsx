/** The time bar's track while a request is followed. It shows the request's steps, on the clock of their animation. */
import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef } from 'react';
import { lengthMs, stepIndexAt, stopOf } from '../../../protocol/request-story.ts';
import { seekStory } from '../../actions/follow-request.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { type Followed, onStoryTime } from '../../state/followed.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import { useMeasure } from '../../views/shared/measure.ts';
import { chapterLabels } from '../../views/shared/request/step-labels.ts';
import { ChapterItem, NARROW_TRACK_WIDTH } from './chapter-list.tsx';
import { Rail } from './rail.tsx';
import { DRAG_THRESHOLD } from './track-axis.ts';

export default function RequestTrack({ followed: { story, index } }: { followed: Followed }): JSX.Element {
  const snapshot = useCluster((state) => state.snapshot!);
  const [list, size] = useElementSize<HTMLOListElement>();
  const row = { width: size.width, measure: useMeasure(), isSolo: size.width < NARROW_TRACK_WIDTH };
  const { steps } = story;
  const length = lengthMs(story);
  const spans = steps.map(({ startMs, endMs }) => ({ left: startMs / length, width: (endMs - startMs) / length }));
  const playhead = useRef<HTMLDivElement>(null);
  const future = useRef<HTMLDivElement>(null);
  useLayoutEffect(
    () =>
      onStoryTime((ms) => {
        for (const { current } of [playhead, future])
          current?.style.setProperty('translate', `${(ms / length) * size.width}px`);
      }),
    [length, size.width],
  );

  const drag = useRef<{ from: number; hasMoved: boolean } | null>(null);
  const msAt = ({ clientX, currentTarget }: PointerEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return ((clientX - left) / width) * length;
  };
  const seekToStep = (step: number): void => void seekStory(stopOf(steps[step] ?? steps[index]!));
  const onKeyDown = (event: KeyboardEvent): void => {
    const [back, forward] = [index - 1, index + 1];
    const step = {
      ArrowLeft: back,
      ArrowDown: back,
      ArrowRight: forward,
      ArrowUp: forward,
      Home: 0,
      End: steps.length - 1,
    }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    seekToStep(step);
  };
  return (
    <>
      <div
        role="slider"
        tabIndex={0}
        aria-label={t`Playhead`}
        aria-valuemin={1}
        aria-valuemax={steps.length}
        aria-valuenow={index + 1}
        aria-valuetext={chapterLabels(steps[index]!, snapshot)[0]}
        className="h-full cursor-pointer touch-none rounded-control outline-offset-0 select-none"
        onKeyDown={onKeyDown}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          event.currentTarget.setPointerCapture(event.pointerId);
          drag.current = { from: event.clientX, hasMoved: false };
        }}
        onPointerMove={(event) => {
          if (!drag.current) return;
          drag.current.hasMoved ||= Math.abs(event.clientX - drag.current.from) > DRAG_THRESHOLD;
          if (drag.current.hasMoved) void seekStory(msAt(event));
        }}
        onPointerUp={(event) => drag.current?.hasMoved === false && seekToStep(stepIndexAt(story, msAt(event)))}
        onLostPointerCapture={() => {
          drag.current = null;
        }}
      />
      <ol ref={list} aria-label={t`Steps`} className="track-chapters">
        {steps.map((step, position) => {
          const [full, short] = chapterLabels(step, snapshot);
          const number = position + 1;
          const abbreviations = [8, 6, 4].map((letters) => `${number} ${short.slice(0, letters)}…`);
          return (
            <ChapterItem
              key={step.startMs}
              chapter={spans[position]!}
              look={step.kind === 'drop' ? 'stuck' : 'step'}
              row={row}
              labels={
                step.kind === 'recap'
                  ? [full]
                  : [`${number} ${full}`, `${number} ${short}`, ...abbreviations, String(number)]
              }
              isCurrent={position === index}
            />
          );
        })}
      </ol>
      <Rail segments={spans} current={spans[index]} isStep>
        <div ref={future} className="track-future" />
      </Rail>
      <div ref={playhead} data-transient="" className="track-playhead" />
    </>
  );
}
