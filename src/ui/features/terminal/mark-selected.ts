/** Highlights the terminal rows that name the selected object. */
import type { Terminal } from '@xterm/xterm';
import type { ObjectRef } from '../../../protocol/events.ts';
import { palettes } from '../../look/palette.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { nodeWithId, splitRef } from '../../state/rows.ts';
import { refInLine } from './find-in-line.ts';
import { keepMarked, SELECTED } from './marks.ts';
import { promptPattern } from './names-in-line.ts';

/** Returns the object that a row names. The host in the prompt does not count. */
export function refInRow(terminal: Terminal, row: number): ObjectRef | null {
  const { snapshot } = useCluster.getState();
  const { active } = terminal.buffer;
  const line = active.getLine(active.viewportY + row)?.translateToString(true) ?? '';
  return snapshot && refInLine(line.replace(promptPattern, ''), snapshot);
}

/** Keeps the marks up to date. Returns a function that stops it. */
export function markSelected(terminal: Terminal): () => void {
  return keepMarked(terminal, SELECTED, (row, ref) =>
    refInRow(terminal, row) === machineOfNode(ref)
      ? [{ width: terminal.cols, backgroundColor: palettes.dark.line }]
      : [],
  );
}

/** Rows refer to hosts, so a selected node is resolved to its host. */
function machineOfNode(selection: ObjectRef): ObjectRef {
  const { kind, id } = splitRef(selection);
  const machine = kind === 'node' ? nodeWithId(useCluster.getState().snapshot, id)?.machine : undefined;
  return machine ? `machine:${machine}` : selection;
}
