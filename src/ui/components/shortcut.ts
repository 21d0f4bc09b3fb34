/** Returns a shortcut's display name. A character needs Alt, because typed alone it goes to the terminal. */
export const shortcutName = (key: string | undefined): string | undefined =>
  key?.length === 1 ? `Alt+${key.toUpperCase()}` : key;
