/** The exit statuses that bash itself assigns. */
export const INTERRUPTED = 130;
export const BROKEN_PIPE = 141;
export const STOPPED = 148;
export const NOT_FOUND = 127;
export const NOT_EXECUTABLE = 126;
export const NO_FORK = 254;
