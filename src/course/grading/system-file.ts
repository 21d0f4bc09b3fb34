/** Returns true for a file or folder that an operating system adds by itself. */
export const isSystemFile = (name: string): boolean => /^(\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i.test(name);
