/**
 * A remedy is the list of steps that fix a finding. It stays data until it is shown, so that it can be adapted to other
 * findings and carried out by tests.
 */

import type { BlockedBy } from '../../../protocol/firewall.ts';

/** A string is advice that takes judgement, in the reader's language. */
export type Step = string | Command | Repair;

/** Lists may nest, and empty entries are skipped. */
export type Remedy = Step | false | null | undefined | readonly Remedy[];

export interface Command {
  is: 'command';
  command: string;
  /** The node that is the command's last argument. It is kept apart because its name can be ambiguous. */
  node?: string;
  /** The host to run it on. The default is any manager, which needs a quorum. */
  host?: string;
  when?: Precondition;
}

/** `advice-followed` refers to the steps before it. `wanted` and `giving-up` are the reader's choice. */
type Precondition = 'advice-followed' | 'node-down' | 'node-suits' | 'wanted' | 'giving-up';

export type Repair =
  | { is: HostRepair; node: string }
  | { is: 'restore-links'; node?: string }
  | { is: 'open-port'; node: string; port: string; by?: BlockedBy }
  | { is: 'await-election' | 'restore-quorum' | 'force-new-cluster' };

type HostRepair =
  'power-on' | 'start-daemon' | 'resume-daemon' | 'reconnect' | 'free-disk' | 'speed-up-disk' | 'set-clock';

export const DEMOTE = 'docker node demote';
export const REMOVE_NODE = 'docker node rm';

export const run = (command: string, options?: Omit<Command, 'is' | 'command'>): Command => ({
  is: 'command',
  command,
  ...options,
});

export const forceUpdate = (service: string, when?: Precondition): Command =>
  run(`docker service update --force ${service}`, { when });

export const activate = (node: string, when?: Precondition): Command =>
  run('docker node update --availability active', { node, when });

export const leave = (host: string, isManager: boolean, when?: Precondition): Command =>
  run(isManager ? 'docker swarm leave --force' : 'docker swarm leave', { host, when });

export const commandLine = ({ command, node }: Command): string => (node ? `${command} ${node}` : command);

export const isCommand = (step: Step): step is Command => typeof step !== 'string' && step.is === 'command';

export function stepsOf(remedy: Remedy): Step[] {
  if (!remedy) return [];
  return typeof remedy === 'string' || 'is' in remedy ? [remedy] : remedy.flatMap(stepsOf);
}
