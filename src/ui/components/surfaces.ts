/** The class names of the page's surfaces. A feature adds only layout to them. */

/** A panel that rests on the stage. */
export const card = 'rounded-card bg-card shadow-card';

/** A panel that floats over the stage. */
export const floatingCard = 'rounded-card bg-card shadow-overlay';

/** An area within a card, such as code or a group of fields. */
export const well = 'rounded-control bg-well inset-ring inset-ring-line';
