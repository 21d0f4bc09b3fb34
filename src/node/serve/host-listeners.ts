/**
 * Keeps an Engine API port open for each simulated host whose daemon is running, so that a powered-off host refuses
 * connections as a real one does. It attaches to the session as a page would, and follows the hosts in its snapshots.
 * When another cluster is loaded, all ports are closed and assigned anew.
 */
import type { Server } from 'node:http';
import type { ApiClient } from '../../protocol/api.ts';
import type { MachineView } from '../../protocol/snapshot.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { Session } from '../../worker/session/session.ts';
import type { AccessControl } from './access-control.ts';
import { createEngineServer } from './engine-server.ts';

const MAX_PORT = 65_535;

export interface HostListenersOptions {
  session: Session;
  access: AccessControl;
  address: string;
  basePort: number;
  /** Called if the port of a host that runs from the start cannot be opened. */
  onFailure(error: Error): void;
}

export class HostListeners {
  readonly #options: HostListenersOptions;
  #hosts: readonly string[] = [];
  readonly #open = new Map<string, Server>();
  readonly #closePage: () => void;
  #isStarting = true;

  constructor(options: HostListenersOptions) {
    this.#options = options;
    const page = options.session.attach((message) => {
      this.#receive(message);
      // Acknowledges each delta, because the session sends the next one only then.
      if (message.type === 'delta') page.receive({ type: 'drawn', sequence: message.sequence });
    });
    this.#closePage = page.close;
    this.#isStarting = false;
  }

  close(): void {
    this.#closePage();
    for (const host of [...this.#open.keys()]) this.#shut(host);
  }

  #receive(message: WorkerMessage): void {
    if (message.type === 'world') {
      for (const host of [...this.#open.keys()]) this.#shut(host);
      this.#hosts = message.start.hosts.map(({ name }) => name);
      this.#follow(message.snapshot.machines);
    } else if (message.type === 'delta') this.#follow(message.delta.machines ?? []);
    else if (message.type === 'crashed') {
      console.error(`The simulation has stopped; the page offers its session for a report.\n${message.message}`);
      for (const host of [...this.#open.keys()]) this.#shut(host);
    }
  }

  #follow(machines: readonly MachineView[]): void {
    for (const { name, daemon } of machines) {
      // A host that is created later gets the next port.
      if (!this.#hosts.includes(name)) this.#hosts = [...this.#hosts, name];
      const isOpen = this.#open.has(name);
      if (daemon === 'running' && !isOpen) this.#listen(name);
      else if (daemon !== 'running' && isOpen) this.#shut(name);
    }
  }

  #listen(host: string): void {
    const { session, access, address, basePort, onFailure } = this.#options;
    const client: Pick<ApiClient, 'stream'> = {
      stream: (request, onChunk) => session.openStream(host, request, onChunk),
    };
    const server = createEngineServer({ client, access });
    this.#open.set(host, server);
    // After the start a failure is only logged, because a page's request to start a host must not end the server.
    const fail = this.#isStarting
      ? onFailure
      : (error: Error): void => console.error(`serve: ${host} has no Engine API: ${error.message}`);
    server.on('error', (error) => {
      if (this.#open.get(host) === server) fail(error);
    });
    const port = basePort + 1 + this.#hosts.indexOf(host);
    if (port > MAX_PORT) fail(new RangeError(`there is no port ${port}`));
    else server.listen(port, address);
  }

  #shut(host: string): void {
    const server = this.#open.get(host);
    this.#open.delete(host);
    server?.close();
    server?.closeAllConnections();
  }
}
