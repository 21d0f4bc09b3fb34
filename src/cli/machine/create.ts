/**
 * `docker-machine create` adds a machine with an empty disk and a daemon that is in no swarm.
 * Simplified: it takes about 15 seconds instead of minutes. The only driver flags with an effect are CPUs, memory and architecture,
 * and the only engine flags are labels and generic resources.
 * Source: `docker/machine: commands/create.go`, `drivers/virtualbox/virtualbox.go`,
 * `libmachine/provision/boot2docker.go`.
 */
import { type ParseResult, parsed } from '../../lib/go-template/parse-result.ts';
import type { MachineRequest } from '../../shell/process.ts';
import { readDaemonJson } from '../../shell/tools/daemon-json.ts';
import { findMachine, type MachineCall } from './machine-call.ts';
import { missingName, nameError, usageError } from './mistakes.ts';

/** Local hypervisor drivers, which all behave the same here. */
const drivers = new Set(['virtualbox', 'hyperv', 'kvm', 'parallels', 'vmwarefusion', 'vmware', 'xhyve', 'hyperkit']);

const MEBIBYTE = 2 ** 20;

/** Each progress line, and the seconds until the next one. */
const beforePower: readonly [line: string, seconds: number][] = [
  ['Running pre-create checks...', 0.4],
  ['Creating machine...', 0.3],
  [
    '(NAME) Copying HOME/.docker/machine/cache/boot2docker.iso to HOME/.docker/machine/machines/NAME/boot2docker.iso...',
    0.8,
  ],
  ['(NAME) Creating VirtualBox VM...', 0.6],
  ['(NAME) Creating SSH key...', 0.3],
  ['(NAME) Starting the VM...', 0.5],
];
const afterPower: readonly [line: string, seconds: number][] = [
  ['(NAME) Check network to re-create if needed...', 0.4],
  ['(NAME) Waiting for an IP...', 2],
  ['Waiting for machine to be running, this may take a few minutes...', 1],
  ['Detecting operating system of created instance...', 0.3],
  ['Waiting for SSH to be available...', 2],
  ['Detecting the provisioner...', 0.5],
  ['Provisioning with boot2docker...', 2],
  ['Copying certs to the local machine directory...', 0.5],
  ['Copying certs to the remote machine...', 0.5],
  ['Setting Docker configuration on the remote daemon...', 1],
  ['Checking connection to Docker...', 0.5],
];

/** The interval and the limit for polling the new daemon. */
const POLL_MS = 250;
const MAX_POLLS = 240;

export async function create(call: MachineCall): Promise<number> {
  const { options, process } = call;
  const [name, extraOperand] = options.operands;
  if (name === undefined) return call.fail('Error: No machine name specified', missingName(call.command));
  if (extraOperand !== undefined)
    return call.fail(
      `Error: Invalid command line. Found extra arguments [${options.operands.slice(1).join(' ')}]`,
      usageError('surplus', extraOperand, `${call.command} [OPTIONS] NAME`),
    );
  if (!/^[a-zA-Z0-9][a-zA-Z0-9.-]*$/.test(name))
    return call.fail(
      'Error creating machine: Invalid hostname specified. Allowed hostname chars are: 0-9a-zA-Z . -',
      usageError('argument', name, '[0-9a-zA-Z.-]+'),
    );
  const driver = options.value('d') ?? process.env.get('MACHINE_DRIVER') ?? 'virtualbox';
  if (!drivers.has(driver))
    return call.fail(
      `Error loading driver "${driver}": Driver "${driver}" not found. Do you have the plugin binary "docker-machine-driver-${driver}" accessible in your PATH?`,
      usageError('value', driver, `--driver ${[...drivers].join('|')}`),
    );
  if (findMachine(process, name))
    return call.fail(`Docker machine "${name}" already exists`, nameError(name, 'already exists'));
  const engine = engineIn(process.args);
  if (!engine.ok) return call.fail(`Error creating machine: ${engine.message}`);
  return make(call, {
    name,
    ...sizeIn(process.args),
    ...architectureIn(process.args),
    ...(engine.value && { engine: engine.value }),
  });
}

