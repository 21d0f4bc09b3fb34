import { started } from '../core/host.ts';

export default { isatty: (fd: number): boolean => started.isTty && fd <= 2 };
