/**
 * A remedy is the list of steps that fix a finding. It stays data until it is shown, so that it can be adapted to other
 * findings and carried out by tests.
 */

import type { BlockedBy } from '../../../protocol/firewall.ts';

/** A string is advice that takes judgement, in the reader's language. */
export type RemedyStep = string | RemedyCommand | Repair;

/** Lists may nest, and empty entries are skipped. */
export type Remedy = RemedyStep | false | null | undefined | readonly Remedy[];

export interface RemedyCommand {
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

export const runCommand = (command: string, options?: Omit<RemedyCommand, 'is' | 'command'>): RemedyCommand => ({
  is: 'command',
  command,
  ...options,
});

export const forceUpdate = (service: string, when?: Precondition): RemedyCommand =>
  runCommand(`docker service update --force ${service}`, { when });

export const activateNode = (node: string, when?: Precondition): RemedyCommand =>
  runCommand('docker node update --availability active', { node, when });

export const leaveSwarm = (host: string, isManager: boolean, when?: Precondition): RemedyCommand =>
  runCommand(isManager ? 'docker swarm leave --force' : 'docker swarm leave', { host, when });

export const commandLine = ({ command, node }: RemedyCommand): string => (node ? `${command} ${node}` : command);

export const isCommand = (step: RemedyStep): step is RemedyCommand => typeof step !== 'string' && step.is === 'command';

export function stepsOf(remedy: Remedy): RemedyStep[] {
  if (!remedy) return [];
  return typeof remedy === 'string' || 'is' in remedy ? [remedy] : remedy.flatMap(stepsOf);
}
