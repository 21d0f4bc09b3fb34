/** The History panel: the actions or the events that a search finds, and below them the branches and bookmarks. */
import { t } from '@lingui/core/macro';
import { type JSX, useEffect } from 'react';
import { KeepButton } from '../../actions/keep-button.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { searchEvents, useSidePanel } from '../../state/side-panel.ts';
import { fetchEventsSince } from '../../state/worker-client.ts';
import { EventList, EventRegion } from '../../views/shared/events/event-list.tsx';
import { BookmarkList } from './bookmark-list.tsx';
import { BranchList } from './branch-list.tsx';
import { HistoryActions, MatchingActions } from './history-actions.tsx';

export function History({ canCompare }: { canCompare: boolean }): JSX.Element {
  const text = useSidePanel((state) => state.eventText);
  // A real swarm records no actions.
  const hasActions = useCapability('virtualTime');
  useEffect(() => {
    // Fetches the older events, because a saved cluster opens with only its latest ones.
    const { list, dropped } = useCluster.getState().events;
    if (dropped === 0 && (list[0]?.id ?? 0) > 1) void fetchEventsSince(0);
  }, []);
  return (
    <div className="flex min-h-0 flex-1 flex-col phone:min-h-fit phone:flex-none">
      <div className="flex items-center gap-3 px-4 pt-3 pb-1 phone:pt-0 phone:pr-15 desktop:pl-11">
        <h2 className="text-heading font-[650]">{t`History`}</h2>
        <input
          type="search"
          value={text}
          onChange={(event) => searchEvents(event.target.value)}
          placeholder={t`Search events`}
          aria-label={t`Search events`}
          className="h-8 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 text-body placeholder:text-t3 phone:h-11"
        />
      </div>
      <p className="px-4 text-small text-t2">{t`Select an event to see why it happened.`}</p>
      {hasActions && text.trim() === '' ? (
        <EventRegion name={t`Actions, oldest first`}>
          <HistoryActions />
        </EventRegion>
      ) : (
        <>
          <MatchingActions text={text.trim()} />
          <EventList text={text} />
        </>
      )}
      <div className="flex-none overflow-y-auto border-t border-line px-4 py-1.5 text-small desktop:max-h-[18vh]">
        <BranchList canCompare={canCompare} />
        <BookmarkList />
      </div>
      <KeepButton size="small" className="mx-4 mb-2" />
    </div>
  );
}
