/**
 * The list of actions in the History panel. An action expands to its steps, and a step to its events. Actions whose
 * effects overlap (the same `joint`) expand together.
 */
import { t } from '@lingui/core/macro';
import { ChevronRight } from 'lucide-react';
import { type ComponentProps, Fragment, type JSX } from 'react';
import type { EventId, Micros } from '../../../protocol/events.ts';
import { seekTo } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { timeText } from '../../narration/time-text.ts';
import { historyKey, isPast, useCluster } from '../../state/cluster-store.ts';
import { unfoldInHistory, useSidePanel } from '../../state/side-panel.ts';
import { EventRows } from '../../views/shared/events/event-list.tsx';
import { durationText } from './chapter-text.ts';
import { type ActionChapter, type ActionEntry, useActionEntries } from './use-actions.ts';

const scrollToElement = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

/** Scrolls only the list. `scrollIntoView` would also move a page that embeds this one, unasked. */
function scrollListTo(element: HTMLElement | null): void {
  element?.closest('section')?.scrollTo({ top: element.offsetTop });
}

/** Lists the actions whose names contain `text`. */
export function MatchingActions({ text }: { text: string }): JSX.Element {
  const matches = useActionEntries().filter(
    ({ kind, name }) => kind === 'action' && name.toLowerCase().includes(text.toLowerCase()),
  );
  return (
    <ol className="max-h-[40%] flex-none overflow-y-auto px-4 text-small">
      {matches.map((entry) => (
        <li key={entry.key} className="flex items-center gap-1.5 py-1">
          <time className="text-small text-t3">{timeText(entry.from, 0)}</time>
          <span className="min-w-0 flex-1 font-semibold wrap-anywhere">{entry.name}</span>
          <GoBeforeButton entry={entry} />
        </li>
      ))}
    </ol>
  );
}

function GoBeforeButton({ entry: { name, before } }: { entry: ActionEntry }): JSX.Element {
  return (
    <Button
      size="small"
      aria-label={t`Go to before: ${name}`}
      onClick={() => void seekTo(before)}
    >{t`Go to before`}</Button>
  );
}

export function HistoryActions(): JSX.Element {
  const entries = useActionEntries();
  const history = useCluster(historyKey);
  // The action and step that the user has expanded in this history. By default, the latest action is expanded.
  const chosen = useSidePanel(({ unfolded }) => (unfolded?.history === history ? unfolded : null));
  const { action, step } = chosen ?? { action: entries.slice(1).at(-1)?.key, step: null };
  const expand = (action: string | null, step: number | null): void => unfoldInHistory({ history, action, step });
  const joint = entries.find(({ key }) => key === action)?.joint ?? null;
  const isExpanded = (entry: ActionEntry): boolean => entry.key === action || (joint !== null && entry.joint === joint);
  const firstExpanded = entries.find(isExpanded);
  const scrollRefOf = (entry: ActionEntry) => {
    // An expanded step comes into view in place of its action, because a low panel has no room for both.
    if (chosen) return entry.key === action && step === null ? scrollToElement : null;
    return entry === firstExpanded ? scrollListTo : null;
  };
  const current = useCluster((state) =>
    // The last action that has happened at the playhead.
    entries.findLastIndex(({ after }, index) => index === 0 || !isPast(state) || after < state.snapshot!.eventCount),
  );
  return (
    <ol className="text-small">
      {entries.map((entry, index) => {
        const { key, name } = entry;
        const isOpen = isExpanded(entry);
        return (
          <Fragment key={key}>
            <li ref={scrollRefOf(entry)} className="scroll-mb-7 border-t border-line">
              <div className={`flex items-center gap-1 pr-4 ${index > current ? 'text-t3' : ''}`}>
                <ExpandButton isOpen={isOpen} onClick={() => expand(isOpen ? null : key, null)}>
                  <time className="text-small text-t3">{timeText(entry.from, 0)}</time>
                  <span className={`my-1 font-semibold ${isOpen ? '' : 'line-clamp-2'}`}>{name}</span>
                </ExpandButton>
                {entry.kind !== 'setup' && <GoBeforeButton entry={entry} />}
              </div>
              {isOpen && (
                <Steps
                  entry={entry}
                  upTo={entries[index + 1]?.after}
                  isCurrent={index === current}
                  open={key === action ? step : null}
                  onOpen={(stepIndex) => expand(key, stepIndex)}
                />
              )}
            </li>
            {index === current && <PlayheadRow />}
          </Fragment>
        );
      })}
    </ol>
  );
}

interface StepsProps {
  entry: ActionEntry;
  /** The id of the last event of this action. Undefined for the latest action. */
  upTo: EventId | undefined;
  isCurrent: boolean;
  open: number | null;
  onOpen: (step: number | null) => void;
}

/**
 * Returns the time from which a step's events are listed. A takeover starts a microsecond late, because the deciding
 * vote arrives at that very time and belongs to the election.
 */
const startOf = (chapter?: ActionChapter): Micros =>
  chapter ? chapter.from + (chapter.step === 'takeover' ? 1 : 0) : Infinity;

/** The first and the last step also take the action's events before and after them, so that none is left out. */
function Steps({ entry: { after, chapters }, upTo, isCurrent, open, onOpen }: StepsProps): JSX.Element {
  const current = useCluster((state) =>
    isCurrent && isPast(state) ? chapters.findLastIndex(({ from }) => from <= state.snapshot!.now) : -1,
  );
  if (chapters.length === 0) return <EventRows range={{ after, upTo }} />;
  return (
    <ol className="pb-1 pl-4">
      {chapters.map(({ label, from, duration, continues }, index) => (
        <li
          key={`${from} ${label}`}
          ref={index === open ? scrollToElement : null}
          aria-current={index === current && 'step'}
        >
          <ExpandButton isOpen={index === open} onClick={() => onOpen(index === open ? null : index)}>
            <span className={index === current ? 'font-semibold text-accent' : ''}>{label}</span>
            {duration !== null && <span className="text-small text-t3">{durationText(duration)}</span>}
            {continues && (
              <span className="ml-auto max-w-[45%] pr-4 text-right text-small text-t2">{t`continues “${continues}”`}</span>
            )}
          </ExpandButton>
          {index === open && (
            <EventRows
              range={{
                after,
                upTo,
                from: index === 0 ? 0 : startOf(chapters[index]),
                until: startOf(chapters[index + 1]),
              }}
            />
          )}
        </li>
      ))}
    </ol>
  );
}

function ExpandButton({ isOpen, children, ...button }: ComponentProps<'button'> & { isOpen: boolean }): JSX.Element {
  return (
    <button
      type="button"
      aria-expanded={isOpen}
      {...button}
      className="flex w-full min-w-0 items-center gap-1.5 py-1 pl-3 text-left -outline-offset-2 hover:bg-raise phone:min-h-11 [&>span]:wrap-anywhere"
    >
      <ChevronRight size={14} aria-hidden="true" className={`flex-none text-t2 ${isOpen ? 'rotate-90' : ''}`} />
      {children}
    </button>
  );
}

function PlayheadRow(): JSX.Element {
  const time = useCluster((state) => (isPast(state) ? timeText(state.snapshot!.now, 0) : null));
  return (
    <li aria-current="time" className="bg-accent-soft px-4 py-0.5 font-semibold">
      {time === null ? t`You are here: now` : t`You are here: ${time}`}
    </li>
  );
}
