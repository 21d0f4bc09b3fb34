/**
 * Keeps the page working under the browser's translator, which replaces text nodes with `<font>` elements, and may merge,
 * copy and reorder the parts of a sentence. React still holds the original nodes: it would fail to remove them, and
 * update them unseen. So a translated block gets its original nodes back just before the page writes to one of them.
 * The translator then finds new text, and translates the block again.
 */
import { beforeWrite } from './before-write.ts';
import { type Content, contentBefore, restoreContent } from './original-content.ts';

/** A sentence runs through these elements, so its words can move between them. */
const INLINE = /^(?:#text|A|ABBR|B|BDI|CODE|DFN|EM|FONT|I|KBD|MARK|S|SMALL|SPAN|STRONG|SUB|SUP|U)$/;

class TranslatedBlock {
  readonly #originals = new Map<Node, Content>();
  readonly #stops: (() => void)[] = [];

  /** Only the first content counts, because a later one is a translation itself. */
  remember(node: Node, content: Content): void {
    if (this.#originals.has(node)) return;
    this.#originals.set(node, content);
    this.#guard(node);
    if (typeof content !== 'string') for (const child of content) this.#guardPart(child);
  }

  /** An element that has left the page was replaced by a copy, so a write anywhere inside it would go unseen. */
  #guardPart(node: Node): void {
    if (node.isConnected && !INLINE.test(node.nodeName)) return;
    this.#guard(node);
    for (const child of node.childNodes) this.#guardPart(child);
  }

  #guard(node: Node): void {
    this.#stops.push(beforeWrite(node, () => this.#restore()));
  }

  #restore(): void {
    for (const stop of this.#stops.splice(0)) stop();
    restoreContent(this.#originals);
    this.#originals.clear();
  }
}

const blocks = new WeakMap<Node, TranslatedBlock>();

export function tolerateTranslator(): void {
  // The page creates no `<font>`, and one batch of records comes from one script.
  new MutationObserver((records) => {
    if (records.some(addsFont)) rememberOriginals(records);
  }).observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
}

function addsFont({ addedNodes }: MutationRecord): boolean {
  for (const node of addedNodes) if (node.nodeName === 'FONT') return true;
  return false;
}

function rememberOriginals(records: readonly MutationRecord[]): void {
  const originals = contentBefore(records);
  // The body has no text, and the translator may add its own controls there.
  originals.delete(document.body);
  const parents = new Map<Node, Node>();
  for (const [node, content] of originals)
    if (typeof content !== 'string') for (const child of content) parents.set(child, node);
  const blockAround = (node: Node): Node => {
    const parent = parents.get(node) ?? node.parentNode;
    return parent && (INLINE.test(node.nodeName) || !node.isConnected) ? blockAround(parent) : node;
  };
  for (const [node, content] of originals) {
    const element = blockAround(node);
    const block = blocks.get(element) ?? new TranslatedBlock();
    blocks.set(element, block);
    block.remember(node, content);
  }
}
