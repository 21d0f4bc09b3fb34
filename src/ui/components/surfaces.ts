/** The Tailwind classes of cards, notes and other surfaces. A feature adds only layout to them. */

/** A panel that lies flat on the page. */
export const card = 'rounded-card bg-card shadow-card';

/** A panel that floats over the view. */
export const floatingCard = 'rounded-card bg-card shadow-overlay';

/** An area within a card, such as code or a group of fields. */
export const well = 'rounded-control bg-well outlined:border outlined:border-line2';

/** A hint, or feedback on what the user has done. */
export const accentNote = 'rounded-control bg-accent-soft px-3 py-1.5';

/** A failure, or something that stands in the user's way. */
export const dangerNote = 'rounded-control bg-danger-soft px-3 py-1.5';

/** A piece of code in a sentence. */
export const inlineCode = 'rounded-[4px] bg-t1/7 px-0.5 font-mono text-[length:max(13px,0.88em)]';

/** The last row of a `Dialog`, which stays in sight. Its margins take back the dialog's padding. */
export const dialogFooter =
  'sticky bottom-0 -mx-6 -mb-6 border-t border-line bg-card px-6 py-3 phone:-mx-4 phone:-mb-4 phone:px-4';
