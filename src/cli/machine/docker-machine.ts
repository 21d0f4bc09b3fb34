/**
 * `docker-machine` manages the simulated machines from any host's shell: it lists them, prints their addresses and
 * `docker` environment, opens ssh sessions and controls their power.
 * Simplified: the driver is always called virtualbox.
 * Source: `docker/machine: commands/`, version 0.16.
 */

import { parseOptions } from '../../lib/text/getopt.ts';
import type { CommandError } from '../../protocol/command-report.ts';
import type { Completer, Machine, Process, Program } from '../../shell/process.ts';
import { completeDocker } from '../docker/docker.ts';
import { create, withoutDriverFlags } from './create.ts';
import { environment } from './environment.ts';
import { inspect } from './inspect.ts';
import { list } from './list.ts';
import {
  failMissing,
  failWithoutName,
  findMachine,
  type MachineCall,
  type MachineCommand,
  machinesOf,
  onFirstMachine,
  onOnlyMachine,
  urlOf,
} from './machine-call.ts';
import { missingName, unknownWord, wrongOption } from './mistakes.ts';
import { kill, restart, start, stop } from './power.ts';
import { ssh } from './ssh.ts';

interface Subcommand {
  description: string;
  /** The rest of the usage line after the name. */
  usage: string;
  /** In getopt's notation, as `parseOptions` has it. */
  short: string;
  long?: Readonly<Record<string, string>>;
  /** True if option parsing stops at the machine's name. */
  stopAtOperand?: boolean;
  run(call: MachineCall): Promise<number>;
}

const VERSION = '0.16.2, build bd45ab13';

const ip = printForEachMachine(({ address }) => address);
const url = printForEachMachine(urlOf);

const status: MachineCommand = ({ state }, call) => call.out(state().power ? 'Running' : 'Stopped');

const active = async (call: MachineCall): Promise<number> => {
  const endpoint = call.process.env.get('DOCKER_HOST') ?? '';
  const machine = machinesOf(call.process).find((each) => each.state().power && urlOf(each) === endpoint);
  return machine ? call.out(machine.name) : call.fail('No active host found');
};

const config: MachineCommand = (machine, call) => {
  if (!machine.state().power) return call.fail('Error running connection boilerplate: Host is not running');
  const folder = `${call.process.env.get('HOME') ?? ''}/.docker/machine/machines/${machine.name}`;
  return call.out(
    `--tlsverify\n--tlscacert="${folder}/ca.pem"\n--tlscert="${folder}/cert.pem"\n--tlskey="${folder}/key.pem"\n-H=${urlOf(machine)}`,
  );
};

const remove = async (call: MachineCall): Promise<number> => {
  const { options, process } = call;
  const names = options.operands;
  if (names.length === 0)
    return call.fail('Error: Expected to get one or more machine names as arguments', missingName(call.command));
  call.out(`About to remove ${names.join(', ')}`);
  call.out('WARNING: This action will delete both local reference and remote instance.');
  if (!options.has('f') && !options.has('y')) {
    process.stdout.write('Are you sure? (y/n): ');
    if (!/^y(es)?$/i.test(((await process.stdin.read(process.signal)) ?? '').trim())) return 0;
  }
  let status = 0;
  for (const name of names) {
    const machine = findMachine(process, name);
    const why = machine?.act('machine-remove');
    const prefix = `Error removing host "${name}": `;
    if (why === null) call.out(`Successfully removed ${name}`);
    else status = machine ? call.fail(prefix + why) : failMissing(call, name, prefix);
  }
  return status;
};

const version = async (call: MachineCall): Promise<number> => call.out(`docker-machine version ${VERSION}`);

export const MACHINE_HELP = {
  description: 'Create and manage machines running Docker',
  usage: '[OPTIONS] COMMAND [arg...]',
} as const;

function define(description: string, run: Subcommand['run'], options: Partial<Subcommand> = {}): Subcommand {
  return { description, usage: '[arg...]', short: '', run, ...options };
}

export const subcommands: ReadonlyMap<string, Subcommand> = new Map(
  Object.entries({
    active: define('Print which machine docker talks to', active, { short: 't:' }),
    config: define("Print docker's flags for a machine", (call) => onOnlyMachine(call, config)),
    create: define('Create a machine', create, { short: 'd:', long: { driver: 'd' } }),
    env: define('Print the commands that turn docker to a machine', environment, {
      short: 'us:Sp',
      long: { unset: 'u', shell: 's', swarm: 'S', 'no-proxy': 'p' },
    }),
    inspect: define('Print what is known of a machine', (call) => onFirstMachine(call, inspect), {
      short: 'f:',
      long: { format: 'f' },
    }),
    ip: define("Print machines' addresses", ip),
    kill: define('Take the power from machines', kill),
    ls: define('List machines', list, {
      short: 'qf:t:F:',
      long: { quiet: 'q', filter: 'F', timeout: 't', format: 'f' },
    }),
    restart: define('Stop machines and start them again', restart),
    rm: define('Remove machines', remove, { short: 'fy', long: { force: 'f' } }),
    ssh: define('Log in to a machine, or run a command there', (call) => onFirstMachine(call, ssh), {
      stopAtOperand: true,
    }),
    start: define('Give machines power', start),
    status: define('Print whether a machine runs', (call) => onOnlyMachine(call, status)),
    stop: define('Shut machines down', stop),
    url: define("Print machines' endpoints", url),
    version: define("Print docker-machine's version", version),
  }),
);

