/** The flags of a service that only Docker 29 has. */
import { type Flag, unparsable, valueFlag } from '../../flags/flag.ts';
import { newerOptionNote } from '../../opts/newer-options.ts';

export const newerServiceFlags: readonly Flag<unknown>[] = ['memory-swap', 'memory-swappiness'].map((name) =>
  valueFlag({
    name,
    valueWord: '',
    description: '',
    default: null,
    hidden: true,
    parse: () => unparsable(newerOptionNote(`--${name} for a service`)),
  }),
);
