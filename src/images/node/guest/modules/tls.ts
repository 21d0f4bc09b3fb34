/** `node:tls`, which the databases' clients import whether they need it or not. */

import { gap } from '../gaps.ts';

const lacking = (): never => gap('TLS on a socket');

export default { connect: lacking, createSecureContext: lacking, createServer: lacking };
