/** `net.Server`. */

import type { ProbeSettings } from '../../../bridge.ts';
import { call } from '../../core/host.ts';
import { Handle, later, type Task } from '../../core/loop.ts';
import { gap } from '../../gaps.ts';
import { hangUpListeners, ListeningServer, type Request, receivers } from './listening-server.ts';
import { addressFacing } from './local-address.ts';
import Socket, { ATTACH, type Link, RECEIVE, RECEIVE_END, type SocketOptions } from './socket.ts';

type Listener = (socket: Socket) => void;

/** With this much unread, the client's bytes are not acknowledged, so that it has to wait. */
const RECEIVE_BUFFER = 2 ** 20;

const links = new Map<number, ServerLink>();

class ServerLink extends Handle implements Link {
  readonly #connection: number;
  /** Any other client leaves after its answer. */
  readonly #isHeld: boolean;
  readonly #socket: Socket;
  #hasClientEnded = false;
  #owesAcknowledgement = false;

  constructor({ connection, hold }: Request, socket: Socket) {
    super();
    this.#connection = connection;
    this.#isHeld = hold;
    this.#socket = socket;
    links.set(connection, this.setOpen(true));
    receivers.set(connection, (request) => this.receive(request));
  }

  receive({ message: { bytes = '' } }: Request): void {
    this.#owesAcknowledgement = true;
    if (this.#socket.readableLength < RECEIVE_BUFFER) this.read();
    if (bytes !== '') this.#socket[RECEIVE](bytes);
  }

  read(): void {
    if (this.#owesAcknowledgement && links.has(this.#connection)) this.write('');
  }

  /** Simplified: a client takes whatever its server sends. One without a stream gets only what is written at once. */
  whenDrained(callback: Task): void {
    if (this.#isHeld) setTimeout(callback, 1);
    else callback();
  }

  write(bytes: string): void {
    this.#owesAcknowledgement = false;
    if (bytes !== '' && !this.#isHeld) later(() => this.clientEnded());
    if (links.has(this.#connection)) call('writeBack', this.#connection, bytes);
    else if (this.#socket.allowHalfOpen) gap('writing to a half-open connection later');
  }

  /** Simplified: the client's FIN follows at once, so what it still sends is lost. */
  end(): void {
    this.close();
    later(() => this.clientEnded());
  }

  keepAlive(probes: ProbeSettings | null): void {
    call('keepAlive', this.#connection, 'server', probes);
  }

  close(): void {
    if (this.#forget()) call('hangUp', this.#connection);
  }

  clientEnded(): void {
    if (this.#hasClientEnded) return;
    this.#hasClientEnded = true;
    this.#socket[RECEIVE_END]();
    later(() => this.#forget());
  }

  #forget(): boolean {
    this.setOpen(false);
    receivers.delete(this.#connection);
    return links.delete(this.#connection);
  }
}

hangUpListeners.push((connection) => links.get(connection)?.clientEnded());

export default class Server extends ListeningServer<Socket> {
  declare maxConnections?: number;
  readonly #options: SocketOptions;

  constructor(options: SocketOptions | Listener = {}, listener?: Listener) {
    super();
    this.#options = typeof options === 'function' ? {} : options;
    const onConnection = typeof options === 'function' ? options : listener;
    if (onConnection) this.on('connection', onConnection);
  }

  protected override bound(port: number): void {
    call('readBytes', port);
  }

  protected override receive(request: Request): void {
    const { connection, port, peer } = request;
    if (this.sockets.size >= (this.maxConnections ?? Number.POSITIVE_INFINITY)) {
      call('writeBack', connection, '');
      return call('hangUp', connection);
    }
    const socket = new Socket(this.#options);
    const link = new ServerLink(request, socket);
    const address = this.peerAddress(peer);
    socket[ATTACH](link, { address, port: peer.port }, { address: addressFacing(address), port });
    this.sockets.add(socket);
    socket.once('close', () => {
      this.sockets.delete(socket);
      this.closeIfDone();
    });
    link.write('');
    this.emit('connection', socket);
    link.receive(request);
  }
}
