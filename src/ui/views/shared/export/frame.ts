/** Selects the part of the page that exported images and clips show: the view and its caption, without controls. */
import { t } from '@lingui/core/macro';
import { markupOf, openRenderer, type Renderer } from './markup-image.ts';

/**
 * CSS that hides controls but keeps their space, so that the layout is as on the page. The classes are those of
 * `Button`. A button with `data-fact` has a label that the image needs, and becomes plain text. Its icon stays
 * only with the value `with-icon`, because most icons say that something can be pressed.
 */
const NO_CONTROLS = `
  button:is(.inline-flex.rounded-control, [data-control]):not([data-fact]),
  [data-fact]:not([data-fact="with-icon"]) > .lucide,
  input, label:has(input), #stage section:has(select), [data-caption] fieldset,
  [role="tablist"], [data-scroll-cue], [data-toolbar] { visibility: hidden }
  [data-fact] { border-color: transparent; background: none }`;

export const openFrameRenderer = (css = ''): Promise<Renderer> => openRenderer(NO_CONTROLS + css);

export function viewArea(): HTMLElement {
  const area = document.querySelector<HTMLElement>('[data-view-area]');
  if (!area?.offsetHeight) throw new Error(t`The page shows no cluster.`);
  return area;
}

export const stage = (): HTMLElement => viewArea().querySelector('#stage')!;

export const captionText = (): string =>
  viewArea().querySelector('[data-caption] [role="status"]')?.textContent.trim() ?? '';

/** Returns the markup of the view area or of its stage, for the corner of an image. */
export function frameMarkup(part: HTMLElement, { omitted = '', extraHeight = 0 }): string {
  const { width, height } = getComputedStyle(part);
  const box = { left: '0', top: '0', width, height: `calc(${height} + ${extraHeight}px)` };
  return markupOf(part, { ...box, background: 'var(--stage)' }, omitted);
}