export const dockerMachine: Program = async (process) => {
  const [name, ...args] = process.args;
  if (name === '--version' || name === '-v') {
    process.stdout.write(`docker-machine version ${VERSION}\n`);
    return 0;
  }
  if (name === undefined || ['help', '--help', '-h'].includes(name)) return help(process, args[0]);
  const subcommand = subcommands.get(name);
  const command = subcommand ? `docker-machine ${name}` : 'docker-machine';
  const { reporter } = process.host.api;
  const report = (error: CommandError | null): void => reporter?.ended(command, process.args.join(' '), error);
  if (!subcommand) {
    report(unknownWord('command', name, [...subcommands.keys()], 'docker-machine '));
    process.stderr.write(`docker-machine: '${name}' is not a docker-machine command. See 'docker-machine --help'.\n`);
    return 1;
  }
  if (args.includes('--help') && name !== 'ssh') return help(process, name);
  const words = name === 'create' ? withoutDriverFlags(args) : args;
  const parsed = parseOptions('docker-machine', words, subcommand);
  if (!parsed.ok) {
    report(wrongOption(words, subcommand) ?? null);
    process.stderr.write(`Incorrect Usage.\n\n${usageOf(name, subcommand)}`);
    process.stderr.write(`${parsed.error.message.split('\n')[0]}\n`);
    return 1;
  }
  const call: MachineCall = {
    process,
    command,
    options: parsed.options,
    out: (line) => {
      process.stdout.write(`${line}\n`);
      return 0;
    },
    fail: (line, mistake) => {
      if (mistake) report(mistake);
      process.stderr.write(`${line}\n`);
      return 1;
    },
  };
  // The commands of an ssh session report for themselves, so the advice about an earlier line ends before them.
  if (name === 'ssh' && findMachine(process, parsed.options.operands[0] ?? '')) report(null);
  const exit = await subcommand.run(call);
  if (name !== 'ssh' && exit === 0) report(null);
  return exit;
};

function help(process: Process, name: string | undefined): number {
  const subcommand = name === undefined ? undefined : subcommands.get(name);
  if (subcommand) {
    process.stdout.write(usageOf(name!, subcommand));
    return 0;
  }
  const rows = [...subcommands].map(([each, { description }]) => `  ${each.padEnd(10)}${description}\n`);
  process.stdout.write(
    `Usage: docker-machine ${MACHINE_HELP.usage}\n\n${MACHINE_HELP.description}.\n\nVersion: ${VERSION}\n\nCommands:\n${rows.join('')}\nRun 'docker-machine COMMAND --help' for more information on a command.\n`,
  );
  return 0;
}

function usageOf(name: string, { description, usage, long }: Subcommand): string {
  const options = Object.entries(long ?? {}).map(([word, letter]) => `   --${word}, -${letter}\n`);
  const shown = options.length === 0 ? '' : `\nOptions:\n\n${options.join('')}`;
  return `Usage: docker-machine ${name} ${options.length > 0 ? '[OPTIONS] ' : ''}${usage}\n\n${description}\n${shown}`;
}

/** A command that prints a line for each machine that is named and runs. */
function printForEachMachine(line: (machine: Machine) => string) {
  return async (call: MachineCall): Promise<number> => {
    const names = call.options.operands;
    if (names.length === 0) return failWithoutName(call);
    let result = 0;
    for (const name of names) {
      const machine = findMachine(call.process, name);
      if (!machine) result = failMissing(call, name);
      else if (!machine.state().power) result = call.fail('Host is not running');
      else call.out(line(machine));
    }
    return result;
  };
}

/** Completes commands, then machine names. After `ssh NAME` it completes that machine's docker command. */
export const completeDockerMachine: Completer = async (words, host, shell) => {
  const [, subcommand, name, ...rest] = words;
  const machines = host.machines ?? [];
  if (words.length <= 2) return [...subcommands.keys()];
  const current = words.at(-1)!;
  if (current.startsWith('-') && (subcommand !== 'ssh' || words.length === 3)) {
    const long = Object.entries(subcommands.get(subcommand!)?.long ?? {});
    return [...long.map(([word]) => `--${word}`), ...long.map(([, letter]) => `-${letter}`), '--help'];
  }
  if (subcommand === 'create') return /^(-d|--driver)$/.test(words.at(-2)!) ? ['virtualbox'] : [];
  if (subcommand === 'ssh' && words.length > 3) {
    const machine = machines.find((one) => one.name === name);
    return machine && rest[0] === 'docker' ? completeDocker(rest, { ...host, api: machine.api }, shell) : ['docker'];
  }
  return machines.map((machine) => machine.name);
};
