/**
 * Tutorials leave out steps, and their hosts are only guessed. A preparation is the missing step, such as creating a
 * network, derived from Docker's error (`Lack`) and the snapshot. It changes the cluster, so it is only offered.
 */
import { t } from '@lingui/core/macro';
import { maxMachines } from '../../../content/scenarios/scenarios.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import { isManagerName, needsManager, normalizeCommand, sshHostOf } from '../command-shapes.ts';
import type { Sheet } from '../sheet.ts';
import { isHostName } from '../sheet-scenario.ts';

export interface Preparation {
  label: string;
  steps: readonly { host: string; command: string }[];
}

export interface FailureContext {
  sheet: Sheet;
  /** The command that has failed, as the sheet has it, and the host of its terminal. */
  command: string;
  host: string;
  snapshot: Pick<Snapshot, 'machines' | 'nodes' | 'services' | 'networks' | 'cluster'>;
}

/** A manager marks a node as down after three heartbeats. */
const SECONDS_UNTIL_DOWN = 20;
/** A removed service keeps its port until its tasks have stopped, for which they get 10 s. */
const SECONDS_UNTIL_FREE = 15;
const NODE_ID = /^[a-z\d]{12,}$/;

const commandsOn = (host: string, ...commands: string[]): Preparation['steps'] =>
  commands.map((command) => ({ host, command }));

/** Returns undefined if no safe step is known. `missing-dependencies.ts` has the error behind each kind. */
export function preparationFor({ kind, name }: Lack, context: FailureContext): Preparation | undefined {
  const { machines, nodes, services, networks, cluster } = context.snapshot;
  const daemon = daemonOf(context);
  const manager = machines.find(({ isLeader }) => isLeader);
  if (!daemon) return undefined;
  const host = daemon.name;
  const node = nodes.find(({ id }) => id === name)?.machine ?? name;
  const onManager = (label: string, command: string): Preparation | undefined =>
    manager && { label, steps: commandsOn(manager.name, command) };
  const removeService = (service: string): Preparation | undefined =>
    onManager(t`Remove the service ${service} first`, `docker service rm ${service}`);
  switch (kind) {
    case 'vacancy':
      // The service `name` holds the name or port that the command wants.
      return removeService(name);
    case 'container-name': {
      const container = name;
      return { label: t`Remove the container ${container} first`, steps: commandsOn(host, `docker rm -f ${name}`) };
    }
    case 'host-port': {
      const service = services.find(({ ports }) => ports.some(({ published }) => `${published}` === name));
      const port = name;
      const freePort = service
        ? removeService(service.name)
        : {
            label: t`Remove the container on port ${port} first`,
            steps: commandsOn(host, `docker rm -f $(docker ps | grep ':${name}->' | cut -d' ' -f1)`),
          };
      // The container that could not start has kept its name.
      const words = context.command.split(/[^\w.-]+/);
      const unstarted = daemon.containers.filter((one) => one.state === 'created' && words.includes(one.name));
      const removals = commandsOn(host, ...unstarted.map((one) => `docker rm ${one.name}`));
      const wait = service ? commandsOn(host, `sleep ${SECONDS_UNTIL_FREE}`) : [];
      return freePort && { ...freePort, steps: [...freePort.steps, ...wait, ...removals] };
    }
    case 'manager':
      if (machines.some(({ role }) => role === 'manager') || (isLaptop(daemon) && machines.length > 1))
        return undefined;
      return {
        label: t`Create a swarm on ${host} first`,
        steps: [...leaveSteps(daemon), ...commandsOn(host, `docker swarm init --advertise-addr ${daemon.address}`)],
      };
    case 'outsider': {
      // A manager is not made to leave if the swarm has other nodes or any work, as the quorum or that work may be
      // lost.
      const hasWork =
        services.length > 0 || cluster?.secrets !== undefined || networks?.some(({ ingress }) => !ingress);
      if (daemon.role === 'manager' && (nodes.length > 1 || hasWork) && nodes.some(({ id }) => id === daemon.nodeId))
        return undefined;
      return { label: t`Let ${host} leave its swarm first`, steps: leaveSteps(daemon) };
    }
    case 'node': {
      if (!manager || !cluster?.joinTokens || !needsManager(normalizeCommand(context.command))) return undefined;
      const token = cluster.joinTokens[isManagerName(name) ? 'manager' : 'worker'];
      const join = commandsOn(name, `docker swarm join --token ${token} ${manager.address}:2377`);
      const machine = machines.find((one) => one.name === name);
      if (machine)
        return machine.power && machine.swarm === 'inactive'
          ? { label: t`Join ${node} to the swarm first`, steps: join }
          : undefined;
      if (!isHostName(name) || NODE_ID.test(name) || machines.length >= maxMachines) return undefined;
      return {
        label: t`Add the node ${node} first`,
        steps: [...commandsOn(host, `docker-machine create ${name}`), ...join],
      };
    }
    case 'demotion':
      return onManager(t`Demote ${node} first`, `docker node demote ${node}`);
    case 'departure':
      return {
        label: t`Let ${node} leave its swarm first`,
        steps: commandsOn(node, 'docker swarm leave', `sleep ${SECONDS_UNTIL_DOWN}`),
      };
    case 'network': {
      if (/\bnetwork (rm|remove|inspect|disconnect)\b/.test(context.command)) return undefined;
      const network = name;
      return onManager(t`Create the network ${network} first`, `docker network create -d overlay --attachable ${name}`);
    }
    case 'directory': {
      const directory = name;
      const members = machines.filter((one) => one.power && (one.role !== null || one === daemon));
      return {
        label: t`Create ${directory} on all nodes`,
        steps: members.flatMap((one) => commandsOn(one.name, `sudo mkdir -p ${name}`)),
      };
    }
    case 'login': {
      const account = name;
      return {
        label: t`Log in as ${account} first`,
        steps: commandsOn(context.host, `echo simulated | docker login -u ${name} --password-stdin`),
      };
    }
    default:
      return undefined;
  }
}

/** Returns true if a missing network hides that the host is no manager. Docker looks up a service's networks first. */
export function hidesMissingManager(lack: Lack | undefined, context: FailureContext): boolean {
  return (
    lack?.kind === 'network' && needsManager(normalizeCommand(context.command)) && daemonOf(context)?.role !== 'manager'
  );
}

/** The machine whose Docker the command talks to. */
function daemonOf({ sheet: { author, setup }, command, host, snapshot }: FailureContext): MachineView | undefined {
  const flat = normalizeCommand(command);
  const remote = sshHostOf(flat) ?? author.daemons.get(flat);
  const name = remote === undefined ? host : (setup.hosts[author.hosts.indexOf(remote)] ?? remote);
  return snapshot.machines.find((machine) => machine.name === name);
}

const leaveSteps = ({ name, swarm }: MachineView): Preparation['steps'] =>
  swarm === 'inactive' ? [] : commandsOn(name, 'docker swarm leave --force');
