/** `docker service rm`. Source: `cli: cli/command/service/remove.go`. */

import { checkName } from '../client.ts';
import { type Command, requiresMinArgs } from '../command.ts';
import { completeServices } from '../completion.ts';
import { forEachReference } from '../for-each.ts';

export const removeCommand: Command = {
  kind: 'command',
  name: 'rm',
  aliases: ['remove'],
  usage: 'SERVICE [SERVICE...]',
  description: 'Remove one or more services',
  args: requiresMinArgs(1),
  flags: [],
  run: (context) =>
    forEachReference(context, context.args, async (name) => {
      checkName('service', name);
      await context.api.delete(`/services/${name}`);
      context.out(`${name}\n`);
    }),
  complete: completeServices,
};
