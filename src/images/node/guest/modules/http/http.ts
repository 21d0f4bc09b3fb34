import { ClientRequest, clientOf } from './client.ts';
import { IncomingMessage } from './incoming-message.ts';
import { OutgoingMessage, validateHeaderName, validateHeaderValue } from './outgoing-message.ts';
import { Server } from './server.ts';
import { ServerResponse } from './server-response.ts';
import { METHODS, STATUS_CODES } from './status-codes.ts';

export default {
  ...clientOf('http:'),
  createServer: (...args: ConstructorParameters<typeof Server>): Server => new Server(...args),
  Server,
  ServerResponse,
  IncomingMessage,
  OutgoingMessage,
  ClientRequest,
  validateHeaderName,
  validateHeaderValue,
  METHODS,
  STATUS_CODES,
};
