/**
 * Infers from the service specs how the simulated programs behave, and keeps three results up to date:
 * - the wiring: which services call which, on what ports. Stand-ins (generic programs that run in place of an image's
 * real one) follow it;
 * - the plan of visits: what the simulated visitors request on each published port;
 * - the services' CPU costs.
 * They are part of the simulation's state, so they outlast the managers, and are inferred again only when one of their
 * inputs has changed.
 *
 * Simplified: programs know the specs of all services. With several swarms, only the one that the page shows is wired.
 */

import { decodeBase64Text } from '../lib/base64.ts';
import { cached } from '../lib/cached.ts';
import { keep } from '../lib/keep-rows.ts';
import type { InferredCall } from '../protocol/inferred-call.ts';
import type { Start } from '../protocol/start.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { Machine } from './machine.ts';
import { bestInformedManager } from './reference-manager.ts';
import { type Container, type Image, SERVICE_ID } from './runtime/container.ts';
import { type ServiceCosts, serviceCosts } from './runtime/cpu-cost.ts';
import type { ImageLibrary } from './runtime/image-library.ts';
import { findInRegistry, parseReference } from './runtime/registry.ts';
import type { SeenServer, ServiceFacts, Wiring, WiringSource } from './runtime/wiring.ts';
import type { Config, Service } from './store/objects.ts';
import type { StoreEvent, StoreReader } from './store/store.ts';
import { planVisits } from './visitors/visit-plan.ts';
import type { Visitors } from './visitors/visitors.ts';

/** The parts of a cluster that the inference reads. */
interface Cluster {
  readonly kernel: Kernel;
  readonly start: Start;
  readonly library: ImageLibrary;
  readonly commands: { readonly deployed: readonly { id: string; dependsOn?: readonly string[] }[] };
  readonly machines: readonly Machine[];
  readonly fabric: { readonly visitors: Visitors };
  machine(name: string): Machine | undefined;
}

export interface InferenceState {
  wiring: Wiring;
  calls: readonly InferredCall[];
  costs: ServiceCosts;
  /** By service id, the server that its tasks have been seen to run. */
  seen: Record<string, SeenServer>;
}

export function initialInference(): InferenceState {
  return { wiring: {}, calls: [], costs: {}, seen: {} };
}

const configTexts = new WeakMap<Config, string>();

export class Inference implements WiringSource {
  readonly state: InferenceState;
  private readonly cluster: Cluster;

  constructor(cluster: Cluster, state: InferenceState) {
    this.cluster = cluster;
    this.state = state;
    cluster.kernel.on<{ machine: string; id: string }>('runtime.addressed', ({ machine, id }) =>
      cluster.machine(machine)?.runtime.deliver(id, { kind: 'addressed' }),
    );
  }

  /** Takes the changes that the leader has applied. */
  storeChanged(events: readonly StoreEvent[]): void {
    const changes = events.filter((event) => event.kind === 'service');
    if (changes.some(({ action, object, old }) => action !== 'update' || object.spec !== old?.spec)) this.refresh();
    else if (changes.some(({ object, old }) => object.endpoint !== old?.endpoint)) this.planVisits();
  }

  /** Notes that a task has opened a TCP port or, with null, that a stand-in has started in it. */
  serves({ config, listening }: Container, port: number | null): void {
    const id = config.labels[SERVICE_ID];
    if (id === undefined) return;
    const known = this.state.seen[id];
    const isStandIn = port === null || (known?.isStandIn === true && known.image === config.image);
    // A server that begins with another port has been reconfigured.
    const isReconfigured = port !== null && listening.length === 1 && known?.ports[0] !== port;
    const ports = [...new Set([...(isReconfigured ? [] : (known?.ports ?? [])), ...(port === null ? [] : [port])])];
    const isOwnPage = !isStandIn && known?.image === config.image && known.isOwnPage;
    this.see(id, { image: config.image, isStandIn, ports, ...(isOwnPage && { isOwnPage }) });
  }

  servesOwnPage({ config: { labels, image } }: Container): void {
    const id = labels[SERVICE_ID];
    if (id !== undefined)
      this.see(id, { image, isStandIn: false, ports: this.state.seen[id]?.ports ?? [], isOwnPage: true });
  }

  private see(id: string, server: SeenServer): void {
    const known = this.state.seen[id];
    this.state.seen[id] = keep(known, server);
    if (this.state.seen[id] !== known) this.refresh();
  }

