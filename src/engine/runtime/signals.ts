/** Docker accepts signals by name, with or without `SIG`, or by number. `moby/sys: signal/signal.go ParseSignal` */

const NAMES = new Set(
  'ABRT ALRM BUS CHLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS TERM TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ'.split(
    ' ',
  ),
);

/** `SIGTERM` and `term` are `TERM`. */
export const signalName = (text: string): string => text.toUpperCase().replace(/^SIG/, '');

const REAL_TIME = /^(RTMIN(\+([1-9]|1[0-5]))?|RTMAX(-([1-9]|1[0-4]))?)$/;

/** Returns true if Linux has this signal. */
export function isSignal(text: string): boolean {
  const name = signalName(text);
  return NAMES.has(name) || REAL_TIME.test(name) || /^([1-9]|[1-5]\d|6[0-4])$/.test(text);
}

/** Returns an error for an invalid stop signal, or null. Empty means the default. Any number except 0 is accepted. */
export function validateStopSignal(text: string): string | null {
  return text === '' || isSignal(text) || /^[1-9]\d*$/.test(text) ? null : `invalid signal: ${text}`;
}
