/** The accessibility check that specs share. */
import axe from 'axe-core';
import { endCssTransitions } from '../../src/ui/state/css-transitions.ts';
import type { SwarmPage } from './swarm-page.ts';

/** Lists axe's findings, for the whole page or for the selector `part`. */
export async function axeFindings(
  { page }: SwarmPage,
  part = 'html',
  impacts = ['minor', 'moderate', 'serious', 'critical'],
): Promise<string[]> {
  // Loading axe costs more than a check, so it stays in the page.
  for (const frame of page.frames())
    if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(axe.source);
  await page.evaluate(endCssTransitions);
  return page.evaluate(
    async ([selector, wanted]) => {
      // The dark theme differs from the light one only in its colours.
      const isDark = document.documentElement.dataset.theme === 'dark';
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(selector, {
        resultTypes: ['violations'],
        ...(isDark && { runOnly: ['color-contrast'] }),
      });
      return violations
        .filter(({ impact }) => wanted.includes(impact!))
        .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`));
    },
    [part, impacts] as const,
  );
}

export const seriousFindings = (swarm: SwarmPage, part?: string): Promise<string[]> =>
  axeFindings(swarm, part, ['serious', 'critical']);
