/** The media queries at which the layout changes. `look/page.css` defines the same ones as Tailwind variants. */
import { useMedia } from './hooks.ts';

/** Matches `phone:`. A zoomed laptop or an iframe keeps its columns for as long as two of them fit. */
export const PHONE = '(width < 640px) or ((width <= 720px) and (height >= 520px) and (pointer: coarse))';
/** Matches `scrolling:`. The window is too short for any layout, so the page scrolls. */
export const SCROLLING = '(height < 420px) or ((width < 640px) and (height < 480px))';
/** The top bar has no room for all its labels. */
export const TIGHT = '(width < 1100px)';
/** Matches `lg:`. Two tabs of the dock fit side by side. */
export const WIDE = '(width >= 1100px)';

export const useIsPhone = (): boolean => useMedia(PHONE);

/** Like `useIsPhone`, for code outside React. */
export const isPhoneNow = (): boolean => matchMedia(PHONE).matches;
