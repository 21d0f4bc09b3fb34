/** The look of a notice that needs no immediate answer. `app/app.tsx` stacks them in a corner of the window. */
export const noticeCard =
  'pointer-events-auto flex gap-x-3 gap-y-1 rounded-card bg-card py-[6px] pr-1 pl-4 shadow-overlay';
