/** Keeps highlights (xterm decorations) on the rows that match a value, such as the selected object, during output. */
import type { IDecoration, IDecorationOptions, Terminal } from '@xterm/xterm';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { throttled } from '../../state/throttle.ts';

export interface MarkSource<T> {
  current(): T | null;
  /** Calls the listener when the subject changes. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
  /** Output comes in bursts, so the marks are refreshed at most this often. */
  refreshMs: number;
}

const storeSource = (field: 'selection' | 'hover', refreshMs: number): MarkSource<ObjectRef> => ({
  current: () => useCluster.getState()[field],
  subscribe: (listener) => useCluster.subscribe((state, before) => state[field] !== before[field] && listener()),
  refreshMs,
});

export const SELECTED: MarkSource<ObjectRef> = storeSource('selection', 150);
export const HOVERED: MarkSource<ObjectRef> = storeSource('hover', 60);

type MarksInRow<T> = (row: number, source: T) => Omit<IDecorationOptions, 'marker'>[];

/** Marks each visible row as `marksIn` says. Returns a function that stops it. */
export function keepMarked<T>(terminal: Terminal, source: MarkSource<T>, marksIn: MarksInRow<T>): () => void {
  let marks: (IDecoration | undefined)[] = [];
  const refresh = throttled(() => {
    for (const mark of marks) mark?.marker.dispose();
    marks = [];
    const current = source.current();
    const { type, viewportY, baseY, cursorY } = terminal.buffer.active;
    // Full-screen programs redraw constantly, so they get no marks.
    if (!current || type === 'alternate') return;
    for (let row = 0; row < terminal.rows; row++)
      for (const options of marksIn(row, current)) {
        const marker = terminal.registerMarker(viewportY + row - baseY - cursorY);
        marks.push(terminal.registerDecoration({ ...options, marker }));
      }
  }, source.refreshMs);
  const scheduleRefresh = (): void => {
    if (source.current() || marks.length > 0) refresh(undefined);
  };
  for (const on of [terminal.onWriteParsed, terminal.onScroll, terminal.onResize]) on(scheduleRefresh);
  const unsubscribe = source.subscribe(scheduleRefresh);
  scheduleRefresh();
  return () => {
    unsubscribe();
    refresh.cancel();
  };
}