async function make(call: MachineCall, request: MachineRequest): Promise<number> {
  const { process } = call;
  const { name } = request;
  const { createMachine } = process.host;
  if (!createMachine) return call.fail('Error with pre-create check: "there is no room for other machines here"');
  if (!(await printStep(call, name, beforePower))) return 1;
  const why = createMachine(request);
  if (why !== null) return call.fail(`Error creating machine: Error in driver during machine creation: ${why}`);
  if (!(await printStep(call, name, afterPower))) return 1;
  for (let poll = 0; findMachine(process, name)?.state().daemon !== 'running'; poll++) {
    if (poll >= MAX_POLLS || process.signal.aborted)
      return call.fail('Error creating machine: Error checking the host: Error checking and/or regenerating the certs');
    await process.host.clock.sleep(POLL_MS, process.signal);
  }
  call.out('Docker is up and running!');
  return call.out(
    `To see how to connect your Docker Client to the Docker Engine running on this virtual machine, run: docker-machine env ${name}`,
  );
}

/** Returns false if interrupted. */
async function printStep(
  { out, process }: MachineCall,
  name: string,
  lines: readonly [string, number][],
): Promise<boolean> {
  for (const [line, seconds] of lines) {
    out(line.replaceAll('NAME', name).replaceAll('HOME', process.env.get('HOME') ?? ''));
    await process.host.clock.sleep(seconds * 1000, process.signal);
    if (process.signal.aborted) return false;
  }
  return true;
}

/** Reads the machine's size from the flags. The driver's default is one CPU and 1024 MB. */
function sizeIn(args: readonly string[]): { cpus: number; memoryBytes: number } {
  const value = (flag: RegExp, fallback: number): number => {
    const at = args.findIndex((word) => flag.test(word));
    const text = args[at]?.includes('=') ? args[at].split('=')[1] : args[at + 1];
    const number = at < 0 ? fallback : Number(text);
    return Number.isInteger(number) && number > 0 ? number : fallback;
  };
  return {
    cpus: value(/^--\w+-cpu(?:-count|s)?(?:=|$)/, 1),
    memoryBytes: value(/^--\w+-memory(?:-size)?(?:=|$)/, 1024) * MEBIBYTE,
  };
}

const KERNEL_NAMES: ReadonlyMap<string, string> = new Map([
  ['amd64', 'x86_64'],
  ['arm64', 'aarch64'],
  ['arm', 'armv7l'],
]);

/** Simplified: `--virtualbox-arch arm64` is this simulator's own flag. A real VM has its host's architecture. */
function architectureIn(args: readonly string[]): Pick<MachineRequest, 'architecture'> {
  const at = args.findIndex((word) => /^--\w+-arch(?:=|$)/.test(word));
  if (at < 0) return {};
  const name = args[at]!.split('=')[1] ?? args[at + 1] ?? '';
  return { architecture: KERNEL_NAMES.get(name) ?? name };
}

/** `--engine-label disk=ssd`, `--engine-opt node-generic-resource=gpu=2`: what is written into the new machine's `daemon.json`. */
function engineIn(args: readonly string[]): ParseResult<MachineRequest['engine'] | null> {
  const valuesOf = (flag: string) =>
    args.flatMap((word, index) =>
      word.startsWith(`${flag}=`) ? word.slice(flag.length + 1) : word === flag ? (args[index + 1] ?? '') : [],
    );
  const labels = valuesOf('--engine-label');
  const option = /^node-generic-resources?=/;
  const resources = valuesOf('--engine-opt').filter((text) => option.test(text));
  if (labels.length + resources.length === 0) return parsed(null);
  const settings = { labels, 'node-generic-resources': resources.map((text) => text.replace(option, '')) };
  const file = `${JSON.stringify(settings, null, 2)}\n`;
  const read = readDaemonJson(file);
  return read.ok ? parsed({ settings: read.value, file }) : read;
}

/** Removes the driver's flags, which docker-machine's own parser does not know. */
export function withoutDriverFlags(args: readonly string[]): string[] {
  const driverFlag =
    /^--(?:virtualbox|hyperv|kvm|parallels|vmwarefusion|vmware|xhyve|hyperkit|engine|swarm|tls)-[^=]*$/;
  const isSwitch = /-(?:no-share|host-dns-resolver|no-dns-proxy|no-vtx-check|experimental|master)$/;
  return args.filter((word, index) => {
    if (driverFlag.test(word.split('=')[0]!)) return false;
    const before = args[index - 1] ?? '';
    return !(driverFlag.test(before) && !isSwitch.test(before));
  });
}
