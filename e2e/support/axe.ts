/** The accessibility check that specs share. */
import AxeBuilder from '@axe-core/playwright';
import type { SwarmPage } from './swarm-page.ts';

/** Lists axe's serious and critical findings, for the whole page or for the selector `part`. */
export async function seriousFindings({ page }: SwarmPage, part?: string): Promise<string[]> {
  const axe = new AxeBuilder({ page });
  // The dark theme differs from the light one only in its colours.
  if (await page.evaluate(() => document.documentElement.dataset.theme === 'dark')) axe.withRules('color-contrast');
  const { violations } = await (part ? axe.include(part) : axe).analyze();
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`));
}
