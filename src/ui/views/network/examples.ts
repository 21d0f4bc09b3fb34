/** Guided examples for the Network view. Each names its services differently, so that none disturbs another. */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { freeName } from '../../../lib/free-name.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { VXLAN_PORT } from '../../../protocol/swarm-ports.ts';
import { webPortsOf } from '../../../stacks/clients/service-roles.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import { nodeProblems } from '../shared/node-problems.ts';
import { openPorts } from '../shared/request/published-ports.ts';

/** A command for a node's terminal, or a fault. */
export type ExampleStep = { readonly text: string } & (
  | { readonly host: string; readonly command: string }
  | { readonly fault: Fault }
);

export interface Example {
  readonly title: string;
  /** Sums up what the user should have seen. */
  readonly conclusion: string;
  readonly steps: readonly ExampleStep[];
  readonly needsTwoNodes?: true;
  /** A task has to run on the manager on which the commands are typed. */
  readonly needsTaskOnManager?: true;
}

/** The example in progress, and the index of its next step. */
export const useExample = create<{ example: Example | null; step: number }>()(() => ({ example: null, step: 0 }));

export const beginExample = (example: Example): void => useExample.setState({ example, step: 0 });
export const goToExampleStep = (step: number): void => useExample.setState({ step });
export const closeExample = (): void => useExample.setState({ example: null });

useCluster.subscribe((state, before) => {
  if (state.sessionNumber !== before.sessionNumber) closeExample();
});

/** Returns a function that finds an unpublished port. It tries steps of 100, which keep the examples' ports apart. */
function freePort({ services, network }: Snapshot): (port: number) => number {
  const taken = new Set(
    [...services, ...(network?.endpoints ?? [])].flatMap(({ ports }) => ports.map(({ published }) => published)),
  );
  const free = (port: number): number => (taken.has(port) ? free(port + 100) : port);
  return free;
}

