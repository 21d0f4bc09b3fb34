/** Matches the sequences that move the cursor back over printed text: up, left, carriage return and backspace. */
const REDRAWS = /\x1b\[\d*[AD]|\r(?![\r\n])|[\b]/;

/** Emulates a terminal to return the text that remains after all redraws. Wrapped rows are joined into one line. */
export function finalScreenText(output: string, columns: number): string {
  if (!REDRAWS.test(output)) return output;
  const rows: { cells: string[]; wraps: boolean }[] = [];
  let [y, x] = [0, 0];
  let modes = ''; // Sequences that switch a mode, such as hiding the cursor, are passed on.
  const row = (): (typeof rows)[number] => {
    while (rows.length <= y) rows.push({ cells: [], wraps: false });
    return rows[y]!;
  };
  // A token is one character, or `ESC [ argument command`. The commands A, B, C and D move the cursor up, down, right
  // and left, and H moves it home. K erases the rest of the row, and J also the rows below. `\x07` is the bell.
  for (const [token, argument, command] of output.matchAll(/\x1b\[([?\d;]*)([A-Za-z])|[\s\S]/gu)) {
    const count = Math.min(Number(argument) || 1, 1000);
    if (argument?.startsWith('?')) modes += token;
    else if (command === 'A') y = Math.max(0, y - count);
    else if (command === 'B' || token === '\n') y += count;
    else if (command === 'C') x += count;
    else if (command === 'D' || token === '\b') x = Math.max(0, x - count);
    else if (command === 'H') [y, x] = [0, 0];
    else if (token === '\r') x = 0;
    else if (command === 'J' || command === 'K') {
      rows[y] = { cells: row().cells.slice(0, argument === '2' ? 0 : x), wraps: false };
      if (command === 'J') rows.length = y + 1;
    } else if (!command && token !== '\x07') {
      if (x >= columns) {
        row().wraps = true;
        [y, x] = [y + 1, 0];
      }
      row().cells[x++] = token;
    }
  }
  // The row of the cursor counts even if it is empty.
  row();
  const lines = rows.map(
    ({ cells, wraps }) => Array.from(cells, (cell) => cell ?? ' ').join('') + (wraps ? '' : '\r\n'),
  );
  return modes + lines.join('').replace(/\r\n$/, '');
}
