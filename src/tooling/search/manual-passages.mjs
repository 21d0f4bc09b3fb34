// Cuts the manual into passages for the search: its paragraphs, list items, table rows and terms.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../ensure.mjs';
import { sectionsOf, siteAddress } from '../manual/markdown.mjs';

/** Of rows that only list ids. */
const MINOR_WEIGHT = 0.6;

/** @type {(name: string) => import('../manual/markdown.mjs').Section[]} */
const read = (name) => sectionsOf(readFileSync(join(root, 'docs', name), 'utf8'));

/** @returns {import('../../course/search/passage.ts').Passage[]} */
export function manualPassages() {
  const forContributors = read('index.md').find(({ id }) => id === 'contributors')?.links;
  if (!forContributors) throw new Error('docs/index.md must list the pages about the code under "Contributors"');
  const names = readdirSync(join(root, 'docs')).filter((name) => name.endsWith('.md') && name !== 'index.md');
  return names.flatMap((name) => {
    const sections = read(name);
    return sections
      .flatMap(({ id, title, parts, terms }) => (terms.length > 0 ? terms : parts.map((text) => ({ id, title, text }))))
      .map(({ id, title, text }) => ({
        kind: forContributors.some(({ href }) => href === name) ? 'contributor' : 'manual',
        title,
        source: sections[0]?.title ?? name,
        text,
        // A heading is found by its section's first passage, which need not repeat it.
        ...(sections.some((one) => one.id === id && one.parts[0] === text) && { purpose: title }),
        address: `docs/${siteAddress(name)}#${id}`,
        ...(/· `[^·]*`$/.test(text) && { weight: MINOR_WEIGHT }),
      }));
  });
}
