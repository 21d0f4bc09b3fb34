/** The picture of a chapter: the simulator in a frame, which has the lesson's replay loaded. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useRef, useState } from 'react';
import type { LessonView } from '../../../course/format/lesson.ts';
import { PAGE_PARTS, type PagePart } from '../../../course/format/page-parts.ts';
import { layersOf } from '../../../course/keep/write-lesson.ts';
import type { LectureChapter, ReplayedChapter } from '../../../protocol/kept-lecture.ts';
import { LoadingBar } from '../../components/progress-bar.tsx';
import type { FigureCue, FigureReport } from '../../player/figure/figure-scene.ts';
import { ownOrigin } from '../../state/own-origin.ts';

/** The frame is laid out for a larger window, so that whole nodes fit. */
const SCALED = 'size-[calc(100%/var(--scale))] scale-(--scale) [--scale:0.7] [@media(min-height:900px)]:[--scale:0.9]';
const SHOWN: readonly PagePart[] = ['cluster', 'tasks', 'managers', 'network'];

interface Props {
  link: string;
  chapter: LectureChapter;
  replayed: ReplayedChapter;
  /** Each increase plays the chapter. At 0, the picture shows its end. */
  plays: number;
}

export function ChapterPicture({ link, chapter: { shown, follows }, replayed, plays }: Props): JSX.Element {
  const frame = useRef<HTMLIFrameElement>(null);
  const [reached, setReached] = useState<{ link: string; is: FigureReport['swarmscope'] } | null>(null);
  const state = reached?.link === link ? reached.is : null;
  const isListening = state !== null;
  useEffect(() => {
    const receive = ({ source, data }: MessageEvent<FigureReport | null>): void => {
      const is = data?.swarmscope;
      if (source === frame.current?.contentWindow && (is === 'awaits-cue' || is === 'shows-cue'))
        setReached({ link, is });
    };
    addEventListener('message', receive);
    return () => removeEventListener('message', receive);
  }, [link]);
  useEffect(() => {
    if (isListening)
      frame.current?.contentWindow?.postMessage(cueOf({ shown, follows }, replayed, plays > 0), ownOrigin());
  }, [isListening, shown, follows, replayed, plays]);
  return (
    <>
      <iframe
        key={link}
        ref={frame}
        inert
        title={t`The cluster in this chapter`}
        src={`${location.pathname}?embed=lesson&simulate&paused#s=${link}`}
        className={`absolute top-0 left-0 max-w-none origin-top-left ${SCALED} ${state === 'shows-cue' ? '' : 'opacity-0'}`}
      />
      {state !== 'shows-cue' && <LoadingBar className="m-auto w-48" />}
    </>
  );
}

function cueOf(
  { shown, follows }: Pick<LectureChapter, 'shown' | 'follows'>,
  { began, ended, recaps }: ReplayedChapter,
  isPlayed: boolean,
): FigureCue {
  const layers = layersOf(shown);
  const isShown = (part: PagePart): boolean => SHOWN.includes(part) || (isPlayed && part === 'caption');
  const view = (shown?.view ?? 'cluster') as LessonView;
  const request = follows ? recaps.at(-1)?.typedRequest?.ref : undefined;
  return {
    swarmscope: 'cue',
    scene: {
      settings: {
        view,
        panels: [],
        rows: null,
        host: null,
        url: null,
        spotlight: [],
        draw: undefined,
        layers,
        snippets: [],
      },
      hidden: PAGE_PARTS.filter((part) => !isShown(part)),
      subject: { names: [] },
      moments: { began, opened: began, acted: ended, ended },
      ...(request && { request }),
      canReplay: true,
    },
    from: isPlayed ? began : ended,
    to: ended,
    story: isPlayed ? 'played' : 'ended',
  };
}
