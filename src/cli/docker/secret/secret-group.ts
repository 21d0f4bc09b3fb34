/** `docker secret`. Source: `cli: cli/command/secret/cmd.go`. */

import type { CommandGroup } from '../command.ts';
import { completeSecrets } from '../completion.ts';
import { secretCreate } from './create.ts';
import { secretInspect } from './inspect.ts';
import { listCommandFor, removeCommandFor } from './list-and-remove.ts';

export const secretGroup: CommandGroup = {
  kind: 'group',
  name: 'secret',
  needsSwarm: 'manager',
  section: 'swarm',
  description: 'Secrets of the swarm',
  commands: [secretCreate, secretInspect, listCommandFor('secret'), removeCommandFor('secret', completeSecrets)],
};
