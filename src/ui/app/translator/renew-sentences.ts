/**
 * Makes a browser's translator treat changed sentences as new, by moving their elements to where they are. Otherwise
 * Firefox translates each changed text node alone, and overwrites it when an older translation arrives.
 */

/** Unlike `insertBefore`, this keeps the focus and running animations. Older browsers lack it. */
type Parent = Node & { moveBefore?(node: Node, next: Node | null): void };

const isInline = (element: Element): boolean => /^(?:inline|none)$/.test(getComputedStyle(element).display);

export function renewSentences(changed: readonly Node[]): void {
  const elements = changed.flatMap((node) => sentenceAround(node instanceof Element ? node : node.parentElement));
  for (const element of new Set(elements)) (element.parentNode as Parent).moveBefore?.(element, element.nextSibling);
}

function sentenceAround(element: Element | null): Element[] {
  if (!(element instanceof HTMLElement) || !document.body.contains(element)) return [];
  // A command inside a sentence counts, but not the view or the terminal, which change in every frame.
  if (element.closest('div')?.translate === false || ![...element.children].every(isInline)) return [];
  const outer = isInline(element) ? sentenceAround(element.parentElement) : [];
  return element.translate ? [element, ...outer] : outer;
}
