/**
 * A lab sheet (an imported tutorial) may open a shell in a container and type commands there, but a Run button uses the
 * host's shell. So `docker exec -it web sh` followed by `ls` is rewritten, in place, as `docker exec web ls`.
 */
import { removeRunButton } from './name-files.ts';
import { commandSegment, type Segment } from './read-code.ts';

const OPENS_SHELL = /^docker (?:container )?(exec|run) (.*) (?:\/bin\/)?(?:ba|a)?sh$/;

export const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export function rewriteContainerShells(segments: readonly Segment[]): void {
  // The container shell that is open at this point. `exec` is null if `docker run` has opened it, and `directory` holds
  // the `cd` commands so far, which each later command repeats.
  let shell: { opener: Segment; exec: string | null; directory: string } | null = null;
  for (const segment of segments.filter(({ kind }) => kind === 'command')) {
    const { command, text } = segment;
    const [, verb, operands = ''] = OPENS_SHELL.exec(command) ?? [];
    const container = operands.replace(/(?<=^| )(-it|-ti|-i -t|-t -i) /, '');
    const opensInteractiveShell = container !== operands && !/(^| )-d /.test(operands);
    if (opensInteractiveShell)
      shell = { opener: segment, exec: verb === 'exec' ? `docker exec ${container}` : null, directory: '' };
    else if (!segment.isInContainer && /\bdocker[ -]/.test(command)) shell = null;
    else if (shell?.exec && command !== 'exit') {
      removeRunButton(shell.opener);
      const script = shell.directory + text;
      const needsShell = /^cd |[|&;>$*\n]/.test(script);
      Object.assign(segment, commandSegment(`${shell.exec} ${needsShell ? `sh -c ${shellQuote(script)}` : script}`));
      segment.host = shell.opener.host;
      if (/^cd \S+$/.test(command) && shell.directory.length < 200) shell.directory += `${command}; `;
    } else if (shell || segment.isInContainer) {
      // There is no container to `exec` into, as after `docker run -it`, so the user types these.
      removeRunButton(segment);
      segment.isReplaced = command === 'exit';
      if (command === 'exit') shell = null;
    }
  }
}
