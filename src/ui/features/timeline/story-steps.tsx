/** The chapters alone, for an embedded page without a time bar. They are shown as long as the caption tells a story. */
import type { JSX } from 'react';
import { useGuide } from '../../state/guide.ts';
import { useShownStory } from '../../state/stories.ts';
import ChapterList from './chapter-list.tsx';
import { useChapters } from './use-chapters.ts';

export function StorySteps(): JSX.Element {
  const chapters = useChapters(1, { hasNames: false });
  const hasStory = useShownStory() !== null;
  const hasScene = useGuide(({ stage }) => stage !== null);
  return (
    <div data-track="thin" className="-mt-1.5 flex-1">
      {hasStory && !hasScene && <ChapterList chapters={chapters} />}
    </div>
  );
}
