/** A character typed alone goes to the terminal, so as a shortcut it is named with its modifier. */
export const shortcutName = (key: string | undefined): string | undefined =>
  key?.length === 1 ? `Alt+${key.toUpperCase()}` : key;
