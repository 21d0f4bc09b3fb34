/** Highlights the terminal rows that name the selected object. */
import type { IDecoration, Terminal } from '@xterm/xterm';
import type { ObjectRef } from '../../../protocol/events.ts';
import { palettes } from '../../look/palette.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { nodeWithId, splitRef } from '../../state/rows.ts';
import { refInLine } from './find-in-line.ts';
import { promptPattern } from './names-in-line.ts';

/** Output comes in bursts, so the marks are refreshed at most this often. */
const REFRESH_MS = 150;

/** Returns the object that a row names. The host in the prompt does not count. */
export function refInRow(terminal: Terminal, row: number): ObjectRef | null {
  const { snapshot } = useCluster.getState();
  const { active } = terminal.buffer;
  const line = active.getLine(active.viewportY + row)?.translateToString(true) ?? '';
  return snapshot && refInLine(line.replace(promptPattern, ''), snapshot);
}

/** Keeps the marks up to date. Returns a function that stops it. */
export function markSelected(terminal: Terminal): () => void {
  let marks: IDecoration[] = [];
  let timer: ReturnType<typeof setTimeout> | null = null;
  const refresh = () => {
    timer = null;
    for (const mark of marks) mark.marker.dispose();
    marks = [];
    const selection = machineOfNode(useCluster.getState().selection);
    // Full-screen programs redraw constantly, so they get no marks.
    if (!selection || terminal.buffer.active.type === 'alternate') return;
    const rows = Array.from({ length: terminal.rows }, (_, row) => row);
    marks = rows.filter((row) => refInRow(terminal, row) === selection).flatMap((row) => markRow(terminal, row));
  };
  const later = () => {
    if (useCluster.getState().selection || marks.length > 0) timer ??= setTimeout(refresh, REFRESH_MS);
  };
  const stops = [terminal.onWriteParsed(later), terminal.onScroll(later), terminal.onResize(later)];
  const forget = useCluster.subscribe((state, before) => {
    if (state.selection !== before.selection) later();
  });
  later();
  return () => {
    forget();
    for (const stop of stops) stop.dispose();
    if (timer !== null) clearTimeout(timer);
  };
}

function markRow(terminal: Terminal, row: number): IDecoration[] {
  const { viewportY, baseY, cursorY } = terminal.buffer.active;
  const marker = terminal.registerMarker(viewportY + row - baseY - cursorY);
  const backgroundColor = palettes.dark.line;
  const mark = terminal.registerDecoration({ marker, width: terminal.cols, backgroundColor });
  return mark ? [mark] : [];
}

/** Rows refer to hosts, so a selected node is resolved to its host. */
function machineOfNode(selection: ObjectRef | null): ObjectRef | null {
  if (!selection) return null;
  const { kind, id } = splitRef(selection);
  const machine = kind === 'node' ? nodeWithId(useCluster.getState().snapshot, id)?.machine : undefined;
  return machine ? `machine:${machine}` : selection;
}
