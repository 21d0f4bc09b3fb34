/**
 * Imitates Chrome's "Translate this page", from a script world of its own. It merges adjacent texts, replaces them with
 * nested `<font>` elements, replaces bold text with a copy, and moves that to the end. Its language is upper case.
 */
import type { Locator, Page } from '@playwright/test';
import { type StaleText, staleTextOf } from '../../src/testing/browsers/stale-text.ts';

/** How another translator differs from Chrome's. */
export interface Habits {
  /** It puts in new text nodes without a `<font>`. */
  isBare?: boolean;
  keepsLang?: boolean;
  /** It runs as a script of the page. */
  sharesWorld?: boolean;
}

export async function translatePage(page: Page, habits: Habits = {}): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const { frameTree } = await session.send('Page.getFrameTree');
  const world = await session.send('Page.createIsolatedWorld', { frameId: frameTree.frame.id });
  const { exceptionDetails } = await session.send('Runtime.evaluate', {
    expression: `(${keepTranslating})(${JSON.stringify(habits)})`,
    contextId: habits.sharesWorld ? undefined : world.executionContextId,
  });
  if (exceptionDetails) throw new Error(exceptionDetails.exception?.description);
}

function keepTranslating({ isBare, keepsLang }: Habits): void {
  const font = (content: Node | string): HTMLElement => {
    const element = document.createElement('font');
    element.append(content);
    return element;
  };
  const textsOf = (element: Element): Text[] =>
    [...element.childNodes]
      .filter((node) => node instanceof Text)
      .filter(({ data }) => (isBare ? /[a-z]/ : /\S/).test(data));
  const translate = (element: Element): void => {
    if (element.matches('font, script, noscript, style, svg, textarea, option, [translate=no]')) return;
    const isNew = textsOf(element).length > 0;
    for (const text of textsOf(element)) {
      if (!text.isConnected) continue;
      while (text.nextSibling instanceof Text) {
        text.appendData(text.nextSibling.data);
        text.nextSibling.remove();
      }
      const translated = new Text(text.data.toUpperCase());
      element.insertBefore(isBare ? translated : font(font(translated)), text);
      text.remove();
    }
    for (const bold of isNew ? element.querySelectorAll(':scope > :is(b, strong)') : []) {
      bold.remove();
      element.append(' ', bold.cloneNode(true));
    }
    for (const child of [...element.children]) translate(child);
  };
  if (!keepsLang) document.documentElement.lang = 'fr';
  translate(document.body);
  let frame = 0;
  new MutationObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => translate(document.body));
  }).observe(document.body, { subtree: true, childList: true, characterData: true });
}

export const staleText = (locator: Locator): Promise<StaleText | null> => locator.evaluate(staleTextOf);
