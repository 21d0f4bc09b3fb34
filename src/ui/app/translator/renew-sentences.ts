/**
 * Makes a browser's translator translate a changed sentence again as a whole, by re-inserting its element at the same
 * position. Otherwise Firefox translates each changed text node alone, and overwrites it when an older translation
 * arrives.
 */

/** Unlike `insertBefore`, this keeps the focus and running animations. Older browsers lack it. */
type Parent = Node & { moveBefore?(node: Node, next: Node | null): void };

const isInline = (element: Element): boolean => /^(?:inline|none)$/.test(getComputedStyle(element).display);

export function renewSentences(changed: readonly Node[]): void {
  const elements = changed.flatMap((node) => sentenceAround(node instanceof Element ? node : node.parentElement));
  for (const element of new Set(elements)) (element.parentNode as Parent).moveBefore?.(element, element.nextSibling);
}

/** Returns the translatable elements from `element` up to its block, as long as they have only inline children. */
function sentenceAround(element: Element | null): Element[] {
  if (!(element instanceof HTMLElement) || !document.body.contains(element)) return [];
  // Skips the view and the terminal, which change in every frame. Testing the `div` still lets inline commands pass.
  if (element.closest('div')?.translate === false || ![...element.children].every(isInline)) return [];
  const outer = isInline(element) ? sentenceAround(element.parentElement) : [];
  return element.translate ? [element, ...outer] : outer;
}
