/** Talks to a watcher with the messages that a page sends, without a browser. */
import { EventEmitter, on } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import type { WatchedSwarm } from '../../../node/watch/watch-swarm.ts';
import type { ApiResponse } from '../../../protocol/api.ts';
import type { PageMessage, WorkerMessage } from '../../../protocol/worker-messages.ts';
import type { PageConnection } from '../../../worker/session/session.ts';

const TIMEOUT_MS = 60_000;

export class ScriptedPage {
  readonly #inbox = new EventEmitter();
  readonly #link: PageConnection;
  #nextId = 1;
  #screen = '';

  constructor({ session }: WatchedSwarm) {
    this.#link = session.attach((message) => {
      if (message.type === 'terminal-output') this.#screen += message.data;
      this.#inbox.emit('message', message);
    });
    this.#link.receive({ type: 'terminal-open', host: '', columns: 500, rows: 50 });
  }

  /** The host in the terminal's latest prompt. */
  get promptHost(): string | undefined {
    return [...this.#screen.matchAll(/docker@(\w+)/g)].at(-1)?.[1];
  }

  /** Reads from the Engine API as the inspector does. */
  async get(path: string): Promise<ApiResponse> {
    const id = this.#nextId++;
    const call = { call: 'request', host: '', request: { method: 'GET', path } } as const;
    for await (const [message] of this.#send({ type: 'call', id, call })) {
      if (message.type === 'failed' && message.id === id) throw new Error(message.message);
      if (message.type === 'result' && message.id === id && message.result.call === 'request')
        return message.result.response;
    }
    throw new Error(`no answer to ${path}`);
  }

  /** Types a command into the terminal and returns what it prints. */
  async run(command: string): Promise<string> {
    let screen = '';
    const line = `echo BEGIN; ${command}; echo END`;
    for await (const [message] of this.#send({ type: 'terminal-type', host: '', command: line })) {
      if (message.type === 'terminal-output') screen += message.data;
      const output = /^BEGIN\n(.*)^END$/ms.exec(stripVTControlCharacters(screen).replaceAll('\r', ''))?.[1];
      if (output !== undefined) return output;
    }
    throw new Error(`${command} did not end`);
  }

  close(): void {
    this.#link.close();
  }

  /** Returns the messages that arrive from now on. */
  #send(message: PageMessage): AsyncIterable<[WorkerMessage]> {
    const answers = on(this.#inbox, 'message', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    this.#link.receive(message);
    return answers as AsyncIterable<[WorkerMessage]>;
  }
}
