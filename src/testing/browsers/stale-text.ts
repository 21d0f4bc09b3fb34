/** Compares the page with what React has rendered. The function is sent to the page as text, so it can import nothing. */

export interface StaleText {
  shown: string;
  rendered: string;
}

/** The part of React's internal tree that holds the texts. */
interface Fiber {
  type: unknown;
  stateNode: unknown;
  memoizedProps: string | { children?: unknown } | null;
  child: Fiber | null;
  sibling: Fiber | null;
}

/** Returns both texts if an element shows other characters than React has rendered, whatever their case and order. */
export function staleTextOf(element: Element): StaleText | null {
  const textOf = (fiber: Fiber | null, isInside: boolean): string => {
    if (!fiber) return '';
    const { type, stateNode, memoizedProps: props, child, sibling } = fiber;
    const counts =
      stateNode instanceof Element
        ? stateNode === element || (isInside && (!stateNode.isConnected || element.contains(stateNode)))
        : isInside;
    const own =
      typeof props === 'string' ? stateNode instanceof Text && props : typeof type === 'string' && props?.children;
    const text = counts && (typeof own === 'string' || typeof own === 'number') ? own : '';
    return text + textOf(child, counts) + textOf(sibling, isInside);
  };
  const [, root] = Object.entries(document.getElementById('root')!).find(([key]) =>
    key.startsWith('__reactContainer'),
  )!;
  const [shown, rendered] = [element.textContent, textOf(root.stateNode.current, false)];
  const characters = (text: string): string => [...text.toUpperCase().replace(/\s/g, '')].sort().join('');
  return characters(shown) === characters(rendered) ? null : { shown, rendered };
}
