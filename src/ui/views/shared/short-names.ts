/** Shortens and wraps names without losing the part that tells one from another. */

interface Named {
  id: string;
  name: string;
  stack?: string | null;
}

/** Splits a name after each separator. A slot number stays with its service. */
export const wordsOf = (name: string): string[] => name.split(/(?<=[-_/]|\.(?!\d+$))/);

export const withoutStack = ({ name, stack }: Omit<Named, 'id'>): string =>
  (stack && name.startsWith(`${stack}_`) && name.slice(stack.length + 1)) || name;

/** Drops the leading words that all names share, and leaves each at least one. */
export function withoutSharedPrefix(names: readonly string[]): string[] {
  const all = names.map(wordsOf);
  let shared = 0;
  while (all.length > 1 && all.every((words) => words.length > shared + 1 && words[shared] === all[0]![shared]))
    shared++;
  return all.map((words) => words.slice(shared).join(''));
}

/**
 * Returns a distinct name for each service or network, by its id. The stack's prefix is dropped. Namesakes in several
 * stacks keep the part of it that differs: `shop-europe_db` and `shop-asia_db` become `europe_db` and `asia_db`.
 */
export function shortNames(objects: readonly Named[]): Map<string, string> {
  const short = new Map<string, string>();
  for (const [bareName, namesakes] of Map.groupBy(objects, withoutStack)) {
    const names = namesakes.length === 1 ? [bareName] : withoutSharedPrefix(namesakes.map(({ name }) => name));
    for (const [index, { id }] of namesakes.entries()) short.set(id, names[index]!);
  }
  // A shortened name may equal the name of another object.
  for (const namesakes of Map.groupBy(objects, ({ id }) => short.get(id)!).values())
    if (namesakes.length > 1) for (const { id, name } of namesakes) short.set(id, name);
  return short;
}

/** Breaks a name into lines that `fits` accepts: between words, and inside a word only if it is too long for a line. */
export function wrapName(name: string, fits: (line: string) => boolean): string[] {
  if (fits(name)) return [name];
  const lines: string[] = [];
  for (const piece of wordsOf(name).flatMap((word) => (fits(word) ? [word] : [...word]))) {
    if (lines.length > 0 && fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  }
  return lines;
}
