/** Makes images of the scene's band together with the view below it, without their controls. */
import { t } from '@lingui/core/macro';
import { createContext, destroyContext, domToCanvas } from 'modern-screenshot';
import { embeddedFontCss } from '../../../views/canvas/screenshot/embedded-fonts.ts';
import './scene-camera.css';

export interface Size {
  width: number;
  height: number;
}

/** Copying styles takes most of a frame's time. These have no effect on a still image, or repeat other properties. */
const IDLE_STYLES =
  /^(--|animation|transition|scroll-|overscroll|view-|timeline|anchor|position-|corner|caret|math|ruby|shape-(outside|margin|image)|break|contain-|border-image|-webkit-mask|(row|column)-rule|text-emphasis|font-synthesis)|(^|-)(block|inline|start|end)-/;

function sceneElement(): HTMLElement {
  const element = document.getElementById('stage')?.closest<HTMLElement>(`:has(> section[aria-label="${t`Scene`}"])`);
  if (!element) throw new Error(t`The presenter has left the scene.`);
  return element;
}

/** Scales the scene to `pixels` on its longer side. H.264 needs even sides. */
export function sceneSize(pixels: number): Size {
  const { offsetWidth, offsetHeight } = sceneElement();
  const scaled = (side: number): number => 2 * Math.round((side * pixels) / Math.max(offsetWidth, offsetHeight) / 2);
  return { width: scaled(offsetWidth), height: scaled(offsetHeight) };
}

/** Each `capture` draws on the same canvas. */
export async function withSceneCamera(
  size: Size,
  film: (capture: () => Promise<HTMLCanvasElement>) => Promise<void>,
): Promise<void> {
  const element = sceneElement();
  const { offsetWidth: width, offsetHeight: height } = element;
  const windowSize: Size = { width: innerWidth, height: innerHeight };
  const style = getComputedStyle(element);
  const context = await createContext(element, {
    width,
    height,
    scale: size.width / width,
    font: { cssText: await embeddedFontCss() },
    backgroundColor: style.backgroundColor,
    includeStyleProperties: [...style].filter((name) => !IDLE_STYLES.test(name)),
    style: { zoom: '1', scale: 'none' },
    features: { restoreScrollPosition: true, copyScrollbar: false },
    // A canvas without pixels cannot be copied, and the content of a hidden control need not be.
    filter: (node) =>
      !(node instanceof HTMLCanvasElement && node.width === 0) && !node.parentElement?.matches('button[data-control]'),
  });
  const canvas = Object.assign(document.createElement('canvas'), size);
  const ctx = canvas.getContext('2d', { willReadFrequently: true })!;
  const zoom = element.currentCSSZoom ?? 1;
  // An image keeps each box's width, and text that was measured under `zoom` would wrap in it. A transform changes no layout.
  element.style.cssText = `zoom: ${1 / zoom}; scale: ${zoom}; transform-origin: 0 0; flex: none; width: ${width}px; height: ${height}px`;
  element.toggleAttribute('data-exporting', true);
  try {
    await film(async () => {
      if (sceneElement() !== element || innerWidth !== windowSize.width || innerHeight !== windowSize.height)
        throw new Error(t`The window has changed its size.`);
      // The library would add the fonts and the rules of pseudo-elements once more for each frame.
      context.svgStyles.clear();
      context.svgStyleElement?.replaceChildren();
      ctx.drawImage(await domToCanvas(context), 0, 0, size.width, size.height);
      return canvas;
    });
  } finally {
    element.style.cssText = '';
    element.removeAttribute('data-exporting');
    destroyContext(context);
  }
}
