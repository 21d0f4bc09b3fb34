/** Lays out the menu of `select` in the same columns as bash. */

/** Lines of the menu. */
export function menuOf(words: readonly string[], width: number): string {
  const digits = String(words.length).length;
  const widest = Math.max(0, ...words.map((word) => [...word].length)) + digits + 2;
  let columns = Math.max(1, Math.floor(width / (widest + 2)));
  let rows = Math.ceil(words.length / columns);
  columns = Math.ceil(words.length / rows);
  if (rows === 1) {
    rows = columns;
    columns = 1;
  }
  const cell = (index: number): string => `${String(index + 1).padStart(digits)}) ${words[index]}`;
  const lines = Array.from({ length: rows }, (_, row) => {
    const cells: string[] = [];
    for (let index = row; index < words.length; index += rows) cells.push(cell(index));
    return cells.map((text, at) => (at === cells.length - 1 ? text : text.padEnd(widest + 2))).join('');
  });
  return lines.map((line) => `${line}\n`).join('');
}
