/**
 * Rewrites the commands that a lab sheet types into a container's shell as `docker exec`, since Run uses the host's.
 */
import { onlyShow } from './name-files.ts';
import { commandStretch, type Stretch } from './read-code.ts';

const OPENS_SHELL = /^docker (?:container )?(exec|run) (.*) (?:\/bin\/)?(?:ba|a)?sh$/;

export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export function unfoldContainerShells(stretches: readonly Stretch[]): void {
  let shell: { opener: Stretch; exec: string | null; directory: string } | null = null;
  for (const stretch of stretches.filter(({ kind }) => kind === 'command')) {
    const { command, text } = stretch;
    const [, verb, operands = ''] = OPENS_SHELL.exec(command) ?? [];
    const container = operands.replace(/(?<=^| )(-it|-ti|-i -t|-t -i) /, '');
    if (container !== operands && !/(^| )-d /.test(operands))
      shell = { opener: stretch, exec: verb === 'exec' ? `docker exec ${container}` : null, directory: '' };
    else if (!stretch.isInContainer && /\bdocker[ -]/.test(command)) shell = null;
    else if (shell?.exec && command !== 'exit') {
      onlyShow(shell.opener);
      const script = shell.directory + text;
      Object.assign(
        stretch,
        commandStretch(`${shell.exec} ${/^cd |[|&;>$*\n]/.test(script) ? `sh -c ${quoted(script)}` : script}`),
      );
      stretch.host = shell.opener.host;
      if (/^cd \S+$/.test(command) && shell.directory.length < 200) shell.directory += `${command}; `;
    } else if (shell || stretch.isInContainer) {
      // The container exists only while its shell is open, so the user types these.
      onlyShow(stretch);
      stretch.isReplaced = command === 'exit';
      if (command === 'exit') shell = null;
    }
  }
}