  /** Infers everything again from the leader's store. `keep` returns the old object if the new one equals it. */
  refresh(): void {
    const { cluster, state } = this;
    this.planVisits();
    this.applyCosts();
    const store = cluster.kernel.earlier.includes('noInference') ? null : this.leaderStore();
    if (!store) return;
    for (const id in state.seen) if (!store.get('service', id)) delete state.seen[id];
    const facts = Array.from(store.all('service'), (service) => this.factsOf(service, store));
    const before = state.wiring;
    state.wiring = keep(before, cluster.library.inferWiring(facts, before));
    if (state.wiring === before && state.calls.every(({ to }) => store.get('service', to))) return;
    state.calls = keep(state.calls, shownCalls(state.wiring, store));
    const hasNewPort = (id: string): boolean =>
      state.wiring[id]!.ports.some((port) => !before[id]?.ports.includes(port));
    this.announce(new Set(Object.keys(state.wiring).filter(hasNewPort)));
  }

  private leaderStore(): StoreReader | null {
    const manager = bestInformedManager(this.cluster.machines);
    return manager?.isLeading ? manager.store : null;
  }

  private applyCosts(): void {
    const store = this.leaderStore();
    if (!store) return;
    const before = this.state.costs;
    this.state.costs = keep(
      before,
      serviceCosts(store.all('service'), (name) => this.imageNamed(name)?.labels, before),
    );
    if (this.state.costs === before) return;
    for (const machine of this.cluster.machines)
      if (machine.hardwareState.power)
        for (const container of machine.containers()) machine.runtime.cpu.review(container);
  }

  private planVisits(): void {
    const { library, fabric } = this.cluster;
    const store = this.leaderStore();
    if (!store) return;
    const before = fabric.visitors.state.plan;
    const plan = planVisits(
      store.all('service'),
      ({ spec: { task, annotations } }) =>
        library.visitsOf(this.imageNamed(task.container.image), { ...task.container.labels, ...annotations.labels }),
      before,
    );
    fabric.visitors.replan(keep(before, plan));
  }

  /** Tells running tasks of new ports. That is an event of its own, because a program may be in the middle of a step. */
  private announce(services: ReadonlySet<string>): void {
    for (const machine of services.size > 0 ? this.cluster.machines : [])
      for (const { id, config, processes } of machine.containers())
        if (processes.length > 0 && services.has(config.labels[SERVICE_ID] ?? ''))
          this.cluster.kernel.schedule(0, 'runtime.addressed', machine.name, { machine: machine.name, id });
  }

  private factsOf(service: Service, store: StoreReader): ServiceFacts {
    const { image, configs, mounts } = service.spec.task.container;
    return {
      service,
      dependsOn: this.cluster.commands.deployed.find(({ id }) => id === service.id)?.dependsOn ?? [],
      seen: this.state.seen[service.id],
      isEarlier: this.cluster.kernel.earlier.includes('standInCode'),
      image: () => this.imageNamed(image),
      files: () => [
        ...configs.flatMap(({ id }) => store.get('config', id) ?? []).map(textOf),
        ...mounts.flatMap(({ type, source }) => (type === 'bind' ? this.boundTexts(source) : [])),
      ],
    };
  }

  private imageNamed(name: string): Image | null {
    const { machines, library, kernel } = this.cluster;
    const reference = parseReference(name);
    const published =
      reference && findInRegistry(library, machines[0]!.runtime.state.registry, reference, kernel.earlier);
    return published ?? machines.map(({ runtime }) => runtime.images.find(name)).find(Boolean) ?? null;
  }

  private boundTexts(source: string): string[] {
    const files = this.cluster.machines.flatMap(({ runtime }) => Object.values(runtime.state.bound[source] ?? {}));
    return [...new Set(files.flatMap(({ text }) => text ?? []))];
  }
}

function textOf(config: Config): string {
  return cached(configTexts, config, ({ spec }) => decodeBase64Text(spec.data));
}

/** Lists the inferred calls that the page draws as arrows. One to a removed service is still made, but not drawn. */
function shownCalls(wiring: Wiring, store: StoreReader): InferredCall[] {
  return Object.entries(wiring).flatMap(([from, { calls }]) =>
    calls.flatMap(({ to, host, port, path, source, isOff, isPrevious }) =>
      source && !isPrevious && store.get('service', to) ? { from, to, host, port, path, source, isOff } : [],
    ),
  );
}
