/**
 * Highlights terminal text with xterm decorations: the rows that name the selected object, the names of the hovered
 * object, and in a talk the output that proves the answer to the current question.
 */
import type { IDecoration, IDecorationOptions, Terminal } from '@xterm/xterm';
import type { StoreApi } from 'zustand';
import type { ObjectRef } from '../../../protocol/events.ts';
import { palettes } from '../../look/palette.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useProjectedTerminal } from '../../state/projected-terminal.ts';
import { nodeWithId, splitRef } from '../../state/rows.ts';
import { throttled } from '../../state/throttle.ts';
import { namesAt } from './name-links.ts';
import { promptPattern, refInLine } from './names-in-line.ts';

/** Output comes in bursts, so the marks are refreshed at most this often. */
const REFRESH_MS = { selection: 150, hover: 60, proof: 60 };

const textOfRow = ({ buffer: { active } }: Terminal, row: number): string =>
  active.getLine(active.viewportY + row)?.translateToString(true) ?? '';

/** Returns the object that a visible row names. The host in the prompt does not count. */
export function refInRow(terminal: Terminal, row: number): ObjectRef | null {
  const { snapshot } = useCluster.getState();
  return snapshot && refInLine(textOfRow(terminal, row), snapshot);
}

/** Keeps all marks up to date. Returns the functions that stop it. */
export function startMarking(terminal: Terminal, host: string): (() => void)[] {
  const { line, inverse, accent, onInverse: foregroundColor } = palettes.dark;
  const markHoveredNames: MarksInRow<ObjectRef> = (row, ref) =>
    namesAt(terminal, terminal.buffer.active.viewportY + row, host)
      .filter(({ target }) => 'ref' in target && target.ref === ref)
      .map(({ from, to }) => ({ x: from, width: to - from, backgroundColor: inverse, foregroundColor }));
  const markSelectedRow: MarksInRow<ObjectRef> = (row, ref) =>
    refInRow(terminal, row) === machineOfNode(ref) ? [{ width: terminal.cols, backgroundColor: line }] : [];
  // In a talk, the lines of output that contain a step's `proof` text prove its answer.
  const markProof: MarksInRow<string> = (row, proof) => {
    const text = textOfRow(terminal, row);
    const isProof = text.includes(proof) && !promptPattern.test(text);
    return isProof ? [{ width: terminal.cols, backgroundColor: accent, foregroundColor }] : [];
  };
  return [
    keepMarked(terminal, useCluster, 'hover', markHoveredNames),
    keepMarked(terminal, useCluster, 'selection', markSelectedRow),
    keepMarked(terminal, useProjectedTerminal, 'proof', markProof),
  ];
}

/** Rows refer to hosts, so a selected node is resolved to its host. */
function machineOfNode(selection: ObjectRef): ObjectRef {
  const { kind, id } = splitRef(selection);
  const machine = kind === 'node' ? nodeWithId(useCluster.getState().snapshot, id)?.machine : undefined;
  return machine ? `machine:${machine}` : selection;
}

type MarksInRow<Subject> = (row: number, subject: Subject) => Omit<IDecorationOptions, 'marker'>[];

/** Marks each visible row as `marksIn` says, while the store's field has a value. Returns a function that stops it. */
function keepMarked<State, Field extends keyof State & keyof typeof REFRESH_MS>(
  terminal: Terminal,
  store: Pick<StoreApi<State>, 'getState' | 'subscribe'>,
  field: Field,
  marksIn: MarksInRow<NonNullable<State[Field]>>,
): () => void {
  let marks: (IDecoration | undefined)[] = [];
  const refresh = throttled(() => {
    for (const mark of marks) mark?.marker.dispose();
    marks = [];
    const subject = store.getState()[field];
    const { type, viewportY, baseY, cursorY } = terminal.buffer.active;
    // Full-screen programs redraw constantly, so they get no marks.
    if (!subject || type === 'alternate') return;
    for (let row = 0; row < terminal.rows; row++)
      for (const options of marksIn(row, subject)) {
        const marker = terminal.registerMarker(viewportY + row - baseY - cursorY);
        marks.push(terminal.registerDecoration({ ...options, marker }));
      }
  }, REFRESH_MS[field]);
  const scheduleRefresh = (): void => {
    if (store.getState()[field] || marks.length > 0) refresh(undefined);
  };
  for (const on of [terminal.onWriteParsed, terminal.onScroll, terminal.onResize]) on(scheduleRefresh);
  const unsubscribe = store.subscribe((state, before) => state[field] !== before[field] && scheduleRefresh());
  scheduleRefresh();
  return () => {
    unsubscribe();
    refresh.cancel();
  };
}
