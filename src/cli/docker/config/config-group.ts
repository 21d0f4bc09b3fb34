/** `docker config`. Source: `cli: cli/command/config/cmd.go`. */

import type { CommandGroup } from '../command.ts';
import { completeConfigs } from '../completion.ts';
import { listCommandFor, removeCommandFor } from '../secret/list-and-remove.ts';
import { configCreate } from './create.ts';
import { configInspect } from './inspect.ts';

export const configGroup: CommandGroup = {
  kind: 'group',
  name: 'config',
  needsSwarm: 'manager',
  section: 'swarm',
  description: 'Configs of the swarm',
  commands: [configCreate, configInspect, listCommandFor('config'), removeCommandFor('config', completeConfigs)],
};
