/** Builds the attributes that give an SVG shape a hover hint and, optionally, a tab stop with an accessible name. */
import type { AriaRole } from 'react';

interface HintAttributes {
  'data-hint': string;
  role?: AriaRole;
  tabIndex?: 0;
  'aria-label'?: string;
}

/** Make only one shape of each kind focusable, or Tab would take too long to cross the diagram. */
export function hintAttributes(hint: string, isFocusable = false): HintAttributes {
  return { 'data-hint': hint, ...(isFocusable && { role: 'img', tabIndex: 0, 'aria-label': hint }) };
}
