/** The Tailwind classes of controls other than `Button`. A feature adds only layout to them. */

/** A field for text, or a select. Its lower edge has the contrast of 3:1 by which it is recognised. */
export const fieldClass =
  'rounded-control border border-line border-b-line2 bg-well px-2 text-t1 placeholder:text-t3 focus-visible:outline-accent disabled:bg-raise aria-invalid:border-danger outlined:border-line2';

/** A field as high as the button beside it. */
export const lineField: string = `${fieldClass} h-8 min-w-0 phone:h-11`;

/** One of a few answers. Unlike a `Button`, it fills its row and its text wraps. */
export const choice =
  'w-full rounded-control bg-card text-left shadow-card transition-colors duration-120 ease-chrome hover:bg-accent-soft phone:min-h-11';

/** A row of a list that opens something. */
export const listRow =
  'rounded-control text-left transition-colors duration-120 ease-chrome hover:bg-raise phone:min-h-11';
