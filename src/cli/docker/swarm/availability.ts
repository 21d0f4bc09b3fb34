/** `--availability` of `swarm init` and `swarm join`: three words, checked by the client. */

import type { NodeAvailability } from '../../../docker/engine-api.ts';
import { quote } from '../../../lib/go-template/go-strconv.ts';
import type { ParsedFlags } from '../../flags/flag-set.ts';
import { stringFlag } from '../../flags/flag-types.ts';
import { CommandFailure } from '../client.ts';

const availabilities: readonly string[] = ['active', 'pause', 'drain'];

export const availabilityFlag = stringFlag({
  name: 'availability',
  default: 'active',
  description: 'What the node may be given to do ("active", "pause", "drain")',
  values: availabilities,
});

/** Returns the value to send, which is empty if the flag is absent. */
export function chosenAvailability(flags: ParsedFlags): NodeAvailability | '' {
  if (!flags.changed(availabilityFlag)) return '';
  const written = flags.get(availabilityFlag);
  const word = written.toLowerCase();
  if (availabilities.includes(word)) return word as NodeAvailability;
  throw new CommandFailure(`invalid availability ${quote(written)}, only active, pause and drain are supported`);
}
