/**
 * Turns names in the terminal into links: hovering highlights the object in the view, a click selects it, a URL
 * opens the Browser, and `swarmscope:` the manual.
 */

import type { ILink, Terminal } from '@xterm/xterm';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { hasManual, manualAddress } from '../../state/manual.ts';
import { openPage } from '../../state/requested-page.ts';
import { type NameInLine, namesInLine } from './names-in-line.ts';

/** Returns the names in one row of the buffer. Simplified: a name that wraps to the next row is not joined up. */
export function namesAt(terminal: Terminal, line: number, host: string): NameInLine[] {
  const { snapshot } = useCluster.getState();
  const text = terminal.buffer.active.getLine(line)?.translateToString(true) ?? '';
  return snapshot && text !== '' ? namesInLine(text, snapshot, host) : [];
}

/** `onHover` is called when the pointer enters or leaves a link. */
export function linkNames(terminal: Terminal, host: string, onHover: (ref: ObjectRef | null) => void): void {
  terminal.registerLinkProvider({
    provideLinks: (y, callback) => {
      const names = namesAt(terminal, y - 1, host).filter(({ target }) => !('manual' in target) || hasManual());
      callback(names.length === 0 ? undefined : names.map((name) => linkOf(name, y, onHover)));
    },
  });
}

function linkOf({ from, to, target }: NameInLine, y: number, onHover: (ref: ObjectRef | null) => void): ILink {
  const ref = 'ref' in target ? target.ref : null;
  return {
    range: { start: { x: from + 1, y }, end: { x: to, y } },
    text: '',
    decorations: { pointerCursor: true, underline: true },
    activate: () => {
      if ('url' in target) openPage(target.url);
      else if ('manual' in target) window.open(manualAddress(target.manual), '_blank', 'noreferrer');
      else useCluster.getState().select(target.ref);
    },
    hover: () => ref && onHover(ref),
    leave: () => ref && onHover(null),
  };
}
