/** A real and a simulated swarm behind the same few words, so that one script can be played on both. */
import { Cluster } from '../../../engine/cluster.ts';
import { connectDaemon, type DaemonClient, DaemonError } from '../../../node/watch/daemon-client.ts';
import { jsonLines } from '../../../node/watch/stream-chunks.ts';
import type { ApiRequest, ApiResponse } from '../../../protocol/api.ts';
import { powerOff, powerOn, raiseSwarm, socketOf } from './real-hosts.ts';

/** Hosts are numbered from 1; the first three are managers. */
export const HOSTS = 5;
export const MANAGERS = 3;

/** A swarm of five hosts. */
export interface Ground {
  /** Seconds on its clock. */
  now(): number;
  pass(seconds: number): Promise<void>;
  /** Looks at something; null: no answer within a second. */
  look(host: number, path: string): Promise<unknown>;
  /** Changes something, however long it takes. */
  send(host: number, request: ApiRequest): Promise<ApiResponse>;
  power(host: number, isOn: boolean): void;
}

const PATIENCE_SECONDS = 1;

/** Raises a real swarm; `endSwarm` ends it. */
export function realGround(): Ground {
  raiseSwarm({ hosts: HOSTS, managers: MANAGERS });
  const daemons = new Map<number, DaemonClient>();
  const daemonOf = (host: number): DaemonClient => {
    const daemon = daemons.get(host) ?? connectDaemon({ kind: 'unix', path: socketOf(host) });
    daemons.set(host, daemon);
    return daemon;
  };
  const pass = (seconds: number) => new Promise<void>((resolve) => setTimeout(resolve, seconds * 1000));
  return {
    now: () => performance.now() / 1000,
    pass,
    async look(host, path) {
      let value: unknown = null;
      const read = jsonLines((line) => {
        value = line;
      });
      const { response, done, close } = daemonOf(host).stream({ method: 'GET', path }, read);
      const timer = setTimeout(close, PATIENCE_SECONDS * 1000);
      try {
        const { status } = await response;
        await done;
        return status === 200 ? value : null;
      } catch (error) {
        if (error instanceof DaemonError || (error as { code?: string }).code === 'ECONNRESET') return null;
        throw error;
      } finally {
        clearTimeout(timer);
      }
    },
    send: (host, request) => daemonOf(host).request(request),
    power: (host, isOn) => (isOn ? powerOn(host) : powerOff(host)),
  };
}

/** The same swarm in the engine. */
export function simulatedGround(seed: number): Ground {
  const hosts = Array.from({ length: HOSTS }, (_, i) => ({ name: `node${i + 1}`, address: `192.168.99.${101 + i}` }));
  const cluster = Cluster.create({
    name: 'five',
    title: 'five',
    seed,
    profile: 'docker',
    hosts,
    managers: MANAGERS,
    workers: HOSTS - MANAGERS,
    services: [],
  });
  const answer = (host: number, request: ApiRequest, seconds: number): ApiResponse | null => {
    const id = cluster.request(`node${host}`, request);
    const end = cluster.now + seconds * 1e6;
    for (;;) {
      const reply = cluster.takeReplies().find((one) => one.id === id);
      if (reply?.type === 'response') return reply.response;
      if (reply !== undefined || cluster.now >= end) break;
      cluster.advance(end, { stopOnReply: true });
    }
    cluster.cancelRequest(id);
    return null;
  };
  return {
    now: () => cluster.now / 1e6,
    pass: async (seconds) => void cluster.advance(cluster.now + Math.round(seconds * 1e6)),
    async look(host, path) {
      const response = answer(host, { method: 'GET', path }, PATIENCE_SECONDS);
      return response?.status === 200 ? response.body : null;
    },
    async send(host, request) {
      const response = answer(host, request, 60);
      if (response === null) throw new Error(`node${host} does not answer ${request.method} ${request.path}`);
      return response;
    },
    power(host, isOn) {
      const result = cluster.fault({ kind: isOn ? 'power-on' : 'power-off', machine: `node${host}` });
      if (!result.ok) throw new Error(result.error.message);
    },
  };
}
