/** The search palette (Ctrl+K). It finds objects, actions, and passages of the lessons and the manual. */

import { t } from '@lingui/core/macro';
import { type JSX, type KeyboardEvent, useId, useMemo, useRef, useState } from 'react';
import { fieldClass } from '../../components/control-classes.ts';
import { Dialog } from '../../components/dialog.tsx';
import { HitText } from '../../player/search/hit-text.tsx';
import { useSearch } from '../../player/search/use-search.ts';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { entriesOf } from './entries.ts';
import type { Entry } from './rank.ts';
import { type EntrySource, resultsFor } from './results.ts';

export default function PaletteDialog() {
  const [query, setQuery] = useState('');
  const [active, setActive] = useState(0);
  const [showsAll, setShowsAll] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  const list = useId();
  // The entries come from one snapshot, so that the list does not move under the pointer.
  const entrySource = useMemo((): EntrySource => {
    const state = useCluster.getState();
    const { snapshot } = state;
    if (!snapshot) return { entriesFor: () => [], names: new Set() };
    const names = new Set([...snapshot.machines, ...snapshot.services].map(({ name }) => name.toLowerCase()));
    return { entriesFor: entriesOf(snapshot, eventsShown(state)), names };
  }, []);
  const answers = useSearch(query);
  const results = useMemo(
    () => resultsFor(query, entrySource, answers, showsAll ? null : () => setShowsAll(true)),
    [query, entrySource, answers, showsAll],
  );
  const choose = (entry: Entry | undefined) => {
    if (!entry) return;
    if (entry.staysOpen) field.current?.focus();
    else closeDialog();
    entry.run();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const steps: Record<string, number> = { ArrowDown: 1, ArrowUp: -1, PageDown: 8, PageUp: -8 };
    const step = steps[event.key];
    if (step !== undefined) {
      event.preventDefault();
      const next = Math.max(0, Math.min(results.length - 1, active + step));
      setActive(next);
      document.getElementById(`${list}-${next}`)?.scrollIntoView({ block: 'nearest' });
    } else if (event.key === 'Enter') {
      event.preventDefault();
      choose(results[active]);
    }
  };
  return (
    <Dialog title={t`Search`} onClose={closeDialog} width="w-[860px]">
      <input
        ref={field}
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        data-begin-here
        type="text"
        role="combobox"
        aria-expanded="true"
        aria-controls={list}
        aria-activedescendant={results.length > 0 ? `${list}-${active}` : undefined}
        aria-label={t`Ask a question, or search for an object, action or command`}
        placeholder={t`A term, a lesson or a question. Or: kill node3, --constraint, 0:17`}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setActive(0);
          setShowsAll(false);
        }}
        onKeyDown={onKeyDown}
        className={`${fieldClass} h-10 w-full px-3 text-prominent`}
      />
      <p role="status" className="min-h-6 px-3 pt-1 text-small text-t2">
        {answers.notice || (results.length === 0 ? t`No results` : '')}
      </p>
      <div
        key={query}
        id={list}
        role="listbox"
        aria-label={t`Results`}
        className="h-[clamp(120px,100*var(--dvh)-186px,640px)] overflow-y-auto"
      >
        {results.map((entry, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the keys are the input's.
          <div
            // biome-ignore lint/suspicious/noArrayIndexKey: two tasks of one slot have the same text.
            key={index}
            id={`${list}-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            // A drag selects a passage's text, to copy a command.
            onClick={() => (!entry.hit || getSelection()?.isCollapsed !== false) && choose(entry)}
            onPointerMove={() => setActive(index)}
            className="flex min-h-9 cursor-default flex-wrap items-baseline gap-x-3 rounded-control px-3 py-[7px] aria-selected:bg-accent-soft aria-selected:inset-ring aria-selected:inset-ring-accent"
          >
            {entry.hit ? <HitText hit={entry.hit} /> : <EntryText entry={entry} />}
          </div>
        ))}
      </div>
    </Dialog>
  );
}

function EntryText({ entry: { group, text, isCommand } }: { entry: Entry }): JSX.Element {
  return (
    <>
      <span className="w-20 flex-none text-small text-t3">{group}</span>
      <span
        translate={isCommand ? 'no' : undefined}
        className={`min-w-0 flex-1 wrap-anywhere ${isCommand ? 'font-mono text-small' : ''}`}
      >
        {text}
      </span>
    </>
  );
}
