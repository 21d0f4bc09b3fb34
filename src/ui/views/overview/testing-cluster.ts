/** Snapshots, models and layouts for the Overview's unit tests. */
import type { EndpointView } from '../../../protocol/network-view.ts';
import type { ContainerView, Snapshot } from '../../../protocol/snapshot.ts';
import { steadySwarm } from '../canvas/testing-fixture.ts';
import { type Layout, layoutOverview, type Space } from './layout.ts';
import { type OverviewModel, overviewModel } from './model.ts';

export interface TestService {
  name: string;
  replicas: number;
  /** A service on `ingress` publishes a port. */
  networks: string[];
}

export const web = (replicas: number): TestService[] => [{ name: 'web', replicas, networks: ['ingress'] }];

/** Returns a steady cluster whose tasks have containers and network endpoints. node2 leads; `web.3` has the container `c-web.3`. */
export function testCluster(managers: number, workers: number, services: TestService[]): Snapshot {
  const base = steadySwarm({ managers, workers, services });
  const containers = base.tasks.map(({ id, serviceName, slot, image, machine }) => {
    const name = `${serviceName}.${slot}`;
    const facts = { state: 'running', exitCode: 0, startedAt: 1, finishedAt: null } as const;
    const container: ContainerView = { id: `c-${name}`, name: `${name}.x`, image, taskId: id, ...facts };
    return { machine: machine!, container, networks: services.find((one) => one.name === serviceName)!.networks };
  });
  const endpoints = containers.map(
    ({ machine, container, networks }): EndpointView => ({
      container: container.id,
      machine,
      name: container.name,
      task: container.taskId,
      service: null,
      interfaces: networks.map((id) => ({
        device: 'eth0',
        kind: 'overlay',
        network: id,
        networkName: id,
        address: '',
      })),
      ports: [],
      binding: 'enabled',
    }),
  );
  const empty = {
    gossip: [],
    overlays: [],
    balancers: [],
    pointers: [],
    flows: [],
    loads: [],
    connections: [],
    traces: [],
  };
  return {
    ...base,
    machines: base.machines.map((machine) => ({
      ...machine,
      containers: containers.filter((one) => one.machine === machine.name).map(({ container }) => container),
    })),
    services: base.services.map((service, index) => ({
      ...service,
      ports: services[index]!.networks.includes('ingress')
        ? [{ published: 80 + index, target: 80, protocol: 'tcp', mode: 'ingress' }]
        : [],
    })),
    networks: [...new Set(services.flatMap(({ networks }) => networks))].map((id) => ({
      id,
      name: id,
      driver: 'overlay',
      subnet: '',
      ingress: id === 'ingress',
      internal: false,
      stack: null,
    })),
    network: { ...empty, endpoints },
  };
}

export const modelOf = (snapshot: Snapshot): OverviewModel => overviewModel(snapshot, snapshot, new Map());

/** Lays out for the smallest laptop window, unless `space` says otherwise. */
export function layoutOf(snapshot: Snapshot, space: Partial<Space> = {}): Layout | null {
  const measure = (text: string, size: number): number => text.length * size * 0.56;
  return layoutOverview(modelOf(snapshot), {
    width: 1080,
    height: 350,
    touch: false,
    clients: 'left',
    measure,
    ...space,
  });
}
