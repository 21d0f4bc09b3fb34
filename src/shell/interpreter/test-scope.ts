/** Exposes a shell to `test` and `[[ ]]`. */
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';
import type { TestScope } from './test-expression.ts';

export function testScope(shell: Interpreter, io: Io): TestScope {
  return {
    files: shell.services.host.files,
    cwd: shell.state.cwd,
    isInstalled: (path) => {
      const name = /^\/(?:usr\/)?(?:local\/)?s?bin\/([^/]+)$/.exec(path)?.[1];
      return name !== undefined && (shell.services.programs.has(name) || shell.services.builtins.has(name));
    },
    isSet: (name) => {
      const element = /^(\w+)\[(.+)\]$/s.exec(name);
      return element
        ? (shell.state.variable(element[1]!)?.elements?.has(element[2]!) ?? false)
        : shell.state.get(name) !== undefined;
    },
    isOption: (name) => (shell.state.options as unknown as Record<string, boolean>)[name] === true,
    isTerminal: (descriptor) =>
      descriptor === 0 ? io.stdin.isTerminal : (descriptor === 2 ? io.stderr : io.stdout).terminal !== null,
  };
}
