/** `docker stack config`. The stack file loader loads on first use, because most sessions never need it. */
import { awaitImport } from '../../../shell/os/lazy-import.ts';
import { type Command, noArgs } from '../command.ts';
import { composeFiles, skipInterpolation } from './deploy-flags.ts';

export const stackConfig: Command = {
  kind: 'command',
  name: 'config',
  usage: '[OPTIONS]',
  description: 'Print what stack files come to, merged and filled in',
  args: noArgs,
  flags: [composeFiles, skipInterpolation],
  run: async (context) =>
    (await awaitImport(context.process.host, import('./stack-files.ts'))).printStackFiles(context),
};
