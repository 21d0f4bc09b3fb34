/**
 * Stand-ins for the commands with which tutorials prepare a host, such as `usermod`, `apt-key` and `sysctl`.
 * Simplified: a host needs no preparation, so a change succeeds and prints a note: "swarmscope: swapoff has no effect:
 * hosts have no swap." A query that cannot be answered fails with the same reason.
 */

import { OPERATING_SYSTEM } from '../../docker/docker-version.ts';
import { parseOptions } from '../../lib/text/getopt.ts';
import { readAll } from '../../shell/os/line-reader.ts';
import { OS_RELEASE } from '../../shell/os/memory-files.ts';
import type { Process, Program } from '../../shell/process.ts';
import { HOME } from '../../shell/shell.ts';
import { fail, note, ROOT_NOTE } from '../../shell/tools/tool-input.ts';
import { writeTextFile } from '../write-file.ts';

const ALWAYS = /^/;
const NO_PACKAGES = 'package sources, keys and versions are not simulated.';
const NO_KEYS = 'ssh needs no key or password between these hosts.';

/** Commands, the arguments with which they succeed, and the reason that they have no effect. */
const ACCEPTED: readonly (readonly [string, RegExp, string])[] = [
  ['addgroup adduser chpasswd gpasswd groupadd passwd useradd usermod', ALWAYS, ROOT_NOTE],
  ['add-apt-repository apt-add-repository apt-cache apt-key apt-mark yum-config-manager', ALWAYS, NO_PACKAGES],
  ['dpkg', /(^| )(-i|--install|--configure)\b/, NO_PACKAGES],
  ['ssh-copy-id', ALWAYS, NO_KEYS],
  ['sysctl', /=|(^| )(-\w*p|--system|--load)/, 'kernel parameters of hosts are not simulated.'],
  ['modprobe', ALWAYS, 'kernel modules are not simulated.'],
  ['swapoff', ALWAYS, 'hosts have no swap.'],
  ['setenforce', ALWAYS, 'hosts have no SELinux.'],
  [
    'timedatectl',
    /\bset-(timezone|ntp)\b/,
    'hosts use UTC and have no time service. Use date to read or set the clock.',
  ],
  ['ntpdate', ALWAYS, 'hosts have no time service. Use date to read or set the clock.'],
  ['hostnamectl', /\b(set-hostname|hostname) /, 'a host keeps its name. Use docker-machine create NAME for a new one.'],
  ['update-ca-certificates', ALWAYS, 'the trusted certificates of a host are fixed.'],
];

const DEBIAN_ARCHITECTURES: Readonly<Record<string, string>> = { x86_64: 'amd64', aarch64: 'arm64', armv7l: 'armhf' };

/** Returns the output of the few queries that are simulated, or null for any other command line. */
function answerTo(line: string, { host }: Process): string | null {
  const architecture = host.architecture?.() ?? 'x86_64';
  if (line === 'dpkg --print-architecture') return DEBIAN_ARCHITECTURES[architecture] ?? architecture;
  if (/^hostnamectl (hostname|--static)$/.test(line)) return host.name;
  if (/^hostnamectl( status)?$/.test(line))
    return ` Static hostname: ${host.name}\nOperating System: ${OPERATING_SYSTEM}`;
  return null;
}

function accepted(tool: string, changes: RegExp, reason: string): Program {
  return async (process) => {
    const { args, stdin, stdout, signal } = process;
    const answer = answerTo([tool, ...args].join(' '), process);
    if (answer !== null) {
      stdout.write(`${answer}\n`);
      return 0;
    }
    // The writer of `curl ... | apt-key add -` must not meet a closed pipe.
    if (args.at(-1) === '-' && !stdin.isTerminal) await readAll(stdin, signal);
    return changes.test(args.join(' '))
      ? note(process, `${tool} has no effect: ${reason}`)
      : note(process, `${tool} cannot answer: ${reason}`, 1);
  };
}

