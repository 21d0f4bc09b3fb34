/**
 * The latest values that the simulated `openssl rand` has printed. They follow from a host's name and the virtual time,
 * so they are no secret, and masking leaves them. One from before a reload is forgotten, and gets a placeholder.
 */
const MAX_VALUES = 100;
/** A shorter value could equal a user's own by chance. */
const LENGTH = { least: 16, most: 1000 } as const;

const values: string[] = [];

export function noteDrawn(value: string): void {
  if (value.length < LENGTH.least || value.length > LENGTH.most) return;
  if (values.push(value) > MAX_VALUES) values.shift();
}

export const drawnValues = (): readonly string[] => values;
