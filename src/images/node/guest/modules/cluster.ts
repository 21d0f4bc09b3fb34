/** `node:cluster`, which packages ask whether they run in the first process. */

import { EventEmitter } from 'node:events';

export default Object.assign(new EventEmitter(), { isPrimary: true, isMaster: true, isWorker: false, workers: {} });
