/** Bookmarks by name: keep the moment that is shown, go to one, give it another name, let it go. */
import { t } from '@lingui/core/macro';
import { Bookmark as BookmarkIcon, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import {
  addBookmark,
  bookmarksOf,
  goToBookmark,
  removeBookmark,
  renameBookmark,
  useBookmarks,
} from '../../actions/bookmarks.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useWorld } from '../../state/world.ts';

export function BookmarkMenu() {
  const worldNumber = useWorld((state) => state.worldNumber);
  const list = useBookmarks((state) => bookmarksOf(state, worldNumber));
  const [isOpen, setOpen] = useState(false);
  const [fresh, setFresh] = useState(0);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isOpen) return;
    const close = (event: Event) => {
      if (event instanceof KeyboardEvent ? event.key === 'Escape' : !box.current?.contains(event.target as Node))
        setOpen(false);
    };
    addEventListener('pointerdown', close);
    addEventListener('keydown', close);
    return () => {
      removeEventListener('pointerdown', close);
      removeEventListener('keydown', close);
    };
  }, [isOpen]);
  return (
    <div ref={box} className="relative">
      <button
        type="button"
        aria-expanded={isOpen}
        aria-label={t`Bookmarks: ${list.length}`}
        title={t`Bookmarks (M keeps this moment)`}
        onClick={() => setOpen(!isOpen)}
        className="inline-flex h-[22px] items-center gap-1 rounded-[3px] px-[6px] text-caption text-t2 hover:bg-raise hover:text-t1"
      >
        <BookmarkIcon size={15} strokeWidth={1.75} aria-hidden="true" />
        {list.length > 0 && list.length}
      </button>
      {isOpen && (
        <div className="absolute bottom-full left-0 z-30 mb-2 w-[340px] border border-line2 bg-chrome p-3 shadow-[0_8px_24px_#0006]">
          <button
            type="button"
            onClick={() => setFresh(addBookmark())}
            className="inline-flex h-8 items-center rounded-control border border-line2 px-3 text-small hover:bg-raise"
          >
            {t`Bookmark this moment`}
          </button>
          <ul className="mt-2 max-h-[220px] overflow-y-auto" aria-label={t`Bookmarks`}>
            {list.map((mark) => (
              <li key={mark.id} className="flex items-center gap-2 py-[2px]">
                <button
                  type="button"
                  onClick={() => {
                    setOpen(false);
                    void goToBookmark(mark);
                  }}
                  aria-label={t`Go to ${mark.name}`}
                  className="w-[72px] flex-none rounded-control text-right font-mono text-caption underline decoration-line2 underline-offset-2 hover:decoration-t1"
                >
                  {timeText(mark.at, 1)}
                </button>
                <input
                  aria-label={t`Name of the bookmark at ${timeText(mark.at, 1)}`}
                  value={mark.name}
                  // biome-ignore lint/a11y/noAutofocus: whoever makes a bookmark wants to name it.
                  autoFocus={mark.id === fresh}
                  onFocus={(event) => event.target.select()}
                  onChange={(event) => renameBookmark(mark.id, event.target.value)}
                  className="h-7 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 text-small"
                />
                <IconButton
                  icon={X}
                  name={t`Let the bookmark ${mark.name} go`}
                  onClick={() => removeBookmark(mark.id)}
                  className="size-7 flex-none"
                />
              </li>
            ))}
          </ul>
          {list.length === 0 && (
            <p className="text-small text-t2">{t`None yet. The key M keeps the moment that is shown.`}</p>
          )}
        </div>
      )}
    </div>
  );
}
