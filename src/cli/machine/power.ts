/**
 * `docker-machine start`, `stop`, `kill` and `restart`. `stop` shuts the daemon down first, and `kill` cuts the power.
 * Source: `docker/machine: libmachine/host/host.go`.
 */
import type { Machine, Process } from '../../shell/process.ts';
import { failMissing, failWithoutName, findMachine, type MachineCall, type MachineCommand } from './machine-call.ts';

/** The poll interval and the time limit for a shutdown before the power is cut. */
const POLL_MS = 250;
const SHUTDOWN_MS = 90_000;

const NEW_ADDRESSES = 'machines may have new IP addresses. You may need to re-run the `docker-machine env` command.';

export const start = (call: MachineCall): Promise<number> => onEachMachine(call, powerOn);
export const stop = (call: MachineCall): Promise<number> => onEachMachine(call, shutDown);
export const kill = (call: MachineCall): Promise<number> => onEachMachine(call, cutPower);
export const restart = (call: MachineCall): Promise<number> => onEachMachine(call, powerCycle);

function powerOn(machine: Machine, call: MachineCall): number {
  call.out(`Starting "${machine.name}"...`);
  if (machine.state().power) return call.out(`Machine "${machine.name}" is already running.`);
  const why = machine.act('power-on');
  if (why !== null) return call.fail(why);
  call.out(`(${machine.name}) Waiting for an IP...`);
  call.out(`Machine "${machine.name}" was started.`);
  call.out('Waiting for SSH to be available...\nDetecting the provisioner...');
  return call.out(`Started ${NEW_ADDRESSES}`);
}

async function shutDown(machine: Machine, call: MachineCall): Promise<number> {
  call.out(`Stopping "${machine.name}"...`);
  if (!machine.state().power) return call.out(`Machine "${machine.name}" is already stopped.`);
  const why = (await stopDaemon(call.process, machine)) ?? machine.act('power-off');
  return why === null ? call.out(`Machine "${machine.name}" was stopped.`) : call.fail(why);
}

function cutPower(machine: Machine, call: MachineCall): number {
  call.out(`Killing "${machine.name}"...`);
  if (!machine.state().power) return call.out(`Machine "${machine.name}" is already stopped.`);
  const why = machine.act('power-off');
  return why === null ? call.out(`Machine "${machine.name}" was killed.`) : call.fail(why);
}

async function powerCycle(machine: Machine, call: MachineCall): Promise<number> {
  call.out(`Restarting "${machine.name}"...`);
  const whyNotOff = machine.state().power
    ? ((await stopDaemon(call.process, machine)) ?? machine.act('power-off'))
    : null;
  const why = whyNotOff ?? machine.act('power-on');
  return why === null ? call.out(`Restarted ${NEW_ADDRESSES}`) : call.fail(why);
}

/** Stops the daemon and waits until it has exited. Returns the error, or null. */
export async function stopDaemon(process: Process, machine: Machine): Promise<string | null> {
  if (machine.state().daemon !== 'running') return null;
  const why = machine.act('daemon-stop');
  const { clock } = process.host;
  const end = clock.now() + SHUTDOWN_MS;
  while (machine.state().daemon !== 'stopped' && clock.now() < end && !process.signal.aborted)
    await clock.sleep(POLL_MS, process.signal);
  return why;
}

async function onEachMachine(call: MachineCall, run: MachineCommand): Promise<number> {
  const names = call.options.operands;
  if (names.length === 0) return failWithoutName(call);
  const machines = names.map((name) => findMachine(call.process, name));
  const missing = names.find((_, index) => !machines[index]);
  if (missing !== undefined) return failMissing(call, missing);
  let status = 0;
  for (const machine of machines) status = (await run(machine!, call)) || status;
  return status;
}
