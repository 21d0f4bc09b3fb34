/**
 * Infers from the services' specs on which ports stand-ins listen, and whom they call. See docs/images.md.
 * Simplified: these are guesses. Only the real program knows which addresses it uses, and whether it can do without one.
 *
 * Health checks and `needs` cause no inferred calls, also through a proxy, so that no container stops because of a guess.
 */

import { NOT_HTTP } from '../../docker/behaviour/settings.ts';
import type { ServiceFacts, WiredCall, Wiring } from '../../engine/runtime/wiring.ts';
import type { ContainerSpec } from '../../engine/store/objects.ts';
import { cached } from '../../lib/cached.ts';
import { switchLabel } from '../../protocol/inferred-call.ts';
import { type Address, addressesInFile, type Mention, mentionsOf } from '../servers/mentions.ts';
import { proxiedPorts } from '../servers/own-ports.ts';
import { localCalls } from './local-calls.ts';
import { definedBehaviour, type Server, serverOf, stackOf, usualPort } from './servers.ts';

/** DNS, syslog, Jaeger's agent, StatsD and GELF. Nobody waits for an answer. */
const UDP_PORTS = new Set([53, 514, 6831, 6832, 8125, 12_201]);
const SQL_PORTS = new Set([3306, 5432]);

export function inferWiring(services: readonly ServiceFacts[], before: Wiring): Wiring {
  const swarm = new Swarm(services);
  for (const facts of services) swarm.openAddressedPorts(facts);
  const calls = services.map((facts) => swarm.callsOf(facts, before[facts.service.id]?.calls ?? []));
  return Object.fromEntries(
    services.flatMap((facts, at) => {
      const wiring = { ports: [...swarm.portsOf(facts)], calls: calls[at]! };
      return wiring.ports.length + wiring.calls.length > 0 ? [[facts.service.id, wiring]] : [];
    }),
  );
}

const containerOf = ({ service }: ServiceFacts): ContainerSpec => service.spec.task.container;

class Swarm {
  /** By name and alias, in lower case. */
  private readonly named = new Map<string, ServiceFacts[]>();
  private readonly ids: ReadonlySet<string>;
  private readonly servers = new WeakMap<ServiceFacts, Server>();
  private readonly opened = new Map<ServiceFacts, Set<number>>();

  constructor(services: readonly ServiceFacts[]) {
    this.ids = new Set(services.map(({ service }) => service.id));
    for (const facts of services) {
      const { annotations, task } = facts.service.spec;
      for (const name of [annotations.name, ...task.networks.flatMap(({ aliases }) => aliases)])
        this.named.set(name.toLowerCase(), [...(this.named.get(name.toLowerCase()) ?? []), facts]);
    }
  }

  portsOf(facts: ServiceFacts): ReadonlySet<number> {
    return this.opened.get(facts) ?? new Set();
  }

  /** Opens the ports that a service's labels name for itself, and those that its settings and files name for others. */
  openAddressedPorts(facts: ServiceFacts): void {
    const container = containerOf(facts);
    for (const port of proxiedPorts(facts.service.spec.annotations.labels, container.env)) this.open(facts, port);
    const inFiles = facts.files().flatMap((text) => addressesInFile(text, container.env));
    for (const { host, port, scheme } of [...mentionsOf(container), ...inFiles]) {
      const number = port ?? usualPort(scheme);
      if (number !== undefined) for (const target of this.resolve(facts, host)) this.open(target, number);
    }
  }

