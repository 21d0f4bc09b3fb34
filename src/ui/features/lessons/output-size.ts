/** Decides whether a command's output is worth the room that a taller terminal takes from the picture. */

/** The terminal at rest shows this many lines between a command and the next prompt. */
const LINES_AT_REST = 2;
const CURSOR_UP = /\u001b\[\d*A/;

/** `printed` runs from the echo of the command to the next prompt. Progress bars only repeat what the picture shows. */
export function needsTallTerminal(printed: string): boolean {
  const lines = printed.split('\n').slice(1, -1);
  return lines.length > LINES_AT_REST && !lines.some((line) => CURSOR_UP.test(line));
}
