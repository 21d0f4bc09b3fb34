/**
 * `docker-machine start`, `stop`, `kill` and `restart`. `stop` shuts the daemon down first, and `kill` cuts the power.
 * Source: `docker/machine: libmachine/host/host.go`.
 */
import type { Machine, Process } from '../../shell/process.ts';
import { describeMissing, findMachine, type MachineCall } from './machine-call.ts';

/** The poll interval and the time limit for a shutdown before the power is cut. */
const LOOK_MS = 250;
const SHUTDOWN_MS = 90_000;

export const start = (call: MachineCall): Promise<number> => forEach(call, powerOn);
export const stop = (call: MachineCall): Promise<number> => forEach(call, shutDown);
export const kill = (call: MachineCall): Promise<number> => forEach(call, cut);

export const restart = (call: MachineCall): Promise<number> =>
  forEach(call, async (machine) => {
    call.note(`Restarting "${machine.name}"...`);
    const why = machine.state().power ? ((await stopDaemon(call.process, machine)) ?? machine.act('power-off')) : null;
    if (why !== null) return call.fail(why);
    const status = reportError(call, machine.act('power-on'));
    if (status === 0) warnOfNewAddresses(call, 'Restarted');
    return status;
  });

async function powerOn(machine: Machine, call: MachineCall): Promise<number> {
  call.note(`Starting "${machine.name}"...`);
  if (machine.state().power) {
    call.note(`Machine "${machine.name}" is already running.`);
    return 0;
  }
  const status = reportError(call, machine.act('power-on'));
  if (status !== 0) return status;
  call.note(`(${machine.name}) Waiting for an IP...`);
  call.note(`Machine "${machine.name}" was started.`);
  call.note('Waiting for SSH to be available...\nDetecting the provisioner...');
  warnOfNewAddresses(call, 'Started');
  return 0;
}

async function shutDown(machine: Machine, call: MachineCall): Promise<number> {
  call.note(`Stopping "${machine.name}"...`);
  if (!machine.state().power) return isAlreadyOff(machine, call);
  const status = reportError(call, (await stopDaemon(call.process, machine)) ?? machine.act('power-off'));
  if (status === 0) call.note(`Machine "${machine.name}" was stopped.`);
  return status;
}

async function cut(machine: Machine, call: MachineCall): Promise<number> {
  call.note(`Killing "${machine.name}"...`);
  if (!machine.state().power) return isAlreadyOff(machine, call);
  const status = reportError(call, machine.act('power-off'));
  if (status === 0) call.note(`Machine "${machine.name}" was killed.`);
  return status;
}

function isAlreadyOff(machine: Machine, call: MachineCall): number {
  call.note(`Machine "${machine.name}" is already stopped.`);
  return 0;
}

/** Stops the daemon and waits until it has exited. Returns the error, or null. */
export async function stopDaemon(process: Process, machine: Machine): Promise<string | null> {
  if (machine.state().daemon !== 'running') return null;
  const why = machine.act('daemon-stop');
  const { clock } = process.host;
  const end = clock.now() + SHUTDOWN_MS;
  while (machine.state().daemon !== 'stopped' && clock.now() < end && !process.signal.aborted)
    await clock.sleep(LOOK_MS, process.signal);
  return why;
}

function reportError(call: MachineCall, why: string | null): number {
  return why === null ? 0 : call.fail(why);
}

function warnOfNewAddresses(call: MachineCall, what: string): void {
  call.note(`${what} machines may have new IP addresses. You may need to re-run the \`docker-machine env\` command.`);
}

async function forEach(
  call: MachineCall,
  run: (machine: Machine, call: MachineCall) => Promise<number>,
): Promise<number> {
  const names = call.options.operands;
  if (names.length === 0) return call.fail('Error: No machine name(s) specified and no "default" machine exists');
  const machines = names.map((name) => findMachine(call.process, name));
  const missing = names.find((_, index) => !machines[index]);
  if (missing !== undefined) return call.fail(describeMissing(missing));
  let status = 0;
  for (const machine of machines) status = (await run(machine!, call)) || status;
  return status;
}
