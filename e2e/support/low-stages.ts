/** The sizes that the picture has above a tall terminal. */
import type { Page } from '@playwright/test';

export interface LowStage {
  width: number;
  height: number;
  /** The view may scroll at this size. */
  mayScroll: boolean;
}

export const lowStages: readonly LowStage[] = [
  { width: 1366, height: 240, mayScroll: false },
  { width: 997, height: 240, mayScroll: false },
  { width: 1024, height: 290, mayScroll: false },
  { width: 1920, height: 430, mayScroll: false },
  { width: 911, height: 265, mayScroll: false },
  { width: 911, height: 190, mayScroll: true },
  { width: 390, height: 330, mayScroll: true },
];

/** Gives the picture this size, whatever the layout around it. Returns the size as text. */
export async function resizeStage(page: Page, { width, height }: Omit<LowStage, 'mayScroll'>): Promise<string> {
  await page.setViewportSize({ width, height: 1000 });
  await page.evaluate((rule) => {
    // Unlike a style element, this sheet is gone when a warm page is reset.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rule);
    document.adoptedStyleSheets = [sheet];
    return window.swarmscope.painted();
  }, `#stage { height: ${height}px !important; min-height: 0 !important; }`);
  return `${width}x${height}`;
}
