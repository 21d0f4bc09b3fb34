/** The command of every Roll back button. It has its own file, because the first screen does not load `actions.ts`. */
import type { ServiceView } from '../../protocol/snapshot.ts';
import type { Effect } from './effects.ts';

export const rollbackEffects = ({ name }: ServiceView): Effect[] => [
  { type: 'command', host: null, command: `docker service rollback -d ${name}` },
];
