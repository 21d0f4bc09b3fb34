/** Marks the parts of a kept lesson that a replay gives again, so that a link can leave them out. */

export const RECAP_MARK = '<!-- recap -->';
export const OUTPUT = 'output';

/** The paragraph after the mark, and each block of output. */
const DERIVED = new RegExp(`^(?:${RECAP_MARK}\\n(?:.+\\n)*|(\`{3,})${OUTPUT}\\n(?:.*\\n)*?\\1\\n)\\n?`, 'gm');

export const withoutDerived = (source: string): string => source.replace(DERIVED, '');
