/** How stand-ins are wired to the other services. The engine hands over `ServiceFacts`, and `src/images` infers the `Wiring`. */

import type { InferredCall } from '../../protocol/inferred-call.ts';
import type { Service } from '../store/objects.ts';
import type { Container, Image } from './container.ts';
import type { ServiceCosts } from './cpu-cost.ts';

/** The server that a service's tasks have been seen to run. */
export interface SeenServer {
  readonly image: string;
  readonly isStandIn: boolean;
  readonly isOwnPage?: true;
  /** TCP ports, in the order in which they were opened. */
  readonly ports: readonly number[];
}

export interface ServiceFacts {
  readonly service: Service;
  /** The names in its `depends_on`. */
  readonly dependsOn: readonly string[];
  readonly seen: SeenServer | undefined;
  /** The earlier rule `standInCode` applies. */
  readonly isEarlier: boolean;
  /** Null if no registry and no host has it. */
  image(): Image | null;
  /** The texts of its configs, and of the files in its bind mounts. */
  files(): readonly string[];
}

export interface WiredCall extends Pick<InferredCall, 'to' | 'host' | 'port' | 'isOff'> {
  /** The path of the HTTP request. Null if only a connection is opened. */
  readonly path: string | null;
  /** Null if an `x-swarmscope` block lists the call. */
  readonly source: InferredCall['source'] | null;
  /** The variables and arguments that name it. A task whose own spec lacks one of them does not make the call. */
  readonly evidence: readonly string[];
  /** Only the previous spec names it, which some tasks may still run. */
  readonly isPrevious: boolean;
  /** It leads to a SQL server that can judge a login. */
  readonly logsIn?: true;
}

export interface ServiceWiring {
  /** The ports by which others address it. */
  readonly ports: readonly number[];
  readonly calls: readonly WiredCall[];
}

/** By service id. It is replaced, never edited. Services without ports and calls are left out. */
export type Wiring = Readonly<Record<string, ServiceWiring>>;

/** The inference, as a machine's processes use it. */
export interface WiringSource {
  readonly state: { readonly wiring: Wiring; readonly costs?: ServiceCosts };
  /** Notes that a container's main process has opened a TCP port, or with null, that a stand-in has started in it. */
  serves(container: Container, port: number | null): void;
  servesOwnPage(container: Container): void;
}
