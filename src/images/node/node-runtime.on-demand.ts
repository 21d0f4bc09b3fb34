import * as code from './runtime.ts';

export const nodeRuntime = (): typeof code => code;