/** Fits the examples to the healthy nodes and open ports. No command has `-d`, so each step waits for its tasks. */
export function examplesFor(snapshot: Snapshot): Example[] {
  // Chooses the nodes: a manager to type on (the leader if it takes tasks), and up to two others.
  const members = snapshot.machines.filter(({ nodeId, power }) => nodeId !== null && power);
  const takesTasks = (machine: MachineView): boolean =>
    nodeProblems(snapshot, machine).length === 0 && nodeOfMachine(snapshot, machine.name)?.availability === 'active';
  const managers = members.filter(({ role }) => role === 'manager').sort((a, b) => +b.isLeader - +a.isLeader);
  const manager = (managers.find(takesTasks) ?? managers[0])?.name;
  if (!manager || !assess(snapshot).quorum.leader) return [];
  const others = members.filter((one) => one.name !== manager && takesTasks(one)).map(({ name }) => name);
  const [other, last] = [others[0] ?? manager, others.at(-1) ?? manager];
  // Helpers for writing steps, with names and ports that are not in use yet.
  const run = (text: string, command: string, host = manager): ExampleStep => ({ text, command, host });
  const exec = (service: string, command: string) => `docker exec $(docker ps -q -f name=^${service}) ${command}`;
  const create = (options: string) => `docker service create -q ${options}`;
  const pinned = `--constraint node.hostname==${manager}`;
  const takenNames = [...snapshot.services, ...(snapshot.networks ?? [])].map((one) => one.name);
  const name = (base: string): string => freeName(base, takenNames);
  const free = freePort(snapshot);
  const dataPort = members[0]?.dataPathPort ?? VXLAN_PORT;
  const vxlanPort = { machine: last, port: dataPort, protocol: 'udp' } as const;
  const webPorts = snapshot.services.flatMap(webPortsOf).map(({ published }) => published);
  // An ingress port that already serves a web page, if there is one.
  const port = openPorts(snapshot.network)
    .get(manager)
    ?.find((open) => open.mode === 'ingress' && open.protocol === 'tcp' && webPorts.includes(open.port))?.port;
  const examples: Example[] = [
    {
      title: t`Routing mesh`,
      conclusion: t`Every node accepts the published port, even without a task, and balances the requests by itself.`,
      steps: [
        ...(port === undefined
          ? [run(t`Publish a service.`, create(`--name ${name('site')} --replicas 3 -p ${free(8060)}:80 nginx`))]
          : []),
        ...[...new Set([manager, other, last])].map((node) =>
          run(t`Send a request to ${node}.`, `curl localhost:${port ?? free(8060)}`, node),
        ),
      ],
    },
    {
      title: t`Virtual IP or task addresses`,
      needsTaskOnManager: true,
      conclusion: t`A service name resolves to one load-balanced virtual IP. tasks.NAME resolves to the address of every task.`,
      steps: [
        run(t`Create a network.`, `docker network create -d overlay ${name('duo')}`),
        run(
          t`Create the server.`,
          create(`--name ${name('api')} --network ${name('duo')} --replicas 3 traefik/whoami`),
        ),
        run(
          t`Create the client.`,
          create(`--name ${name('shell')} --network ${name('duo')} ${pinned} alpine sleep 1d`),
        ),
        run(t`Look up the service name.`, exec(name('shell'), `nslookup ${name('api')}`)),
        run(t`Look up its tasks.`, exec(name('shell'), `nslookup tasks.${name('api')}`)),
        run(t`Call the virtual IP.`, exec(name('shell'), `wget -qO- ${name('api')}`)),
        run(t`Call a task directly.`, exec(name('shell'), `wget -qO- tasks.${name('api')}`)),
      ],
    },
    {
      title: t`Ingress or host mode`,
      needsTaskOnManager: true,
      conclusion: t`The routing mesh hides the client's address from the task. Host mode keeps it and takes a shorter path.`,
      steps: [
        run(t`Publish through the routing mesh.`, create(`--name ${name('mesh')} -p ${free(8080)}:80 traefik/whoami`)),
        run(
          t`Publish in host mode.`,
          create(
            `--name ${name('direct')} --mode global -p published=${free(8081)},target=80,mode=host traefik/whoami`,
          ),
        ),
        run(t`Call the ingress port.`, `curl -s ${manager}:${free(8080)}`, other),
        run(t`Call the host port.`, `curl -s ${manager}:${free(8081)}`, other),
      ],
    },
    {
      title: t`Local or remote task`,
      needsTaskOnManager: true,
      needsTwoNodes: true,
      conclusion: t`On one node the packet stays on the bridge. Between nodes it is VXLAN-encapsulated in UDP port ${dataPort}.`,
      steps: [
        run(
          t`Run a task on ${manager}.`,
          create(`--name ${name('near')} ${pinned} -p ${free(8090)}:80 traefik/whoami`),
        ),
        run(
          t`Run a task on ${last}.`,
          create(`--name ${name('far')} --constraint node.hostname==${last} -p ${free(8091)}:80 traefik/whoami`),
        ),
        run(t`Call the local task.`, `curl -s localhost:${free(8090)}`),
        run(t`Call the remote task.`, `curl -s localhost:${free(8091)}`),
      ],
    },
    {
      title: t`Isolated networks`,
      needsTaskOnManager: true,
      conclusion: t`Names resolve only within a network, and its addresses cannot be reached from another one.`,
      steps: [
        run(t`Create a network.`, `docker network create -d overlay ${name('red')}`),
        run(t`Create a second network.`, `docker network create -d overlay ${name('blue')}`),
        run(t`Create the client.`, create(`--name ${name('left')} --network ${name('red')} ${pinned} nginx`)),
        run(t`Create the server.`, create(`--name ${name('right')} --network ${name('blue')} nginx`)),
        run(t`Call it by name.`, exec(name('left'), `curl -s -m 3 ${name('right')}`)),
        run(
          t`Call it by address.`,
          exec(
            name('left'),
            `curl -s -m 3 $(docker service inspect ${name('right')} --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' | cut -d/ -f1)`,
          ),
        ),
      ],
    },
    {
      title: t`Firewall blocks VXLAN`,
      needsTwoNodes: true,
      conclusion: t`While ${dataPort}/udp is blocked, requests to that node's tasks time out, although every task looks healthy.`,
      steps: [
        run(
          t`Run a task on every node.`,
          create(`--name ${name('spread')} --mode global -p ${free(8070)}:80 traefik/whoami`),
        ),
        { text: t`Block port ${dataPort}/udp on ${last}.`, fault: { kind: 'port-close', ...vxlanPort } },
        run(t`Send five requests.`, `for i in 1 2 3 4 5; do curl -s -m 2 localhost:${free(8070)} | head -1; done`),
        { text: t`Open port ${dataPort}/udp on ${last} again.`, fault: { kind: 'port-open', ...vxlanPort } },
      ],
    },
    {
      title: t`Encrypted network`,
      needsTaskOnManager: true,
      needsTwoNodes: true,
      conclusion: t`Between nodes, IPsec encrypts the VXLAN packet and lowers the MTU. Traffic within a node is not encrypted.`,
      steps: [
        run(t`Create an encrypted network.`, `docker network create -d overlay --opt encrypted ${name('vault')}`),
        run(
          t`Run a task on every node.`,
          create(`--name ${name('safe')} --network ${name('vault')} --mode global nginx`),
        ),
        run(t`Call the service.`, exec(name('safe'), `curl -s ${name('safe')}`)),
        run(t`Call it again to reach another node.`, exec(name('safe'), `curl -s ${name('safe')}`)),
      ],
    },
  ];
  return examples.filter(
    ({ needsTwoNodes, needsTaskOnManager }) =>
      (!needsTwoNodes || others.length > 0) && (!needsTaskOnManager || managers.some(takesTasks)),
  );
}
