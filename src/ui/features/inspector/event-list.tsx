/** The event log, newest first. It stands still while it is scrolled away from the top. */

import { t } from '@lingui/core/macro';
import { type KeyboardEvent, memo, useCallback, useEffect, useRef, useState } from 'react';
import { i18n } from '#i18n';
import { say } from '../../../diagnosis/words/wording.ts';
import type { EventLane } from '../../../protocol/events.ts';
import { Menu } from '../../components/menu.tsx';
import { ScrollRegion } from '../../components/scroll-region.tsx';
import { namesOf } from '../../narration/event-subjects.ts';
import { laneNames } from '../../narration/lane-names.ts';
import { endpointNewsText } from '../../narration/sentences/network.ts';
import { sentenceOf, sentenceText } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { isUncommitted } from '../../narration/uncommitted.ts';
import { useIsPhone } from '../../state/breakpoints.ts';
import { eventsShown, subscribeToEvents, useCluster } from '../../state/cluster-store.ts';
import { EVENT_CAP } from '../../state/event-log.ts';
import { useThrottled } from '../../state/hooks.ts';
import { useSidePanel } from '../../state/side-panel.ts';
import { type EventFilter, type EventRow, filterEvents, MAX_ROWS } from './filter-events.ts';

const REFRESH_MS = 250;
/** More rows than fit, and cheap to lay out four times a second. The rest is added on scrolling. */
const FIRST_ROWS = 48;
const lanes: readonly (EventLane | 'all')[] = [
  'all',
  'you',
  'raft',
  'nodes',
  'scheduling',
  'tasks',
  'runtime',
  'network',
];

/** The log with its heading and filters. */
export function LiveEvents() {
  const text = useSidePanel((state) => state.eventText);
  const lane = useSidePanel((state) => state.eventLane);
  return (
    <div className="flex min-h-0 flex-1 flex-col phone:min-h-fit phone:flex-none">
      <h2 className="px-4 pt-4 text-heading font-[650] phone:pt-0 desktop:pl-11">{t`Events`}</h2>
      <p className="px-4 text-small text-t2 desktop:pl-11">{t`Select an event to see why it happened.`}</p>
      <div className="flex gap-2 px-4 pt-2.5 pb-1">
        <input
          type="search"
          value={text}
          onChange={(event) => useSidePanel.setState({ eventText: event.target.value })}
          placeholder={t`Search: node3, vote`}
          aria-label={t`Search events`}
          className="h-8 min-w-0 flex-1 rounded-control border border-line2 bg-stage px-2 text-body placeholder:text-t3 phone:h-11"
        />
        <Menu
          sections={[
            {
              selection: 'single',
              items: lanes.map((one) => ({
                label: laneNames[one],
                checked: one === lane,
                onAction: () => useSidePanel.setState({ eventLane: one }),
              })),
            },
          ]}
        >
          {laneNames[lane]}
        </Menu>
      </div>
      <EventList text={text} lane={lane} />
    </div>
  );
}

/** The list alone, for a flex column. Without props it shows every key event. */
export function EventList({ text = '', lane = 'all', objects }: Partial<Omit<EventFilter, 'showsRoutine'>>) {
  const key = objects?.join(' ');
  const region = useRef<HTMLElement>(null);
  const shown = useRef<{ rows: EventRow[]; by: unknown } | null>(null);
  const [showsRoutine, setShowsRoutine] = useState(false);
  // A phone scrolls the whole sheet, so the region itself never scrolls.
  const isPhone = useIsPhone();
  const [hasScrolled, setHasScrolled] = useState(false);
  useEffect(() => {
    const element = region.current;
    const onScroll = () => setHasScrolled(true);
    element?.addEventListener('scroll', onScroll, { passive: true, once: true });
    return () => element?.removeEventListener('scroll', onScroll);
  }, []);
  const most = isPhone || hasScrolled ? MAX_ROWS : FIRST_ROWS;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies `objects`, which is a new array on every render.
  const read = useCallback((): EventRow[] => {
    const isScrolled = (region.current?.scrollTop ?? 0) > 4;
    if (isScrolled && shown.current?.by === read) return shown.current.rows;
    const state = useCluster.getState();
    const names = namesOf(state.snapshot, state.events.list);
    const rows = filterEvents(
      eventsShown(state),
      { text, lane, objects, showsRoutine },
      (event) => sentenceText(event, names),
      most,
    );
    shown.current = { rows, by: read };
    return rows;
  }, [text, lane, key, most, showsRoutine]);
  const rows = useThrottled(subscribeToEvents, read, REFRESH_MS);
  const { snapshot, events } = useCluster.getState();
  const capacity = EVENT_CAP.toLocaleString(i18n.locale);
  return (
    <>
      <label className="mx-4 flex min-h-7 items-center gap-2 self-start text-small text-t2 phone:min-h-11">
        <input
          type="checkbox"
          checked={showsRoutine || text.trim() !== ''}
          disabled={text.trim() !== ''}
          onChange={(event) => setShowsRoutine(event.target.checked)}
          className="size-4 accent-accent"
        />
        {t`Show routine steps`}
      </label>
      <ScrollRegion
        ref={region}
        className="min-h-0 flex-1 overflow-y-auto contain-strict phone:overflow-visible phone:contain-none"
        name={t`List of events, newest first`}
      >
        {/* The list is one Tab stop; the arrow keys move between its rows. */}
        <ol data-own-arrows onKeyDown={moveFocus}>
          {rows.map(({ event, times }, index) => (
            <Row
              key={`${event.id} ${isUncommitted(event, events.list, snapshot)}`}
              event={event}
              times={times}
              isTabStop={index === 0}
            />
          ))}
        </ol>
        {rows.length === 0 && <p className="px-4 py-3 text-t2">{t`No matching events.`}</p>}
        {rows.length >= MAX_ROWS && (
          <p className="px-4 py-3 text-caption text-t3">{t`Search to find older events. The log keeps the last ${capacity}.`}</p>
        )}
      </ScrollRegion>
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

const Row = memo(function Row({ event, times, isTabStop }: EventRow & { isTabStop: boolean }) {
  const { select, setHover, snapshot, events } = useCluster.getState();
  const news = event.kind === 'gossip.endpoint' && !event.data.own ? event.data : null;
  const { lead, rest } = news
    ? say(endpointNewsText(news, event.machine ?? '', times))
    : sentenceOf(event, namesOf(snapshot, events.list));
  const isInput = event.kind.startsWith('input.');
  // Several nodes can report the same, so this is no count of repetitions.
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
        <time className="min-w-11 flex-none text-caption text-t3">{timeText(event.at, 1)}</time>
        <span className="min-w-0 wrap-anywhere">
          <span className={isInput ? 'font-[650] text-accent' : ''}>{lead}</span>{' '}
          <span className="text-t2">{rest}</span>
          {times > 1 && !news && (
            <span className="ml-1 text-caption whitespace-nowrap text-t3">{t`+${similar} similar`}</span>
          )}
        </span>
      </button>
    </li>
  );
});
