/** The names for a view in the page's URL. The manual shows both of each. */

/** The parameters that choose a view. The first wins. */
export const VIEW_PARAMETERS: readonly string[] = ['view', 'lens'];

/** The words for the view tabs in `?embed=`. */
export const VIEW_TABS_WORDS: readonly string[] = ['views', 'lenses'];
