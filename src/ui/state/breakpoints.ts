/** The window sizes at which the layout changes. `look/page.css` names the same sizes for class names. */
import { useMedia } from './hooks.ts';

/** The classes `phone:` and `desktop:`. A zoomed laptop or a frame keeps its columns for as long as two of them fit. */
export const PHONE = '(width < 640px) or ((width <= 720px) and (height >= 520px) and (pointer: coarse))';
/** The classes `scrolling:`. The window is too short for any layout, so the page is taller than it. */
export const SCROLLING = '(height < 420px) or ((width < 640px) and (height < 480px))';
/** The classes `low:`. */
export const LOW = '(height < 520px)';
/** The top bar has no room for all its labels. */
export const TIGHT = '(width < 1100px)';
/** The classes `lg:`. Two tabs of the area below the picture can stand side by side. */
export const WIDE = '(width >= 1100px)';

export const useIsPhone = (): boolean => useMedia(PHONE);

/** Like `useIsPhone`, for code outside React. */
export const isPhoneNow = (): boolean => matchMedia(PHONE).matches;