const lsbRelease: Program = async (process) => {
  const parsed = parseOptions('lsb_release', process.args, {
    short: 'aidrcs',
    long: { all: 'a', id: 'i', description: 'd', release: 'r', codename: 'c', short: 's' },
  });
  if (!parsed.ok) return fail(process, 'lsb_release', parsed.error.message, 2);
  const { options } = parsed;
  const rows = [
    ['i', 'Distributor ID', 'Debian'],
    ['d', 'Description', OS_RELEASE.PRETTY_NAME],
    ['r', 'Release', OS_RELEASE.VERSION_ID],
    ['c', 'Codename', OS_RELEASE.VERSION_CODENAME],
  ] as const;
  for (const [letter, label, value] of rows)
    if (options.has(letter) || options.has('a'))
      process.stdout.write(`${options.has('s') ? '' : `${label}:\t`}${value}\n`);
  return 0;
};

/** Only `gpg --dearmor`, which passes the key on so that the next line finds its file. */
const gpg: Program = async (process) => {
  const parsed = parseOptions('gpg', process.args, {
    short: 'o:',
    long: { dearmor: 'D', dearmour: 'D', output: 'o', yes: 'y', batch: 'y', 'no-tty': 'y' },
  });
  if (!parsed.ok || !parsed.options.has('D') || parsed.options.operands.length > 0)
    return note(process, 'gpg is not simulated, except for --dearmor in a pipe.', 1);
  const key = await readAll(process.stdin, process.signal);
  if (key === '') return fail(process, 'gpg', 'no valid OpenPGP data found.', 2);
  const name = parsed.options.value('o') ?? '-';
  if (name === '-') process.stdout.write(key);
  const reason = name === '-' ? null : writeTextFile(process, name, key);
  if (reason !== null) return fail(process, 'gpg', `can't create '${name}': ${reason}`, 2);
  return note(process, `gpg copied the key unchanged: ${NO_PACKAGES}`);
};

const sshKeygen: Program = async (process) => {
  const parsed = parseOptions('ssh-keygen', process.args, { short: 'qot:b:f:N:P:C:a:m:' });
  if (!parsed.ok) return fail(process, 'ssh-keygen', parsed.error.message);
  const type = parsed.options.value('t') ?? 'rsa';
  const name = parsed.options.value('f') ?? `${HOME}/.ssh/id_${type}`;
  const comment = parsed.options.value('C') ?? `docker@${process.host.name}`;
  if (name.startsWith(`${HOME}/.ssh/`)) process.host.files.makeDirectory(`${HOME}/.ssh`);
  const reason =
    writeTextFile(process, name, 'simulated private key\n') ??
    writeTextFile(process, `${name}.pub`, `ssh-${type} simulated ${comment}\n`);
  if (reason !== null) return fail(process, `Saving key "${name}" failed`, reason);
  return note(process, `${name} and ${name}.pub are placeholders: ${NO_KEYS}`);
};

/** `su`, `sg` and `newgrp` run their command or their input as the same user. */
const changeUser: Program = async (process) => {
  const { args, stdin, stdout, stderr, signal, run } = process;
  const at = args.findIndex((word) => /^(-l?c|--command)$/.test(word));
  const commands = at >= 0 ? (args[at + 1] ?? '') : stdin.isTerminal ? '' : await readAll(stdin, signal);
  note(process, `the user and the groups stay the same: ${ROOT_NOTE}`);
  return commands === '' || !run ? 0 : run(commands, { stdin, stdout, stderr, signal });
};

export const preparationTools: Readonly<Record<string, Program>> = {
  ...Object.fromEntries(
    ACCEPTED.flatMap(([tools, changes, reason]) =>
      tools.split(' ').map((tool) => [tool, accepted(tool, changes, reason)]),
    ),
  ),
  gpg,
  lsb_release: lsbRelease,
  newgrp: changeUser,
  sg: changeUser,
  'ssh-keygen': sshKeygen,
  su: changeUser,
};
