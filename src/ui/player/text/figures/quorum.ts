/** The arithmetic of the quorum table. */

export const MANAGER_COUNTS = [1, 2, 3, 4, 5, 6, 7] as const;

export const quorumOf = (managers: number): number => Math.floor(managers / 2) + 1;

export const toleratedFailures = (managers: number): number => managers - quorumOf(managers);
