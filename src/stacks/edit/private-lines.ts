/** Finds the lines of a stack file that a diff must not quote as context. */

/** No pattern finds every credential in free text, so all of it counts as private. */
const FREE_TEXT =
  /\b(environment|command|entrypoint|test|labels|args|driver_opts|options|sysctls|annotations|content|x-[\w-]+)["']?\s*:/;

/** Returns for each line whether it has a comment or free text. */
export function privateLines(text: string): boolean[] {
  let depth = Infinity;
  return text.split('\n').map((line) => {
    if (/^\s*(#|$)/.test(line)) return line.includes('#');
    // The items of a list may stand right under their key.
    const indent = line.search(/[^\s-]|$/);
    if (indent <= depth) depth = FREE_TEXT.test(line) ? indent : Infinity;
    return line.includes('#') || (depth < Infinity && !/^\s*[\w-]+:\s*$/.test(line));
  });
}
