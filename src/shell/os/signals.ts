/** Signals by name and number, as Linux has them. Source: signal(7). */

const names =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'.split(
    ' ',
  );

/** Numbers by name, without `SIG`. */
export const signalNumbers: Readonly<Record<string, number>> = Object.fromEntries(
  names.map((name, index) => [name, index + 1]),
);

/** Name of a number. */
export function signalName(number: number): string | undefined {
  return names[number - 1];
}

/** Number of a signal by name or number; null if there is none. */
export function signalNumber(text: string): number | null {
  if (/^\d+$/.test(text)) return Number(text) <= names.length ? Number(text) : null;
  const name = text.toUpperCase().replace(/^SIG/, '');
  return Object.hasOwn(signalNumbers, name) ? signalNumbers[name]! : null;
}

/** `kill -l` */
export const signalList: string = names
  .map(
    (name, index) =>
      `${String(index + 1).padStart(2)}) SIG${name}${(index + 1) % 5 === 0 || index === names.length - 1 ? '\n' : '\t'}`,
  )
  .join('');

const descriptions: Readonly<Record<string, string>> = {
  HUP: 'Hangup',
  INT: 'Interrupt',
  QUIT: 'Quit',
  KILL: 'Killed',
  TERM: 'Terminated',
  USR1: 'User defined signal 1',
  USR2: 'User defined signal 2',
  ABRT: 'Aborted',
  ALRM: 'Alarm clock',
  PIPE: 'Broken pipe',
  SEGV: 'Segmentation fault',
};

/** Returns the status that `jobs` shows for a job killed by this signal. */
export function signalDescription(number: number): string {
  return descriptions[signalName(number) ?? ''] ?? `Signal ${number}`;
}
