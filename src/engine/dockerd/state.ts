/**
 * The daemon's state, as plain data. Pending requests are data too (route, stage and partial results), so the
 * simulation can be cloned in the middle of one.
 */

import type { ApiRequest } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import { hexId } from '../kernel/ids.ts';
import type { Random } from '../kernel/random.ts';
import type { LocalNetworkInfo } from '../network/local-bridges.ts';
import type { ExecOptions } from '../runtime/runtime.ts';
import type { LoggedEvent } from './event-log.ts';

/** A request in progress. */
export interface Call {
  readonly id: number;
  /** `METHOD /pattern` of its row in the route table. */
  readonly route: string;
  readonly request: ApiRequest;
  readonly params: Readonly<Record<string, string>>;
  /** Results of earlier stages. */
  partial: unknown;
  /** The client has its response, and the work goes on without it. */
  isDetached?: true;
}

/** The call and stage that wait for a token's result. */
export interface Waiting {
  readonly call: number;
  readonly stage: string;
}

/** An open `GET /events`. */
export interface EventStream {
  readonly filters: Readonly<Record<string, readonly string[]>>;
}

/** An open log stream of one container. */
export interface LogStream {
  readonly container: string;
  readonly follow: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly timestamps: boolean;
  readonly details: boolean;
}

/** A client attached to a container. */
export interface Attachment {
  readonly container: string;
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
}

/** A local-scope network. */
export interface LocalNetwork extends LocalNetworkInfo {
  readonly createdAt: Micros;
  readonly attachable: boolean;
  readonly options: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  /** True for `bridge`, `host` and `none`. */
  readonly predefined: boolean;
  /** Set once the user has deleted the network's bridge device. The daemon recreates the device when it starts. */
  device?: 'deleted' | 'recreated';
}

/** An exec instance, from its creation until its container is removed. */
export interface Exec extends ExecOptions {
  readonly id: string;
  readonly container: string;
  readonly argv: readonly string[];
  exitCode: number | null;
}

/** A container that is being attached to its swarm networks before it starts. */
export interface PendingStart {
  readonly container: string;
  /** The networks still to attach, by their configured names. The first is in progress. */
  readonly left: readonly string[];
  /** The token under which the start's result is reported. No call may be waiting for it. */
  readonly token: string;
}

/** The state that survives a daemon restart. */
export interface DockerdDisk {
  readonly id: string;
  networks: LocalNetwork[];
  /** The build cache: IDs of the images that build steps have produced. */
  buildSteps?: string[];
}

export interface DockerdState {
  disk: DockerdDisk;
  calls: Map<number, Call>;
  waiting: Map<string, Waiting>;
  /** Keeps counting across restarts, because a response from another machine may arrive after one. */
  nextToken: number;
  /** The newest events, oldest first. */
  events: LoggedEvent[];
  eventStreams: Map<number, EventStream>;
  logStreams: Map<number, LogStream>;
  attachments: Map<number, Attachment>;
  /** Requests of `POST /containers/{id}/wait`: container and condition. */
  waits: Map<number, { readonly container: string; readonly condition: string; exitCode: number }>;
  execs: Map<string, Exec>;
  /** Containers that wait for a network attachment before they start, by token. */
  starts: Map<string, PendingStart>;
}

/** Returns the state of a daemon that has just started from `disk`. */
export function startedDockerd(disk: DockerdDisk, nextToken = 1): DockerdState {
  return {
    disk,
    calls: new Map(),
    waiting: new Map(),
    nextToken,
    events: [],
    eventStreams: new Map(),
    logStreams: new Map(),
    attachments: new Map(),
    waits: new Map(),
    execs: new Map(),
    starts: new Map(),
  };
}

/** The disk of a daemon that has just been installed: its id, and the three networks every host has. */
export function newDockerdDisk(rng: Random, now: Micros): DockerdDisk {
  const hex = hexId(rng, 32);
  const id = [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
  const predefined = { createdAt: now, internal: false, attachable: false, labels: {}, predefined: true };
  return {
    id,
    networks: [
      {
        ...predefined,
        id: hexId(rng),
        name: 'bridge',
        driver: 'bridge',
        subnet: '172.17.0.0/16',
        gateway: '172.17.0.1',
        options: BRIDGE_OPTIONS,
      },
      { ...predefined, id: hexId(rng), name: 'host', driver: 'host', subnet: '', gateway: '', options: {} },
      { ...predefined, id: hexId(rng), name: 'none', driver: 'null', subnet: '', gateway: '', options: {} },
    ],
  };
}

const BRIDGE_OPTIONS: Readonly<Record<string, string>> = {
  'com.docker.network.bridge.default_bridge': 'true',
  'com.docker.network.bridge.enable_icc': 'true',
  'com.docker.network.bridge.enable_ip_masquerade': 'true',
  'com.docker.network.bridge.host_binding_ipv4': '0.0.0.0',
  'com.docker.network.bridge.name': 'docker0',
  'com.docker.network.driver.mtu': '1500',
};

/** The bridge that connects containers on overlays to the outside; made when the host joins a swarm. */
export function gatewayBridge(rng: Random, now: Micros): LocalNetwork {
  return {
    id: hexId(rng),
    name: 'docker_gwbridge',
    driver: 'bridge',
    createdAt: now,
    subnet: '172.18.0.0/16',
    gateway: '172.18.0.1',
    internal: false,
    attachable: false,
    options: {
      'com.docker.network.bridge.enable_icc': 'false',
      'com.docker.network.bridge.enable_ip_masquerade': 'true',
      'com.docker.network.bridge.name': 'docker_gwbridge',
    },
    labels: {},
    predefined: false,
  };
}
