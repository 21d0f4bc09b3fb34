/** Keeps the marks for the selected or hovered object up to date while the terminal prints and scrolls. */
import type { IDecoration, IDecorationOptions, Terminal } from '@xterm/xterm';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { throttled } from '../../state/throttle.ts';

/** Output comes in bursts, so the marks are refreshed at most this often. */
const REFRESH_MS = { selection: 150, hover: 60 } as const;

type MarksInRow = (row: number, ref: ObjectRef) => Omit<IDecorationOptions, 'marker'>[];

/** Returns a function that stops it. */
export function keepMarked(terminal: Terminal, subject: keyof typeof REFRESH_MS, marksIn: MarksInRow): () => void {
  let marks: (IDecoration | undefined)[] = [];
  const refresh = throttled(() => {
    for (const mark of marks) mark?.marker.dispose();
    marks = [];
    const ref = useCluster.getState()[subject];
    const { type, viewportY, baseY, cursorY } = terminal.buffer.active;
    // Full-screen programs redraw constantly, so they get no marks.
    if (!ref || type === 'alternate') return;
    for (let row = 0; row < terminal.rows; row++)
      for (const look of marksIn(row, ref)) {
        const marker = terminal.registerMarker(viewportY + row - baseY - cursorY);
        marks.push(terminal.registerDecoration({ ...look, marker }));
      }
  }, REFRESH_MS[subject]);
  const later = (): void => {
    if (useCluster.getState()[subject] || marks.length > 0) refresh(undefined);
  };
  for (const on of [terminal.onWriteParsed, terminal.onScroll, terminal.onResize]) on(later);
  const unsubscribe = useCluster.subscribe((state, before) => state[subject] !== before[subject] && later());
  later();
  return () => {
    unsubscribe();
    refresh.cancel();
  };
}
