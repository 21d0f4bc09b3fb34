/** In a talk, highlights the lines of output that prove a step's answer: those that contain its `proof` text. */
import type { Terminal } from '@xterm/xterm';
import { palettes } from '../../look/palette.ts';
import { useProjectedTerminal } from '../../state/projected-terminal.ts';
import { keepMarked, type MarkSource } from './marks.ts';
import { promptPattern } from './names-in-line.ts';

const PROOF: MarkSource<string> = {
  current: () => useProjectedTerminal.getState().proof,
  subscribe: (listener) => useProjectedTerminal.subscribe(({ proof }, before) => proof !== before.proof && listener()),
  refreshMs: 60,
};

/** Keeps the marks up to date. Returns a function that stops it. */
export function markProof(terminal: Terminal): () => void {
  const { accent: backgroundColor, onInverse: foregroundColor } = palettes.dark;
  return keepMarked(terminal, PROOF, (row, proof) => {
    const { active } = terminal.buffer;
    const line = active.getLine(active.viewportY + row)?.translateToString(true) ?? '';
    const isProof = line.includes(proof) && !promptPattern.test(line);
    return isProof ? [{ width: terminal.cols, backgroundColor, foregroundColor }] : [];
  });
}
