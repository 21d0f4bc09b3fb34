import { constants } from './fs/operations.ts';
import { SIGNALS } from './signals.ts';

export default { ...constants, ...SIGNALS };
