/** The bookmarks in the History panel, of all branches. The user can add, visit, rename and delete them. */

import { t } from '@lingui/core/macro';
import { Bookmark } from 'lucide-react';
import { type JSX, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import {
  addBookmark,
  bookmarksOf,
  goToBookmark,
  removeBookmark,
  renameBookmark,
  useBookmarks,
} from '../../actions/bookmarks.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { timeText } from '../../narration/time-text.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { newestReportedTime } from './track-axis.ts';

/** Returns the newest time of a branch, or -1 if the branch no longer exists. */
function endOfBranch(state: ClusterState, branch: number): number {
  return branch === state.branch
    ? newestReportedTime(state)
    : (state.branches.find(({ id }) => id === branch)?.end ?? -1);
}

export function BookmarkList(): JSX.Element {
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const currentBranch = useCluster((state) => state.branch);
  const list = useBookmarks((state) => bookmarksOf(state, sessionNumber));
  const isUndone = useCluster(useShallow((state) => list.map(({ at, branch }) => at > endOfBranch(state, branch))));
  const [addedId, setAddedId] = useState(0);
  return (
    <>
      <div className="flex min-h-7 items-center justify-between">
        <h3 className="font-semibold">{t`Bookmarks`}</h3>
        <Button
          size="small"
          icon={Bookmark}
          shortcut="m"
          onClick={() => setAddedId(addBookmark())}
        >{t`Add a bookmark`}</Button>
      </div>
      <ul aria-label={t`Bookmarks`}>
        {list.map((bookmark, index) => {
          const { id, name, branch } = bookmark;
          const time = timeText(bookmark.at, 1);
          return (
            <li key={id} className="flex items-center gap-1.5 py-0.5">
              <input
                aria-label={t`Name of the bookmark at ${time}`}
                value={name}
                // biome-ignore lint/a11y/noAutofocus: a new bookmark is named next.
                autoFocus={id === addedId}
                onFocus={(event) => event.target.select()}
                onChange={(event) => renameBookmark(id, event.target.value)}
                className="h-6 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 phone:h-11"
              />
              <Button
                data-destructive
                size="small"
                disabled={isUndone[index]}
                onClick={() => void goToBookmark(bookmark)}
              >
                {isUndone[index]
                  ? t`${time} was undone`
                  : branch === currentBranch
                    ? t`Go to ${time}`
                    : t`Go to ${time}, branch ${branch}`}
              </Button>
              <CloseButton
                size="small"
                aria-label={t`Delete the bookmark ${name}`}
                onClick={() => removeBookmark(id)}
              />
            </li>
          );
        })}
      </ul>
    </>
  );
}
