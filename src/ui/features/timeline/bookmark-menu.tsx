/** Named moments: add one, go to it, rename it or delete it. */
import { t } from '@lingui/core/macro';
import { Bookmark as BookmarkIcon } from 'lucide-react';
import { useState } from 'react';
import {
  addBookmark,
  type Bookmark,
  bookmarksOf,
  goToBookmark,
  removeBookmark,
  renameBookmark,
  useBookmarks,
} from '../../actions/bookmarks.ts';
import { Button, CloseButton } from '../../components/button.tsx';
import { Popover } from '../../components/popover.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function BookmarkMenu() {
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const list = useBookmarks((state) => bookmarksOf(state, sessionNumber));
  const count = list.length;
  return (
    <Popover
      variant="quiet"
      icon={BookmarkIcon}
      title={t`Bookmarks`}
      placement="top end"
      content={(close) => <BookmarkList list={list} close={close} />}
    >
      <span data-label="">{t`Bookmarks: ${count}`}</span>
    </Popover>
  );
}

function BookmarkList({ list, close }: { list: readonly Bookmark[]; close: () => void }) {
  const [added, setAdded] = useState(0);
  return (
    <div className="w-80 max-w-full">
      <Button onClick={() => setAdded(addBookmark())}>{t`Bookmark this moment`}</Button>
      <ul className="mt-2 max-h-[220px] overflow-y-auto" aria-label={t`Bookmarks`}>
        {list.map((bookmark) => {
          const { id, name } = bookmark;
          const time = timeText(bookmark.at, 1);
          return (
            <li key={id} className="flex items-center gap-2 py-0.5">
              <Button
                variant="quiet"
                aria-label={t`Go to ${name}`}
                className="font-mono underline underline-offset-2"
                onClick={() => {
                  close();
                  void goToBookmark(bookmark);
                }}
              >
                {time}
              </Button>
              <input
                aria-label={t`Name of the bookmark at ${time}`}
                value={name}
                // biome-ignore lint/a11y/noAutofocus: a new bookmark is named next.
                autoFocus={id === added}
                onFocus={(event) => event.target.select()}
                onChange={(event) => renameBookmark(id, event.target.value)}
                className="h-8 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 text-small"
              />
              <CloseButton aria-label={t`Delete the bookmark ${name}`} onClick={() => removeBookmark(id)} />
            </li>
          );
        })}
      </ul>
      {list.length === 0 && (
        <p className="text-small text-t2">{t`No bookmarks yet. Press Alt+M at any time to add one.`}</p>
      )}
    </div>
  );
}
