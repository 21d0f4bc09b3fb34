/**
 * Imitates Chrome's "Translate this page", from a script world of its own. It merges adjacent texts, replaces them with
 * nested `<font>` elements, replaces bold text with a copy, and moves that to the end. Its language is upper case.
 */
import type { Locator, Page } from '@playwright/test';

export async function translatePage(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const { frameTree } = await session.send('Page.getFrameTree');
  const world = await session.send('Page.createIsolatedWorld', { frameId: frameTree.frame.id });
  const { exceptionDetails } = await session.send('Runtime.evaluate', {
    expression: `(${keepTranslating})()`,
    contextId: world.executionContextId,
  });
  if (exceptionDetails) throw new Error(exceptionDetails.exception?.description);
}

function keepTranslating(): void {
  const font = (content: Node | string): HTMLElement => {
    const element = document.createElement('font');
    element.append(content);
    return element;
  };
  const textsOf = (element: Element): Text[] =>
    [...element.childNodes].filter((node) => node instanceof Text).filter(({ data }) => data.trim() !== '');
  const translate = (element: Element): void => {
    if (element.matches('font, script, noscript, style, svg, textarea, option, [translate=no]')) return;
    const isNew = textsOf(element).length > 0;
    for (const text of textsOf(element)) {
      if (!text.isConnected) continue;
      while (text.nextSibling instanceof Text) {
        text.appendData(text.nextSibling.data);
        text.nextSibling.remove();
      }
      element.insertBefore(font(font(text.data.toUpperCase())), text);
      text.remove();
    }
    for (const bold of isNew ? element.querySelectorAll(':scope > :is(b, strong)') : []) {
      bold.remove();
      element.append(' ', bold.cloneNode(true));
    }
    for (const child of [...element.children]) translate(child);
  };
  document.documentElement.lang = 'fr';
  translate(document.body);
  let frame = 0;
  new MutationObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => translate(document.body));
  }).observe(document.body, { subtree: true, childList: true, characterData: true });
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
export const staleText = (locator: Locator): Promise<{ shown: string; rendered: string } | null> =>
  locator.evaluate((element) => {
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
  });
