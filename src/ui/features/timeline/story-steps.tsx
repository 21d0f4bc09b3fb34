/** Shows only the steps of the change being narrated (a story), for an embedded page that has no time bar. */
import type { JSX } from 'react';
import { useGuide } from '../../state/guide.ts';
import { useShownStory } from '../../state/stories.ts';
import ChapterList from './chapter-list.tsx';
import { Rail } from './rail.tsx';
import { useChapters, useCurrentChapter } from './use-chapters.ts';

export function StorySteps(): JSX.Element {
  const chapters = useChapters(1, { hasNames: false });
  const current = useCurrentChapter(chapters);
  const hasStory = useShownStory() !== null;
  const hasScene = useGuide(({ stage }) => stage !== null);
  return (
    <div data-track="" className="mx-3 h-8! flex-1">
      {hasStory && !hasScene && (
        <>
          <ChapterList chapters={chapters} current={current} />
          <Rail segments={chapters} current={current} isStep>
            <div className="track-future" style={{ left: `${100 * (current.left + current.width)}%` }} />
          </Rail>
        </>
      )}
    </div>
  );
}
