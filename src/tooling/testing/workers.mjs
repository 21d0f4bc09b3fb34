// How many test processes this machine can run at once.
import { availableParallelism, totalmem } from 'node:os';

const GIB = 2 ** 30;
/** For a process of unit tests, or a browser with its driver. */
const PER_WORKER = 1.5 * GIB;
/** For the system, the user's other programs and the runner itself. */
const RESERVED = 2 * GIB;

/** @type {(cores: number, bytes: number) => number} */
export const workersFor = (cores, bytes) => Math.max(1, Math.min(cores, Math.floor((bytes - RESERVED) / PER_WORKER)));

/** A container can have less memory than its host. */
const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);

export const workers = workersFor(availableParallelism(), memory);
