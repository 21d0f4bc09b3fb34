/** The classes of a notice that needs no immediate answer. `app/app.tsx` stacks them in a corner of the window. */
import { floatingCard } from './surfaces.ts';

/** The element that holds the stack. */
export const NOTICES_ID = 'notices';

export const noticeCard: string = `${floatingCard} pointer-events-auto flex gap-x-3 gap-y-1 py-1.5 pr-1 pl-4`;
