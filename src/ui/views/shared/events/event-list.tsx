/** Lists of events, for the History panel and the inspector. A click on an event shows its causes. */

import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, memo, type ReactNode, useCallback, useRef, useState } from 'react';
import { captionLines } from '../../../../diagnosis/words/wording.ts';
import { Button } from '../../../components/button.tsx';
import { ScrollRegion } from '../../../components/scroll-region.tsx';
import { nameLookupOf } from '../../../narration/event-subjects.ts';
import { endpointNewsText } from '../../../narration/sentences/network.ts';
import { sentenceOf, sentenceText } from '../../../narration/sentences.ts';
import { timeText } from '../../../narration/time-text.ts';
import { isUncommitted } from '../../../narration/uncommitted.ts';
import { eventsShown, isPast, subscribeToEvents, useCluster } from '../../../state/cluster-store.ts';
import { useThrottled } from '../../../state/hooks.ts';
import { showRoutineEvents, useSidePanel } from '../../../state/side-panel.ts';
import { type EventFilter, type EventRow, filterEvents } from './filter-events.ts';

const REFRESH_MS = 250;
/** The initial row limit: more rows than fit, and cheap to lay out four times a second. */
const FIRST_ROWS = 48;

type Filter = Partial<Omit<EventFilter, 'showsRoutine'>>;

/** A scrolling list for use in a flex column. Without props it shows every event that is not routine. */
export function EventList(filter: Filter): JSX.Element {
  return (
    <EventRegion name={t`List of events, newest first`} isSearch={Boolean(filter.text?.trim())}>
      <EventRows key={filter.text} {...filter} />
    </EventRegion>
  );
}

/** The scrolling area around `EventRows`, with the switch for routine events. A search always finds those. */
export function EventRegion(props: { name: string; isSearch?: boolean; children: ReactNode }): JSX.Element {
  const { name, isSearch = false, children } = props;
  const showsRoutine = useSidePanel((state) => state.showsRoutine);
  return (
    <>
      <label className="mx-4 flex min-h-7 items-center gap-2 self-start text-small text-t2 phone:min-h-11">
        <input
          type="checkbox"
          checked={showsRoutine || isSearch}
          disabled={isSearch}
          onChange={(event) => showRoutineEvents(event.target.checked)}
          className="size-4 accent-accent"
        />
        {t`Show routine events`}
      </label>
      <ScrollRegion
        className="min-h-0 flex-1 overflow-y-auto contain-strict phone:overflow-visible phone:contain-none"
        name={name}
      >
        {children}
      </ScrollRegion>
    </>
  );
}

/** The rows that match a filter. A range or a search also lists events after the time shown, dimmed. */
export function EventRows({ text = '', lane = 'all', objects, range }: Filter): JSX.Element {
  const key = JSON.stringify([objects, range]);
  const list = useRef<HTMLOListElement>(null);
  const lastRead = useRef<{ rows: EventRow[]; by: unknown } | null>(null);
  const showsRoutine = useSidePanel((state) => state.showsRoutine);
  const [limit, setLimit] = useState(FIRST_ROWS);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies `objects` and `range`, which are new on every render.
  const read = useCallback((): EventRow[] => {
    // A list that grows at its top stands still while it is scrolled.
    const isScrolled = !range && (list.current?.parentElement?.scrollTop ?? 0) > 4;
    if (isScrolled && lastRead.current?.by === read) return lastRead.current.rows;
    const state = useCluster.getState();
    const names = nameLookupOf(state.snapshot, state.events.list);
    const rows = filterEvents(
      range || text ? state.events.list : eventsShown(state),
      { text, lane, objects, range, showsRoutine },
      (event) => sentenceText(event, names),
      limit,
    );
    lastRead.current = { rows, by: read };
    return rows;
  }, [text, lane, key, limit, showsRoutine]);
  const rows = useThrottled(subscribeToEvents, read, REFRESH_MS);
  const { snapshot, events, time } = useCluster.getState();
  const oldest = events.list[0];
  const isTruncated = oldest !== undefined && oldest.id > (range?.after ?? 0) + 1 && oldest.at >= (range?.from ?? 0);
  const since = timeText(oldest?.at ?? 0, 0);
  return (
    <>
      {/* The list is one Tab stop; the arrow keys move between its rows. */}
      <ol ref={list} data-own-arrows onKeyDown={moveFocus}>
        {rows.map(({ event, times }, index) => (
          <Row
            key={`${event.id} ${isUncommitted(event, events.list, snapshot)}`}
            event={event}
            times={times}
            isTabStop={index === 0}
            isLater={isPast({ time }) && event.id > snapshot!.eventCount}
          />
        ))}
      </ol>
      <p className="px-4 py-1 text-small text-t2 empty:hidden">
        {rows.length >= limit ? (
          <Button size="small" onClick={() => setLimit(limit * 3)}>{t`Show more events`}</Button>
        ) : isTruncated ? (
          t`Events before ${since} are no longer listed.`
        ) : (
          rows.length === 0 && (range ? t`No events to show.` : t`No matching events.`)
        )}
      </p>
    </>
  );
}

function moveFocus(event: KeyboardEvent<HTMLOListElement>): void {
  const rows = [...event.currentTarget.querySelectorAll('button')];
  const at = rows.indexOf(document.activeElement as HTMLButtonElement);
  const next = { ArrowDown: at + 1, ArrowUp: Math.max(0, at - 1), Home: 0, End: rows.length - 1 }[event.key];
  if (at < 0 || next === undefined) return;
  event.preventDefault();
  rows[next]?.focus();
}

const Row = memo(function Row({
  event,
  times,
  isTabStop,
  isLater,
}: EventRow & { isTabStop: boolean; isLater: boolean }) {
  const { select, setHover, snapshot, events } = useCluster.getState();
  const news = event.kind === 'gossip.endpoint' && !event.data.own ? event.data : null;
  const { lead, rest } = news
    ? captionLines(endpointNewsText(news, event.machine ?? '', times))
    : sentenceOf(event, nameLookupOf(snapshot, events.list));
  const isInput = event.kind.startsWith('input.');
  // Says "similar" rather than "repeated", because the folded events can come from several nodes.
  const similar = times - 1;
  const highlight = () => setHover(event.objects[0] ?? null);
  const unhighlight = () => setHover(null);
  const open = () => {
    unhighlight();
    select(`event:${event.id}`);
  };
  return (
    <li>
      <button
        type="button"
        tabIndex={isTabStop ? 0 : -1}
        onClick={open}
        onMouseEnter={highlight}
        onMouseLeave={unhighlight}
        onFocus={highlight}
        onBlur={unhighlight}
        className="flex min-h-6 w-full items-baseline gap-3 px-4 py-[3px] text-left text-small -outline-offset-2 hover:bg-raise phone:min-h-11"
      >
        <time className="min-w-11 flex-none text-small text-t3">{timeText(event.at, 1)}</time>
        <span className="min-w-0 wrap-anywhere">
          <span className={isLater ? 'text-t3' : isInput ? 'font-[650] text-accent' : ''}>{lead}</span>{' '}
          <span className={isLater ? 'text-t3' : 'text-t2'}>{rest}</span>
          {times > 1 && !news && (
            <span className="ml-1 text-small whitespace-nowrap text-t3">{t`+${similar} similar`}</span>
          )}
        </span>
      </button>
    </li>
  );
});
