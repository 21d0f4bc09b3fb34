/** Few clusters have a real password hash, so the page loads its libraries at the first login against one. */
import * as code from './real-hashes.ts';

export const realHashes = (): typeof code => code;
