/** Finds the services of a stack file, even while it has errors, and reports the one under the pointer. */
import { yamlLanguage } from '@codemirror/lang-yaml';
import { syntaxTree } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';

type Tree = ReturnType<typeof syntaxTree>;
type SyntaxNode = Tree['topNode'];

export interface ServiceRange {
  name: string;
  from: number;
  to: number;
}

export function serviceRanges(text: string, tree: Tree = yamlLanguage.parser.parse(text)): ServiceRange[] {
  const pairsIn = (node: SyntaxNode | null | undefined): SyntaxNode[] =>
    (node?.getChild('BlockMapping') ?? node?.getChild('FlowMapping'))?.getChildren('Pair') ?? [];
  const nameOf = (pair: SyntaxNode): string => {
    const key = pair.getChild('Key');
    return text.slice(key?.from, key?.to).replace(/^["']|["']$/g, '');
  };
  const services = pairsIn(tree.topNode.getChild('Document')).find((pair) => nameOf(pair) === 'services');
  return pairsIn(services).map((pair) => ({ name: nameOf(pair), from: pair.from, to: pair.to }));
}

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
