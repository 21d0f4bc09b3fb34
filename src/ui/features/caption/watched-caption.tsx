/**
 * The caption of a watched swarm. What is wrong now always comes first, and a story is told below it. While the swarm
 * cannot be read, the caption says why, and how old the picture is.
 */
import { ClockAlert } from 'lucide-react';
import { type JSX, useEffect, useMemo } from 'react';
import type { StaleView } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useShownStory } from '../../state/stories.ts';
import { browserPage, monitorWatcherLink } from '../../state/watcher-link.ts';
import { OptionsButton, useClusterRows, useStoryText, WhyButton } from './caption.tsx';
import { FittedText } from './fitted-text.tsx';
import * as storyParts from './story-parts.ts';
import { ageText, describeHealthy, describeProblems, describeStale } from './watched-text.ts';

/** `hasControls` is false on a wall display, which nobody operates. */
export default function WatchedCaption({ hasControls }: { hasControls: boolean }): JSX.Element | null {
  useEffect(() => monitorWatcherLink(browserPage()), []);
  const cluster = useClusterRows(true);
  const view = useCluster((state) => state.view);
  const stale = cluster?.stale;
  const shown = useShownStory();
  const story = stale ? null : shown;
  const told = useStoryText(story, storyParts);
  const problems = useMemo(
    () => cluster && (cluster.stale ? describeStale(cluster.stale, cluster.nodes) : describeProblems(cluster)),
    [cluster],
  );
  if (!cluster) return null;
  const text = problems ?? told ?? describeHealthy(cluster, view);
  const why = text.why ?? told?.why;
  return (
    <div
      data-caption={stale ? 'stale' : problems ? 'problems' : 'fine'}
      className={`@container flex-none ${problems ? 'bg-danger-soft shadow-[inset_5px_0_0_var(--danger)]' : ''}`}
    >
      <div className="grid h-[72px] grid-cols-[minmax(0,1fr)_auto] grid-rows-[42px_24px] gap-x-4 px-5 pt-1 @max-[640px]:h-auto @max-[640px]:grid-rows-[84px_auto] @max-[640px]:gap-x-0 @max-[640px]:px-3">
        <FittedText text={text} className={stale || story ? 'col-span-2' : 'row-span-2'} />
        {stale && <Age stale={stale} />}
        {story && (
          <div className="flex min-w-0 items-center gap-5">
            <storyParts.StepBar story={story} className="flex flex-none @max-[1000px]:flex-1" />
            {problems && told && (
              <p title={`${told.lead} ${told.rest}`} className="truncate text-t2 @max-[1000px]:hidden">
                {told.lead} {told.rest}
              </p>
            )}
          </div>
        )}
        {hasControls && (
          <div className="col-start-2 row-start-2 flex items-center justify-end gap-1">
            {why && <WhyButton subject={why} />}
            <OptionsButton />
          </div>
        )}
      </div>
    </div>
  );
}

function Age({ stale }: { stale: StaleView }): JSX.Element {
  const text = useCluster(({ snapshot }) => ageText(stale, snapshot?.now ?? stale.since));
  return (
    <p className="flex items-center gap-1.5 text-lens font-bold text-danger tabular-nums">
      <ClockAlert size={16} aria-hidden="true" className="flex-none" />
      {text}
    </p>
  );
}
