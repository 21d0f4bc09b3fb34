/**
 * Shortens a command line to about `max` characters. It ends before a word, because masking would not recognise a part
 * of a private value, and never between an option and its value.
 */
export function shortenCommand(command: string, max: number): string {
  if (command.length <= max) return command;
  return `${command.slice(0, max + 1).replace(/(\s+-[\w-]+)*\s*(?<!\S)\S*$/, '')} …`.trimStart();
}
