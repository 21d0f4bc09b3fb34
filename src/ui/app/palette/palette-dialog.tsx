/** The search palette (Ctrl-K): the keyboard's way to every object and action. */

import { t } from '@lingui/core/macro';
import { type KeyboardEvent, useId, useMemo, useState } from 'react';
import { Dialog } from '../../components/dialog.tsx';
import { eventsShown, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { entriesOf, entriesOfQuery, eventSearch } from './entries.ts';
import { type Entry, rank } from './rank.ts';

export default function PaletteDialog() {
  const [query, setQuery] = useState('');
  const [active, setActive] = useState(0);
  const list = useId();
  const close = () => closeDialog();
  // The entries come from one snapshot, so that the list does not move under the pointer.
  const entriesFor = useMemo((): ((query: string) => Entry[]) => {
    const state = useCluster.getState();
    return state.snapshot ? entriesOf(state.snapshot, eventsShown(state)) : () => [];
  }, []);
  const found = useMemo(
    () => rank(entriesOfQuery(query), entriesFor(query), query, eventSearch(query.trim())),
    [entriesFor, query],
  );
  const choose = (entry: Entry | undefined) => {
    if (!entry) return;
    close();
    entry.run();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const steps: Record<string, number> = { ArrowDown: 1, ArrowUp: -1, PageDown: 8, PageUp: -8 };
    const step = steps[event.key];
    if (step !== undefined) {
      event.preventDefault();
      const next = Math.max(0, Math.min(found.length - 1, active + step));
      setActive(next);
      document.getElementById(`${list}-${next}`)?.scrollIntoView({ block: 'nearest' });
    } else if (event.key === 'Enter') {
      event.preventDefault();
      choose(found[active]);
    }
  };
  return (
    <Dialog title={t`Search`} onClose={close} width="w-[620px]">
      <input
        data-begin-here
        type="text"
        role="combobox"
        aria-expanded="true"
        aria-controls={list}
        aria-activedescendant={found.length > 0 ? `${list}-${active}` : undefined}
        aria-label={t`Search for an object, action or command`}
        placeholder={t`node3, kill, docker service ls, 0:17, stop when task web.* failed`}
        value={query}
        onChange={(event) => {
          setQuery(event.target.value);
          setActive(0);
        }}
        onKeyDown={onKeyDown}
        className="h-10 w-full rounded-control border border-line2 bg-stage px-3 text-body text-t1 placeholder:text-t3"
      />
      <div id={list} role="listbox" aria-label={t`Results`} className="mt-2 h-[min(420px,50dvh)] overflow-y-auto">
        {found.map((entry, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: the keys are the input's.
          <div
            // biome-ignore lint/suspicious/noArrayIndexKey: two tasks of one slot have the same text.
            key={index}
            id={`${list}-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === active}
            onClick={() => choose(entry)}
            onPointerMove={() => setActive(index)}
            className="flex min-h-9 cursor-default items-baseline gap-3 px-3 py-[7px] aria-selected:bg-raise aria-selected:shadow-[inset_3px_0_0_var(--t1)]"
          >
            <span className="w-20 flex-none text-caption text-t3">{entry.group}</span>
            <span
              translate={entry.isCommand ? 'no' : undefined}
              className={entry.isCommand ? 'font-mono text-small' : ''}
            >
              {entry.text}
            </span>
          </div>
        ))}
        {found.length === 0 && <p className="px-3 py-2 text-t2">{t`No results`}</p>}
      </div>
    </Dialog>
  );
}