  callsOf(facts: ServiceFacts, before: readonly WiredCall[]): WiredCall[] {
    const { spec, previousSpec } = facts.service;
    const container = containerOf(facts);
    const previous = previousSpec ? mentionsOf(previousSpec.task.container) : [];
    const dependencies = facts.dependsOn.map(
      (host): Mention => ({
        host,
        port: null,
        scheme: '',
        path: '/',
        source: { is: 'depends_on' },
        evidence: [],
        list: [],
      }),
    );
    const current = [...mentionsOf(container).toSorted((a, b) => Number(!a.port) - Number(!b.port)), ...dependencies];
    const local = facts.seen?.isStandIn && !facts.isEarlier ? this.localCallsOf(facts) : [];
    const isNamed = current.length + previous.length + local.length > 0;
    if (!isNamed && !(facts.seen?.isStandIn && definedBehaviour(facts).calls)) return [];
    const { isStandIn, behaviour } = this.serverOf(facts);
    if (!isStandIn || spec.mode.kind.endsWith('job')) return [];
    if (behaviour.calls)
      return behaviour.calls.map((call) => {
        const to = this.resolve(facts, call.host)[0]?.service.id ?? call.host;
        return { ...call, to, source: null, isOff: false, evidence: [], isPrevious: false };
      });
    const calls = [...local];
    for (const mention of [...current, ...previous]) {
      const isPrevious = !current.includes(mention);
      const call = this.callFor(facts, mention, before);
      const isRepeat = (other: WiredCall): boolean =>
        other.to === call?.to && (!isPrevious || other.evidence.every((text) => mention.evidence.includes(text)));
      // A dependency that the program looks for on localhost is never called.
      const isMissed =
        mention.source.is === 'depends_on' && local.some(({ port, isOff }) => port === call?.port && !isOff);
      if (call && !isMissed && !calls.some(isRepeat)) calls.push({ ...call, isPrevious });
    }
    return calls;
  }

  private localCallsOf(facts: ServiceFacts): WiredCall[] {
    const nearby = (): ServiceFacts[] =>
      [...facts.dependsOn, ...this.named.keys()].flatMap((name) => this.resolve(facts, name));
    return localCalls(facts, this.serverOf(facts), () => nearby().flatMap((other) => this.serverOf(other).ports));
  }

  private callFor(from: ServiceFacts, mention: Mention, before: readonly WiredCall[]): WiredCall | null {
    const { host, source, evidence, list } = mention;
    // A list with its own name holds the members of a cluster, which does not need all of them.
    if ([host, ...list].some((name) => this.resolve(from, name).includes(from))) return null;
    const [target] = this.resolve(from, host);
    if (!target) {
      // The program still dials the name of a service that has been removed.
      const last = before.find((call) => call.host === host && !this.ids.has(call.to));
      return last && source.is !== 'depends_on' ? { ...last, source, evidence } : null;
    }
    if (source.is === 'depends_on' && !isReachable(from, target, host)) return null;
    const port = this.portFor(target, mention);
    if (port === null) return null;
    this.open(target, port);
    const { name } = target.service.spec.annotations;
    const isOff = from.service.spec.annotations.labels[switchLabel(name)] === 'off';
    const path = this.pathFor(target, mention, port);
    const logsIn = !from.isEarlier && this.knowsAccounts(target, port);
    return {
      to: target.service.id,
      host,
      port,
      path,
      source,
      evidence,
      isOff,
      isPrevious: false,
      ...(logsIn && { logsIn }),
    };
  }

  /** An import may have made up a server's secrets and init files, and some of its variables. */
  private knowsAccounts(target: ServiceFacts, port: number): boolean {
    const { isStandIn, relays } = this.serverOf(target);
    const { env, mounts, configs } = containerOf(target);
    const hasFiles = configs.length > 0 || mounts.some((mount) => mount.target.includes('initdb'));
    const mayBeMadeUp = hasFiles || env.some((entry) => /_FILE=|placeholder/.test(entry));
    return SQL_PORTS.has(port) && !isStandIn && !relays && !mayBeMadeUp;
  }

