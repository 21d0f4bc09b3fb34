/** Reads the exit status of commands that the page has typed, which the worker embeds in the terminal's output. */

/** Matches the escape sequence `ESC ]133;D;<status>;<URI-encoded command> BEL`. */
const END_MARK = /\u001b\]133;D;(\d+|power-off|refused);([^\u0007]*)\u0007/g;

/** An exit status, the loss of the host's power while the command ran, or `refused` if it never started. */
export type CommandEnd = number | 'power-off' | 'refused';

/** The resolvers of `waitForCommandEnd`, by host and encoded command. */
const resolvers = new Map<string, ((end: CommandEnd) => void)[]>();

/** Resolves when the command next ends on the host. */
export function waitForCommandEnd(host: string, command: string): Promise<CommandEnd> {
  const key = `${host} ${encodeURIComponent(command)}`;
  return new Promise((resolve) => resolvers.set(key, [...(resolvers.get(key) ?? []), resolve]));
}

/** Resolves the promises of the commands that end in this output, and returns it without the marks. */
export function takeCommandEnds(host: string, output: string): string {
  return output.replace(END_MARK, (_mark, end: string, command: string) => {
    const key = `${host} ${command}`;
    for (const resolve of resolvers.get(key) ?? [])
      resolve(end === 'power-off' || end === 'refused' ? end : Number(end));
    resolvers.delete(key);
    return '';
  });
}
