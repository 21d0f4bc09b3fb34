/** The attributes by which a mark names itself on hover, and with `isFocusable` also to the keyboard. */
import type { AriaRole } from 'react';

interface Naming {
  'data-hint': string;
  role?: AriaRole;
  tabIndex?: 0;
  'aria-label'?: string;
}

/** Of many marks of one kind, only one should be focusable, or Tab would take too long to cross the picture. */
export function namedMark(hint: string, isFocusable = false): Naming {
  return { 'data-hint': hint, ...(isFocusable && { role: 'img', tabIndex: 0, 'aria-label': hint }) };
}
