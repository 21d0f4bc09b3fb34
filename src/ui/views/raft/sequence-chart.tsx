/** The message sequence chart: one lifeline per manager, with time running downwards. */
import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, memo, useCallback, useLayoutEffect, useRef } from 'react';
import { timeText } from '../../narration/time-text.ts';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { isFollowing } from '../../state/followed.ts';
import { useThrottled } from '../../state/hooks.ts';
import { useElementSize } from '../shared/element-size.ts';
import { type ChartedMessages, chartedMessages } from './kept-messages.ts';
import { type Row, recentRows } from './sequence.ts';
import { Lifelines, SequenceRow } from './sequence-row.tsx';

const MAX_ROWS = 120;
const REFRESH_MS = 250;

function subscribe(listener: () => void): () => void {
  return useCluster.subscribe((state, before) => {
    if (state.snapshot !== before.snapshot || state.eventsVersion !== before.eventsVersion) listener();
  });
}

/** Returns a text that changes whenever the row has to be drawn again. */
const signature = (row: Row): string =>
  `${row.at} ${row.until} ${[...row.lifelines]} ${'peers' in row ? [...row.peers] : row.note.type}`;

/** Rows are rebuilt on every refresh, but only the last few change. */
const MemoisedRow = memo(
  SequenceRow,
  (a, b) =>
    a.isTabStop === b.isTabStop &&
    a.time === b.time &&
    a.managers.join() === b.managers.join() &&
    signature(a.row) === signature(b.row),
);

function omissionText({ heartbeats, others }: ChartedMessages['cutOff']): string {
  const ofHeartbeats = (time: string): string => t`Rewind to see the heartbeats before ${time}.`;
  const ofOthers = (time: string): string => t`Rewind to see all messages before ${time}.`;
  return [heartbeats && ofHeartbeats(timeText(heartbeats, 0)), others && ofOthers(timeText(others, 0))]
    .filter(Boolean)
    .join(' ');
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const buttons: EventTarget[] = [...event.currentTarget.querySelectorAll('button')];
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (!step || !buttons.includes(event.target)) return;
  event.preventDefault();
  event.stopPropagation();
  (buttons[buttons.indexOf(event.target) + step] as HTMLElement | undefined)?.focus();
}

const MIN_TAIL_HEIGHT = 8;

/** Scrolls to the bottom, and pads the space below the last row so that the top visible row is not cut in half. */
function scrollToEnd(chart: HTMLElement): void {
  const tail = chart.lastElementChild as HTMLElement;
  const overflow = tail.offsetTop + MIN_TAIL_HEIGHT - chart.clientHeight;
  const topRow =
    overflow > 0 ? [...chart.querySelectorAll('li')].find(({ offsetTop }) => offsetTop >= overflow) : undefined;
  tail.style.minHeight = `${MIN_TAIL_HEIGHT + (topRow ? topRow.offsetTop - overflow : 0)}px`;
  chart.scrollTo({ top: chart.scrollHeight });
}

/** `names` lists the managers, separated by spaces, so that the chart does not render for every snapshot. */
export const SequenceChart = memo(function SequenceChart(props: { names: string; collapse: boolean }): JSX.Element {
  const { names, collapse } = props;
  const read = useCallback((): { rows: Row[]; omission: string } => {
    const state = useCluster.getState();
    const { messages, cutOff } = chartedMessages(state.snapshot);
    const source = { events: eventsShown(state), messages, now: state.snapshot?.now ?? 0 };
    const rows = recentRows({ ...source, managers: names.split(' '), collapse }).slice(-MAX_ROWS);
    return { rows, omission: omissionText(cutOff) };
  }, [names, collapse]);
  const { rows, omission } = useThrottled(subscribe, read, REFRESH_MS);
  const isFollowingRequest = useCluster(isFollowing);
  const managers = names.split(' ');
  const times = rows.map(({ at }) => timeText(at));
  const newestMessage = rows.findLast((row) => 'peers' in row);

  const [scroller, { height }] = useElementSize<HTMLElement>();
  const followsEnd = useRef(true);
  useLayoutEffect(() => {
    if (followsEnd.current && rows.length > 0 && height > 0 && scroller.current) scrollToEnd(scroller.current);
  }, [rows, height, scroller]);

  return (
    <div className="min-h-0 flex-1 overflow-x-auto">
      <div className="flex h-full flex-col" style={{ minWidth: 72 + managers.length * 44 }}>
        {/* The header has the same scrollbar gutter as the rows, so that the names stand over their lifelines. */}
        <div className="flex flex-none overflow-hidden border-b border-line py-0.5 pr-2 [scrollbar-gutter:stable]">
          <span className="w-15 flex-none pr-1 text-right text-small/5 text-t3">{t`Time`}</span>
          {managers.map((name) => (
            <b key={name} className="min-w-0 flex-1 truncate text-center text-small/5">
              {name}
            </b>
          ))}
        </div>
        <section
          ref={scroller}
          aria-label={t`Message sequence chart`}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the chart.
          tabIndex={0}
          onKeyDown={moveFocus}
          onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
            // A scroll event that arrives during a resize is not the user's.
            if (Math.abs(clientHeight - height) > 1) return;
            followsEnd.current = scrollHeight - scrollTop - clientHeight < 24;
          }}
          className="relative flex min-h-0 flex-1 flex-col overflow-y-auto pr-2 [scrollbar-gutter:stable]"
        >
          {omission && <p className="px-3 py-0.5 text-small text-t2">{omission}</p>}
          {managers.length === 1 && (
            <p className="px-3 py-1 text-center text-small text-t2">{t`A single manager sends no Raft messages.`}</p>
          )}
          {isFollowingRequest && (
            <p className="px-3 py-1 text-center text-small text-t2">{t`Raft messages are left out while you follow a request.`}</p>
          )}
          <ol>
            {rows.map((row, index) => (
              <MemoisedRow
                key={row.key}
                row={row}
                time={times[index] === times[index - 1] ? '' : times[index]!}
                managers={managers}
                isTabStop={row === newestMessage}
              />
            ))}
          </ol>
          <div className="relative ml-15 flex-1">
            <Lifelines managers={managers} lifelines={rows.at(-1)?.lifelines ?? new Map()} />
          </div>
        </section>
      </div>
    </div>
  );
});