  /** Returns null if the target is not one to wait for. */
  private portFor(target: ServiceFacts, { port, scheme, source }: Mention): number | null {
    const { isDeaf, seemsDeaf, isOpen, isStandIn, ports } = this.serverOf(target);
    if (isDeaf || /udp|statsd|syslog|gelf/.test(scheme)) return null;
    const named = port ?? usualPort(scheme);
    if (named !== undefined) {
      if (ports.includes(named)) return named;
      const published = target.service.spec.endpoint?.ports ?? [];
      if (UDP_PORTS.has(named) || published.some((one) => one.protocol === 'udp' && one.targetPort === named))
        return null;
      if (isOpen || (isStandIn && this.isConfiguredWith(target, named))) return named;
      // A wrong port is a fault, unless the server may have been given it in a way that is not simulated.
      const { configs, mounts } = containerOf(target);
      const hasFiles =
        configs.length > 0 || mounts.some(({ type, target }) => type === 'bind' && /etc|conf/.test(target));
      return hasFiles || this.isConfiguredWith(target, named) ? null : named;
    }
    const usual = source.is === 'depends_on' ? undefined : usualPort(source.name);
    if (usual !== undefined && ports.includes(usual)) return usual;
    const [first = usual] = [...ports, ...this.portsOf(target)];
    if (first !== undefined) return first;
    if (source.is === 'depends_on' && (seemsDeaf || !target.seen)) return null;
    return target.seen?.ports[0] ?? 80;
  }

  /** Only a server whose answer can tell of a failure behind it gets a request. The others get a connection. */
  private pathFor(target: ServiceFacts, { scheme, path }: Address, port: number): string | null {
    const { isStandIn, relays, behaviour } = this.serverOf(target);
    const mayCall = mentionsOf(containerOf(target)).length + target.dependsOn.length > 0 || behaviour.calls?.length;
    if (isStandIn) return mayCall || !NOT_HTTP.has(port) ? '/' : null;
    const isPlain = scheme === 'http' || (scheme === '' && !NOT_HTTP.has(port) && port % 1000 !== 443);
    return relays && isPlain ? path : null;
  }

  /** A server from the catalogue follows only its own settings, so a wrong port is refused as it really is. */
  private open(facts: ServiceFacts, port: number): void {
    const { isStandIn, isOpen, behaviour } = this.serverOf(facts);
    if (isOpen || (isStandIn && !behaviour.ports && this.isConfiguredWith(facts, port)))
      this.opened.set(facts, (this.opened.get(facts) ?? new Set<number>()).add(port));
  }

  private isConfiguredWith(facts: ServiceFacts, port: number): boolean {
    const { env, command, args } = containerOf(facts);
    const number = new RegExp(`(?<![\\w.])${port}(?![\\w.])`);
    const own = env.filter((entry) => proxiedPorts({}, [entry]).length === 0);
    return [...own, ...command, ...args, ...facts.files()].some((text) => number.test(text));
  }

  /** Returns the services that a name means: those that DNS would find, or else those that the author can only have meant. */
  private resolve(from: ServiceFacts, host: string): ServiceFacts[] {
    const name = host.toLowerCase().replace(/^tasks\./, '');
    const candidates = this.named.get(name) ?? [];
    if (candidates.length === 0 || containerOf(from).hosts.some((line) => line.split(/\s+/).includes(host))) return [];
    const reachable = candidates.filter((target) => isReachable(from, target, name));
    if (reachable.length > 0) return reachable;
    const stack = stackOf(from.service.spec);
    return candidates.filter(
      ({ service: { spec } }) =>
        stackOf(spec) === stack &&
        [name, `${stack}_${name}`.toLowerCase()].includes(spec.annotations.name.toLowerCase()),
    );
  }

  private serverOf(facts: ServiceFacts): Server {
    return cached(this.servers, facts, serverOf);
  }
}

/** Returns true if the target has this name on a network of the caller. */
function isReachable(from: ServiceFacts, { service: { spec } }: ServiceFacts, name: string): boolean {
  return spec.task.networks.some(
    ({ target, aliases }) =>
      from.service.spec.task.networks.some((own) => own.target === target) &&
      [spec.annotations.name, ...aliases].some((alias) => alias.toLowerCase() === name.toLowerCase()),
  );
}
