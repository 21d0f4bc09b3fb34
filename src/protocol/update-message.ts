/** Reads Docker's `UpdateStatus.Message`, the only place where the Engine API names the task that stopped an update. */

/** Returns the id of the task that paused or rolled back an update, if the message names one. */
export const failedTaskOf = (message: string): string | undefined =>
  /failure or early termination of task ([0-9a-z]+)$/.exec(message)?.[1];
