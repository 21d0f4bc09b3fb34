/** Undoes what terminals, chat programs and documents do to text on its way to the clipboard. */

const COLOURS = /\x1b\[[\d;?]*[A-Za-z]/g;

/** Keeps the number of lines, so that an error can name a line of the original. */
export function cleanPastedText(pasted: string): string {
  // UTF-16 that was read as UTF-8 has a NUL beside each letter, and its byte order mark is unreadable.
  const text = pasted
    .replaceAll('\0', '')
    .replace(/^[\ufeff\ufffd\u00ff\u00fe]+/, '')
    .replace(/\r\n?/g, '\n')
    .replace(COLOURS, '')
    .replace(/^[ \u00a0]+/gm, (indentation) => ' '.repeat(indentation.length));
  const isQuoted = text.split('\n').every((line) => line.trim() === '' || /^ *>/.test(line));
  return isQuoted ? text.replace(/^ *> ?/gm, '') : text;
}

export const isFence = (line: string): boolean => /^\s*(`{3,}|~{3,})[\w -]*$/.test(line);

export const indentationOf = (line: string): number => line.length - line.trimStart().length;

/** Returns true for a shell prompt with or without a command: `$ ls`, `[a@b ~]# ls`, `PS C:\> dir`, `❯ ls`. */
export function isPromptLine(line: string): boolean {
  return /^\s*(?:[$%❯➜λ»](?:\s|$)|(?:\(\S+\) )?(?:\[[^\]]+\]|[\w.-]+@[\w.-]+[^$#%]{0,200}|[\w.-]+:[~/]\S*|(?:ba|z)?sh-[\d.]+) ?[$#%](?:\s|$)|(?:PS )?[A-Z]:\\[^>]*>|PS \S*>)/.test(
    line.slice(0, 400),
  );
}
