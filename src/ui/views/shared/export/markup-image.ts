/**
 * Turns a part of the page into an image: an SVG with the part's markup and the page's style sheets. Screenshot
 * libraries copy every element's computed style instead, which is several times too slow for the frames of a clip.
 */

import { escapeHtml } from '../../../../lib/escape-html.ts';
import type { Size } from '../element-size.ts';
import { embeddedFontCss } from './embedded-fonts.ts';

/** Returns the page's style sheets, except the terminal's: they are large, and are part of its markup. */
export const pageSheets = (): CSSStyleSheet[] =>
  [...document.styleSheets].filter(
    ({ href, ownerNode }) =>
      (href === null || href.startsWith(location.origin)) && !ownerNode?.parentElement?.closest('.xterm'),
  );

/** Returns a sheet's source. A rule's `cssText` would lose a partly overridden shorthand that has a variable. */
async function sourceOf({ href, ownerNode }: CSSStyleSheet): Promise<string> {
  if (href === null) return ownerNode?.textContent ?? '';
  const response = await fetch(href);
  if (!response.ok) throw new Error(`${href}: HTTP ${response.status}`);
  return response.text();
}

/** Matches a media query on the window's size or the kind of pointer, and captures its condition. */
const WINDOW_QUERY = /(?<!\\)@media([^{]*(?:width|height|pointer)[^{]*)/g;
/** Matches `vw` and `vh` lengths, but only in declarations, because a class name can contain one too. */
const WINDOW_LENGTH = /(?<=[\s:(,])([\d.]+)[dsl]?v([wh])\b(?=[^{}]*})/g;

/** Resolves what depends on the window, so that the image keeps its layout at any size and on any device. */
const resolveForThisWindow = (css: string): string =>
  css
    .replace(WINDOW_QUERY, (_, query: string) => (matchMedia(query).matches ? '@media all' : '@media not all'))
    .replace(
      WINDOW_LENGTH,
      (_, percent: string, side: string) => `${(Number(percent) * (side === 'w' ? innerWidth : innerHeight)) / 100}px`,
    );

const NO_SCROLLBARS = '* { scrollbar-width: none !important }';

export interface Renderer {
  /** A document with its fonts embedded. It uses `foreignObject`, which needs a browser to display. */
  svg(markup: string, size: Size, title: string): string;
  image(markup: string, size: Size): Promise<HTMLImageElement>;
}

export async function openRenderer(extraCss: string): Promise<Renderer> {
  const css = (await Promise.all(pageSheets().map(sourceOf))).join('\n').replace(/@font-face\s*{[^}]*}/g, '');
  const style = `<style><![CDATA[${resolveForThisWindow(css)}${await embeddedFontCss()}${NO_SCROLLBARS}${extraCss}]]></style>`;
  const encodedStyle = encodeURIComponent(style);
  return {
    svg: (markup, size, title) =>
      `${head(size)}<title>${escapeHtml(title).replace(NOT_XML, '')}</title>${style}${body(markup)}`,
    async image(markup, size) {
      const image = new Image();
      image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(head(size))}${encodedStyle}${encodeURIComponent(body(markup))}`;
      await image.decode();
      return image;
    },
  };
}

const head = ({ width, height }: Size): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" data-theme="${document.documentElement.dataset.theme}">`;

const body = (markup: string): string => `<foreignObject width="100%" height="100%">${markup}</foreignObject></svg>`;

/** Matches the characters that XML 1.0 forbids, such as control characters. */
const NOT_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** Marks what is on the screen, but enters no export. */
const PRIVATE = '[data-private]';

/** Returns an element's markup, styled with `position` and without the descendants that match `omitted`. */
export function markupOf(element: HTMLElement, position: Partial<CSSStyleDeclaration>, omitted?: string): string {
  let copy = copyOf(element, omitted);
  for (const one of copy.querySelectorAll(omitted ? `${omitted}, ${PRIVATE}` : PRIVATE)) one.remove();
  Object.assign(copy.style, { position: 'fixed', margin: '0', ...position });
  // The ancestors have no boxes. They are there for selectors and inherited styles.
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    const ancestor = parent.cloneNode() as HTMLElement;
    ancestor.style.display = 'contents';
    ancestor.append(copy);
    copy = ancestor;
  }
  return new XMLSerializer().serializeToString(copy).replace(NOT_XML, '');
}

/** Clones an element with what markup lacks: canvas pixels, form state, scroll positions and animations. */
function copyOf(element: HTMLElement, omitted?: string): HTMLElement {
  const root = element.cloneNode(true) as HTMLElement;
  const copies = root.querySelectorAll<HTMLElement>('*');
  const originals = [...element.querySelectorAll('*')];
  for (const { effect } of element.getAnimations({ subtree: true })) {
    if (!(effect instanceof KeyframeEffect) || !effect.target || effect.pseudoElement) continue;
    const { transform, translate, scale, opacity } = getComputedStyle(effect.target);
    Object.assign((copies[originals.indexOf(effect.target)] ?? root).style, { transform, translate, scale, opacity });
  }
  originals.forEach((original, index) => {
    const copy = copies[index]!;
    if (original instanceof HTMLOptionElement) copy.toggleAttribute('selected', original.selected);
    else if (original instanceof HTMLInputElement) copy.toggleAttribute('checked', original.checked);
    else if (original instanceof HTMLCanvasElement && original.width > 0 && !(omitted && original.matches(omitted))) {
      // An image runs no scripts, so a canvas is an ordinary box in it.
      copy.style.background = `url(${original.toDataURL()}) 0 0 / 100% 100%`;
    } else if (isScrolled(original))
      for (const { style } of copy.querySelectorAll<HTMLElement>(':scope > :not(.sticky)'))
        style.transform = `translate(${-original.scrollLeft}px, ${-original.scrollTop}px) ${style.transform}`;
  });
  return root;
}

/** Reading a scroll position is slow, and most elements are shapes or have no children to move. */
const isScrolled = (element: Element): boolean =>
  element instanceof HTMLElement &&
  element.childElementCount > 0 &&
  (element.scrollTop !== 0 || element.scrollLeft !== 0);
