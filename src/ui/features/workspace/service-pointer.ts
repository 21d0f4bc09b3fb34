/** Reports the service of a stack file that is under the pointer. */
import { syntaxTree } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import { serviceRanges } from '../../actions/service-lines.ts';

/** Calls `point` with the service whose lines are under the pointer, and with null when it leaves them. */
export function pointingAtServices(point: (service: string | null) => void): Extension {
  let pointed: string | null = null;
  const report = (service: string | null): void => {
    if (service !== pointed) point(service);
    pointed = service;
  };
  const serviceAt = (view: EditorView, y: number): string | null => {
    const height = y - view.documentTop;
    const line = view.lineBlockAtHeight(height);
    if (height > line.bottom) return null;
    const ranges = serviceRanges(view.state.doc.toString(), syntaxTree(view.state));
    return ranges.find(({ from, to }) => from <= line.to && line.from < to)?.name ?? null;
  };
  return [
    EditorView.domEventObservers({
      pointermove: ({ clientY }, view) => report(serviceAt(view, clientY)),
      pointerleave: () => report(null),
    }),
    ViewPlugin.define(() => ({ destroy: () => report(null) })),
  ];
}
