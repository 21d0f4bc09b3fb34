/** The key under which sessions, autosaves and lesson files of format 1 hold the view that is shown. */
export const SAVED_VIEW_KEY = 'lens';
