/** Works out from mutation records what DOM nodes held before a browser's translator changed them, and restores it. */

/** An element's children, or a text node's text. */
export type Content = Node[] | string;

/** Returns the content that each changed node had before the first of `records`, which must reach up to now. */
export function contentBefore(records: readonly MutationRecord[]): Map<Node, Content> {
  const texts = new Map<Node, string>();
  const children = new Map<Node, Node[]>();
  // Undoes the records, newest first, on copies of the child lists. Only a change of text has an `oldValue`.
  for (const { target, oldValue, addedNodes, removedNodes, previousSibling } of records.toReversed()) {
    if (oldValue !== null) {
      texts.set(target, oldValue);
      continue;
    }
    const added = new Set(addedNodes);
    const nodes = (children.get(target) ?? [...target.childNodes]).filter((node) => !added.has(node));
    nodes.splice(previousSibling ? nodes.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
    children.set(target, nodes);
  }
  return new Map<Node, Content>([...texts, ...children]);
}

/** Puts the contents back. A node that is in its place is not moved, so it keeps its focus and scroll position. */
export function restoreContent(contents: ReadonlyMap<Node, Content>): void {
  // All removals come first, because a former parent may now be inside its child.
  for (const [node, content] of contents) {
    if (typeof content === 'string') node.nodeValue = content;
    else for (const child of [...node.childNodes]) if (!content.includes(child)) child.remove();
  }
  for (const [node, content] of contents) {
    if (typeof content === 'string') continue;
    for (const [index, child] of content.entries())
      if (node.childNodes[index] !== child) node.insertBefore(child, node.childNodes[index] ?? null);
  }
}
