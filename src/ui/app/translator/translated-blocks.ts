/** Remembers what each block of text held before a browser's translator changed it, for `tolerate-translator.ts`. */
import { type Content, contentBefore, restoreContent } from './original-content.ts';

/** The node names that can be part of a sentence. A translator may move words between such nodes. */
const INLINE = /^(?:#text|A|ABBR|B|BDI|CODE|DFN|EM|FONT|I|KBD|MARK|S|SMALL|SPAN|STRONG|SUB|SUP|U)$/;

/** The original content of one block, such as a paragraph. A write to any node that it guards restores all of it. */
class TranslatedBlock {
  readonly #originals = new Map<Node, Content>();
  readonly #guarded: Node[] = [];

  /** Only the first content counts, because a later one is a translation itself. */
  remember(node: Node, content: Content): void {
    if (this.#originals.has(node)) return;
    this.#originals.set(node, content);
    this.#guard(node);
    if (typeof content !== 'string') for (const child of content) this.#guardPart(child);
  }

  /** Guards inline nodes, and all of a detached element: a copy has replaced it, so writes to it would go unseen. */
  #guardPart(node: Node): void {
    if (node.isConnected && !INLINE.test(node.nodeName)) return;
    this.#guard(node);
    for (const child of node.childNodes) this.#guardPart(child);
  }

  #guard(node: Node): void {
    this.#guarded.push(node);
    guards.set(node, (guards.get(node) ?? new Set<TranslatedBlock>()).add(this));
  }

  restore(): Node[] {
    for (const node of this.#guarded.splice(0)) guards.get(node)?.delete(this);
    const nodes = [...this.#originals.keys()];
    restoreContent(this.#originals);
    this.#originals.clear();
    return nodes;
  }
}

const blocks = new WeakMap<Node, TranslatedBlock>();
/** The blocks to restore before a node is written to. */
const guards = new WeakMap<Node, Set<TranslatedBlock>>();

export function rememberOriginals(records: readonly MutationRecord[]): void {
  const originals = contentBefore(records);
  // The body is never restored, because it has no text and the translator may add its own controls there.
  originals.delete(document.body);
  const originalParents = new Map<Node, Node>();
  for (const [node, content] of originals)
    if (typeof content !== 'string') for (const child of content) originalParents.set(child, node);
  const blockAround = (node: Node): Node => {
    const parent = originalParents.get(node) ?? node.parentNode;
    return parent && (INLINE.test(node.nodeName) || !node.isConnected) ? blockAround(parent) : node;
  };
  for (const [node, content] of originals) {
    const element = blockAround(node);
    // What the user types does not come from a translator.
    if (element instanceof Element && element.closest('textarea, [contenteditable]')) continue;
    const block = blocks.get(element) ?? new TranslatedBlock();
    blocks.set(element, block);
    block.remember(node, content);
  }
}

/** Undoes every translation that `node` is part of. Returns the restored nodes. */
export function restoreAround(node: Node): Node[] {
  const restore = (part: Node): Node[] => [...(guards.get(part) ?? [])].flatMap((block) => block.restore());
  const parent = node.parentNode;
  if (!(node instanceof Text) || parent?.childNodes.length !== 1) return restore(node);
  // React writes an element's only text to whichever node it finds there, so a translator's node has to stay.
  const restored = [...restore(node), ...restore(parent)];
  if (!node.parentNode) parent.replaceChildren(node);
  return restored;
}
