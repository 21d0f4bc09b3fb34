/** The window sizes at which the layout changes. `look/page.css` names the same widths for class names. */
import { useMedia } from './hooks.ts';

/** The classes `phone:` and `desktop:`. */
export const PHONE = '(max-width: 720px)';
/** The classes `max-md:`. The top bar has no room for all its labels. */
export const TIGHT = '(width < 1000px)';
/** The classes `lg:`. Two tabs of the area below the picture can stand side by side. */
export const WIDE = '(width >= 1100px)';

export const useIsPhone = (): boolean => useMedia(PHONE);

/** Like `useIsPhone`, for code outside React. */
export const isPhoneNow = (): boolean => matchMedia(PHONE).matches;
