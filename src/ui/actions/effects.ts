/** Runs the effects (commands, faults, forms) of a button, menu item or gesture, and prints the equivalent command. */

import { t } from '@lingui/core/macro';
import type { ButtonRequest, ButtonResult } from '../../protocol/buttons.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { hasCapability, onlyShell } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { type FormRequest, openForm } from '../state/dialog.ts';
import { showTerminal, useDock } from '../state/dock.ts';
import { waitForClusterState } from '../state/first-paint.ts';
import { machineNamed } from '../state/rows.ts';
import { ensureSession, printNote, typeCommand } from '../state/terminal-sessions.ts';
import { chooseLink } from '../state/tools.ts';
import { call, causeFault, send } from '../state/worker-client.ts';
import { LOG_LINES, openShell, printLogs } from './container-terminal.ts';
import { faultCommand } from './fault-command.ts';

export type Effect =
  /** With `host` null, the command runs on any reachable manager. For `skipsSeconds`, see `ButtonRequest`. */
  | { type: 'command'; host: string | null; command: string; skipsSeconds?: number }
  | { type: 'call' | 'shell' | 'logs'; host: string; container: string }
  /** Asks a manager for a task's logs, which is the only way on a real swarm. */
  | { type: 'task-logs'; task: string }
  /** `note` describes a fault that no single command stands for. */
  | { type: 'fault'; fault: Fault; note?: string }
  | { type: 'scale'; service: string; by: 1 | -1 }
  /** Creates a node and joins it; with `machine`, joins that existing host. */
  | { type: 'join'; role: 'manager' | 'worker'; machine?: string }
  | { type: 'form'; form: FormRequest }
  /** Opens the panel for the quality of the machine's network links. */
  | { type: 'links'; machine: string };

/** Returns the manager for a command: `preferred` if the leader reaches it, else the leader, else any that runs. */
export function commandHost(snapshot: Snapshot, preferred: string | null): string | null {
  const onlyHost = onlyShell(); // A real swarm has only one shell.
  if (onlyHost) return onlyHost;
  const { machines, quorum } = snapshot;
  const usable = machines.filter(({ power, daemon, role }) => power && daemon === 'running' && role === 'manager');
  const isCutOff = quorum?.members.some(({ machine, reachable }) => machine === preferred && !reachable) ?? false;
  const preferredManager = usable.find(({ name }) => name === preferred);
  const leader = usable.find(({ name }) => name === quorum?.leader);
  const best = isCutOff ? (leader ?? preferredManager) : (preferredManager ?? leader);
  return (best ?? usable[0])?.name ?? null;
}

/** Starts all effects in order, without waiting for any. One Undo takes them all back. */
export function runEffects(effects: readonly Effect[]): void {
  for (const [index, effect] of effects.entries()) void runEffect(effect, index > 0);
}

/** Resolves when the snapshot shows the outcome. Failures are printed in the terminal, so it never rejects. */
export async function runEffect(effect: Effect, joinsUndoStep = false): Promise<ButtonResult> {
  const { sessionNumber } = useCluster.getState();
  try {
    return (await applyEffect(effect, joinsUndoStep)) ?? SUCCESS;
  } catch (error) {
    const { message } = error as Error;
    // Loading another cluster cancels whatever was still running in the old one.
    return useCluster.getState().sessionNumber === sessionNumber
      ? reportRefusal(message)
      : { exit: 1, output: message };
  }
}

/** Returns nothing for an effect that only opens something. */
function applyEffect(effect: Effect, joinsUndoStep: boolean): Promise<ButtonResult> | Promise<void> | void {
  switch (effect.type) {
    case 'command':
      return runCommand(effect.host, effect.command, joinsUndoStep, effect.skipsSeconds);
    case 'call':
      return openCallForm(effect.host, effect.container);
    case 'shell':
      return openShell(effect.host, effect.container);
    case 'logs':
      return printLogs(effect.host, effect.container, shownTerminal());
    case 'task-logs':
      showTerminal();
      return runCommand(null, `docker service logs --tail ${LOG_LINES} ${effect.task}`, joinsUndoStep);
    case 'fault':
      return injectFault(effect.fault, effect.note, joinsUndoStep);
    case 'scale':
      return scale(effect.service, effect.by, joinsUndoStep);
    case 'join': {
      const { role, machine } = effect;
      return sendButtonRequest({ kind: 'add-node', terminal: shownTerminal(), role, machine }, joinsUndoStep);
    }
    case 'form':
      return openForm(effect.form);
    case 'links':
      return chooseLink({ from: effect.machine, to: null });
  }
}

