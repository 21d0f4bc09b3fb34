/** Options that only Docker 29 has. Docker 28's own error would make them look misspelt. */

const NOTE = 'swarmscope: ';

export const newerOptionNote = (option: string, advice = 'Leave it out here.'): string =>
  `${NOTE}${option} needs Docker 29, and the simulator follows Docker 28. ${advice}`;

/** Returns true for the simulator's own message, which is printed without Docker's usage text. */
export const isNote = (message: string): boolean => message.startsWith(NOTE);
