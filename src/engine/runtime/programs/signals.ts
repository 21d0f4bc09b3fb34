/** Signals by name and number. Source: Linux `signal(7)`. */

const NUMBERS: Readonly<Record<string, number>> = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  ABRT: 6,
  KILL: 9,
  USR1: 10,
  USR2: 12,
  PIPE: 13,
  ALRM: 14,
  TERM: 15,
};

/** Converts a signal name or number to its name without `SIG`. */
export function signalName(given: string): string {
  const name = given.toUpperCase().replace(/^SIG/, '');
  return Object.keys(NUMBERS).find((one) => String(NUMBERS[one]) === name) ?? name;
}

/** Returns the signal's number if its default action terminates the process. */
export function fatalSignalNumber(name: string): number | undefined {
  return NUMBERS[name];
}
