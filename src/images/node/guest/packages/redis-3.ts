import { gap } from '../gaps.ts';

export default { createClient: (): never => gap('the callbacks of the package redis before its version 4') };
