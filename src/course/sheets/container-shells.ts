/**
 * Rewrites the commands that a lab sheet types into a container's shell as `docker exec`, since Run uses the host's.
 */
import { removeRunButton } from './name-files.ts';
import { commandSegment, type Segment } from './read-code.ts';

const OPENS_SHELL = /^docker (?:container )?(exec|run) (.*) (?:\/bin\/)?(?:ba|a)?sh$/;

export const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export function rewriteContainerShells(segments: readonly Segment[]): void {
  let shell: { opener: Segment; exec: string | null; directory: string } | null = null;
  for (const segment of segments.filter(({ kind }) => kind === 'command')) {
    const { command, text } = segment;
    const [, verb, operands = ''] = OPENS_SHELL.exec(command) ?? [];
    const container = operands.replace(/(?<=^| )(-it|-ti|-i -t|-t -i) /, '');
    if (container !== operands && !/(^| )-d /.test(operands))
      shell = { opener: segment, exec: verb === 'exec' ? `docker exec ${container}` : null, directory: '' };
    else if (!segment.isInContainer && /\bdocker[ -]/.test(command)) shell = null;
    else if (shell?.exec && command !== 'exit') {
      removeRunButton(shell.opener);
      const script = shell.directory + text;
      Object.assign(
        segment,
        commandSegment(`${shell.exec} ${/^cd |[|&;>$*\n]/.test(script) ? `sh -c ${shellQuote(script)}` : script}`),
      );
      segment.host = shell.opener.host;
      if (/^cd \S+$/.test(command) && shell.directory.length < 200) shell.directory += `${command}; `;
    } else if (shell || segment.isInContainer) {
      // The container exists only while its shell is open, so the user types these.
      removeRunButton(segment);
      segment.isReplaced = command === 'exit';
      if (command === 'exit') shell = null;
    }
  }
}
