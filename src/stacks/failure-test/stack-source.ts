/** Finds the files that `docker stack deploy` read last. It does not matter how they came onto the host. */
import { homePath, isWithin } from '../../protocol/host-files.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { copySandbox } from '../../sandbox/copy/sandbox.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { restoreShell, saveShell } from '../../shell/saved-shell.ts';
import { HOME, type Shell } from '../../shell/shell.ts';
import { importedSource } from '../import/scenario-for-stack.ts';
import { quoted } from '../recreate/swarm-commands.ts';
import type { TestOrder } from './test-order.ts';

/** A file is named by its path from the home folder, or by its absolute path if it is elsewhere. */
export interface StackSource {
  stack: string;
  host: string;
  /** The user's stack files, in the order of `-c`. */
  texts: Record<string, string>;
  /** All files in and below their folder. */
  project: Record<string, string>;
  /** Deploys them again, from any directory. */
  command: string;
  /** Copies of the hosts' disks, and of a shell that has the user's variables. */
  runner: CommandRunner;
  shell: Shell;
}

const nameOf = (path: string): string => (isWithin(path, HOME) ? path.slice(HOME.length + 1) : path);

/** Returns null if no stack was deployed, or its host is gone. */
export function sourceOf({ world, start, shells, platform }: TestOrder): StackSource | null {
  const { stack, host, paths = [], directory = HOME } = world.snapshot().commands?.file ?? {};
  if (!shells || !stack || !host || !shells.runner.host(host)) return null;
  const { runner } = copySandbox({ world, runner: shells.runner, platform });
  const disk = runner.files()[host]!.files;
  // An import may have added files of its own, for overridden settings and for variables.
  const { stackFiles = [], variablesFile } = start.imported?.name === stack ? importedSource(start) : {};
  const overrides = stackFiles.slice(start.imported?.stackFiles.length).map(homePath);
  const own = paths.map((path) => resolvePath(directory, path)).filter((path) => !overrides.includes(path));
  const textsOf = (some: readonly string[]): Record<string, string> =>
    Object.fromEntries(
      some.flatMap((path) => {
        const text = runner.host(host)!.files.read(path);
        return typeof text === 'string' ? [[nameOf(path), text]] : [];
      }),
    );
  const shell = runner.createShell(host, shells.runner.scriptShell(host))!;
  const terminal = shells.terminalOn(host);
  if (terminal) restoreShell(shell, saveShell(terminal));
  const options = paths.map((path) => `-c ${quoted(path)} `).join('');
  const deploy = `docker stack deploy ${options}${quoted(stack)}`;
  return {
    stack,
    host,
    texts: textsOf(own),
    project: textsOf(Object.keys(disk).filter((path) => own.some((one) => isWithin(path, parentOf(one))))),
    command: [
      directory === HOME ? 'cd' : `cd ${quoted(nameOf(directory)).replace(/^(?!'?\/)/, '~/')}`,
      ...(variablesFile ? [`source ~/${variablesFile}`] : []),
      deploy,
    ].join(' && '),
    runner,
    shell,
  };
}