async function openCallForm(host: string, container: string): Promise<void> {
  openForm({ kind: 'call', container, info: await call({ call: 'debug-info', host, container }) });
}

const SUCCESS: ButtonResult = { exit: 0, output: '' };

/** Prints why a button did nothing. */
export function reportRefusal(reason: string): ButtonResult {
  printNote(shownTerminal(), reason);
  return { exit: 1, output: reason };
}

/** Returns the host whose terminal is shown: a real swarm's only one, else the chosen one, else the first. */
export function shownTerminal(): string {
  const { snapshot } = useCluster.getState();
  return onlyShell() ?? useDock.getState().terminalHost ?? snapshot?.machines[0]?.name ?? '';
}

/** Limits the wait, because the snapshot never comes if the user seeks or loads another cluster first. */
const SNAPSHOT_TIMEOUT_MS = 2000;

/** Waits for a snapshot that satisfies the condition. */
async function waitForSnapshot(condition: (snapshot: Snapshot) => boolean): Promise<void> {
  let hasTimedOut = false;
  const isShown = (): boolean => {
    const { snapshot } = useCluster.getState();
    return hasTimedOut || !snapshot || condition(snapshot);
  };
  await Promise.race([
    waitForClusterState(isShown),
    new Promise((resolve) => setTimeout(resolve, SNAPSHOT_TIMEOUT_MS)),
  ]);
  hasTimedOut = true;
}

async function sendButtonRequest(request: ButtonRequest, joinsUndoStep: boolean): Promise<ButtonResult> {
  ensureSession(request.terminal);
  const { result, eventCount } = await call({ call: 'button', request, continues: joinsUndoStep });
  await waitForSnapshot((snapshot) => snapshot.eventCount >= eventCount);
  return result;
}

async function runCommand(
  requestedHost: string | null,
  command: string,
  joinsUndoStep: boolean,
  skipsSeconds?: number,
): Promise<ButtonResult> {
  const { snapshot } = useCluster.getState();
  const terminal = shownTerminal();
  const host = requestedHost ?? (snapshot && commandHost(snapshot, terminal));
  if (!host) return reportRefusal(t`No manager is running, and this command needs one: ${command}`);
  if (hasCapability('shells'))
    return sendButtonRequest(
      { kind: 'command', terminal, host, command, queue: requestedHost === null ? 'swarm' : command, skipsSeconds },
      joinsUndoStep,
    );
  // A real swarm has only one shell.
  typeCommand(host, command);
  return SUCCESS;
}

/** The replica counts that were asked for and that the snapshot does not show yet, by service id. */
const requestedReplicas = new Map<string, { replicas: number }>();

/** Scales by one from the last requested count, so that quick clicks add up while their commands still run. */
async function scale(id: string, by: 1 | -1, joinsUndoStep: boolean): Promise<ButtonResult> {
  const { snapshot, sessionNumber } = useCluster.getState();
  const service = snapshot?.services.find((row) => row.id === id);
  if (!service) return reportRefusal(t`The service no longer exists.`);
  const key = `${sessionNumber} ${id}`;
  const request = { replicas: (requestedReplicas.get(key)?.replicas ?? service.desired) + by };
  if (request.replicas < 0) return SUCCESS;
  requestedReplicas.set(key, request);
  try {
    return await runCommand(null, `docker service scale -d ${service.name}=${request.replicas}`, joinsUndoStep);
  } finally {
    if (requestedReplicas.get(key) === request) requestedReplicas.delete(key);
  }
}

async function injectFault(fault: Fault, note: string | undefined, joinsUndoStep: boolean): Promise<ButtonResult> {
  const { snapshot } = useCluster.getState();
  const printCommand = (host: string): void => {
    const command = snapshot && faultCommand(fault, snapshot, host);
    ensureSession(host);
    if (command) send({ type: 'terminal-note', host, text: command, isCommand: true });
  };
  const terminal = shownTerminal();
  printCommand(terminal);
  const result = await causeFault(fault, { continues: joinsUndoStep });
  if (!result.ok) return reportRefusal(result.error.message);
  if (note) printNote(terminal, note);
  if (fault.kind !== 'power-off' && fault.kind !== 'power-on') return SUCCESS;
  await waitForSnapshot((now) => machineNamed(now, fault.machine)?.power !== (fault.kind === 'power-off'));
  // The terminal switches away from a node that dies, so the command is printed again in the new one.
  if (shownTerminal() !== terminal) printCommand(shownTerminal());
  return SUCCESS;
}
