/**
 * `docker-machine env` prints the commands that point this shell's `docker` at a machine, or undo that.
 * Source: `docker/machine: commands/env.go`.
 */
import { ownValue } from '../../lib/go-template/own-value.ts';
import type { Machine } from '../../shell/process.ts';
import { type MachineCall, onOnlyMachine, urlOf } from './machine-call.ts';

/** A shell's syntax for setting and unsetting a variable, and for evaluating a command's output. */
interface Dialect {
  set(name: string, value: string): string;
  unset(name: string): string;
  hint(command: string): string;
}

const posix: Dialect = {
  set: (name, value) => `export ${name}="${value}"`,
  unset: (name) => `unset ${name}`,
  hint: (command) => `# eval $(${command})`,
};

const dialects: Readonly<Record<string, Dialect>> = {
  fish: {
    set: (name, value) => `set -gx ${name} "${value}";`,
    unset: (name) => `set -e ${name};`,
    hint: (command) => `# eval (${command})`,
  },
  powershell: {
    set: (name, value) => `$Env:${name} = "${value}"`,
    unset: (name) => `Remove-Item Env:\\\\${name}`,
    hint: (command) => `# & ${command} | Invoke-Expression`,
  },
};

export async function environment(call: MachineCall): Promise<number> {
  const { options, process } = call;
  const dialect = ownValue(dialects, options.value('s') ?? 'bash') ?? posix;
  const command = ['docker-machine', ...process.args].join(' ');
  const end = ['# Run this command to configure your shell: ', dialect.hint(command)];
  const print = (lines: string[]): number => call.out([...lines, ...end].join('\n'));
  const names = ['DOCKER_TLS_VERIFY', 'DOCKER_HOST', 'DOCKER_CERT_PATH', 'DOCKER_MACHINE_NAME'];
  if (options.has('u')) return print(names.map(dialect.unset));
  return onOnlyMachine(call, (machine) => {
    if (!machine.state().power) return call.fail('Error checking TLS connection: Host is not running');
    const variables = variablesOf(machine, process.env.get('HOME') ?? '');
    if (options.has('p')) variables.push(['NO_PROXY', machine.address]);
    return print(variables.map(([variable, value]) => dialect.set(variable, value)));
  });
}

function variablesOf(machine: Machine, home: string): [string, string][] {
  return [
    ['DOCKER_TLS_VERIFY', '1'],
    ['DOCKER_HOST', urlOf(machine)],
    ['DOCKER_CERT_PATH', `${home}/.docker/machine/machines/${machine.name}`],
    ['DOCKER_MACHINE_NAME', machine.name],
  ];
}
