/**
 * Runs a network client (`src/lib/clients`) as a shell program. It connects through the host's network, sleeps in
 * virtual time and ends on Ctrl-C.
 */

import type { Client, ClientIo } from '../../lib/clients/client.ts';
import type { ClientConnection } from '../../protocol/network-call.ts';
import { addressInHostsFile } from '../../shell/os/hosts-file.ts';
import { readAll } from '../../shell/os/line-reader.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import type { Process, Program } from '../../shell/process.ts';

/** Exit status after Ctrl-C. */
const INTERRUPTED = 130;

export function clientAsProgram(client: Client): Program {
  return async (process) => new ClientRun(client, process, await readStdinFor(client, process)).ended;
}

/** Reads stdin only if the client uses it, so that `curl` in a `while read` loop does not consume the lines. */
async function readStdinFor({ name }: Client, { args, stdin }: Process): Promise<string> {
  const reads = name === 'curl' ? args.some((word) => word.endsWith('@-')) : ['nc', 'psql', 'redis-cli'].includes(name);
  return reads && !stdin.isTerminal ? await readAll(stdin) : '';
}

/** One run of a client. A client is a state machine, so this calls its handlers as results and timers arrive. */
class ClientRun {
  readonly ended: Promise<number>;
  readonly #client: Client;
  readonly #process: Process;
  readonly #input: string;
  readonly #connections = new Map<string, ClientConnection>();
  #state: unknown = null;
  #over = false;
  #finish: (code: number) => void = () => {};
  #fail: (error: unknown) => void = () => {};

  constructor(client: Client, process: Process, input: string) {
    this.#client = client;
    this.#process = process;
    this.#input = input;
    this.ended = new Promise((resolve, reject) => {
      this.#finish = resolve;
      this.#fail = reject;
    });
    process.signal.addEventListener('abort', this.#interrupt);
    this.#act((io) => {
      this.#state = client.start(io, process.args);
    });
    if (process.signal.aborted) this.#interrupt();
  }

  readonly #interrupt = (): void => {
    this.#act((io) => {
      if (this.#client.interrupted) this.#client.interrupted(io, this.#state);
      if (!this.#over) this.#end(INTERRUPTED);
    });
  };

  /** Calls the client unless it has finished. An exception is a bug of ours and is rethrown from the program. */
  #act(act: (io: ClientIo) => void): void {
    if (this.#over) return;
    try {
      act(this.#io());
    } catch (error) {
      this.#over = true;
      this.#fail(error);
    }
  }

  #end(code: number): void {
    if (this.#over) return;
    this.#over = true;
    this.#process.signal.removeEventListener('abort', this.#interrupt);
    for (const connection of this.#connections.values()) connection.close();
    this.#finish(code);
  }

  /** Passes a connection's result to the client, which knows it by `token`. A held one stays open after its answer. */
  #listen(token: string, connection: ClientConnection, isHeld: boolean): void {
    this.#connections.set(token, connection);
    void connection.result.then((result) => {
      if (!isHeld || !result.ok) this.#connections.delete(token);
      this.#act((io) => this.#client.answered?.(io, this.#state, token, result));
    });
    if (isHeld)
      void connection.closed.then(() => {
        this.#connections.delete(token);
        this.#act((io) => this.#client.closed?.(io, this.#state, token));
      });
  }

  #io(): ClientIo {
    const { host, stdout, stderr, env, cwd } = this.#process;
    return {
      flavour: 'debian',
      nowMs: host.clock.now(),
      facts: host.network.facts(),
      stdin: this.#input,
      isTerminal: stdout.terminal !== null,
      env: Object.fromEntries(env),
      write: (stream, text) => (stream === 'stdout' ? stdout : stderr).write(text),
      report: (fact) => host.report?.(fact),
      readFile: (path) => host.files.read(resolvePath(cwd, path)),
      writeFile: (path, text) => host.files.write(resolvePath(cwd, path), text),
      connect: (token, call) => {
        const target = { ...call.target, host: addressInHostsFile(host, call.target.host) ?? call.target.host };
        this.#listen(token, host.network.connect({ ...call, target }), call.hold ?? false);
      },
      send: (token, request) => {
        const connection = this.#connections.get(token)?.send?.(request);
        if (connection) this.#listen(token, connection, true);
      },
      close: (token) => {
        this.#connections.get(token)?.close();
        this.#connections.delete(token);
      },
      lookUp: (token, name, dnsOnly) => {
        void host.network.lookUp((!dnsOnly && addressInHostsFile(host, name)) || name).then((result) => {
          this.#act((io) => this.#client.resolved?.(io, this.#state, token, result));
        });
      },
      wait: (ms, token) => {
        void host.clock.sleep(ms, this.#process.signal).then(() => {
          this.#act((io) => this.#client.woke?.(io, this.#state, token));
        });
      },
      exit: (code) => this.#end(code),
    };
  }
}
