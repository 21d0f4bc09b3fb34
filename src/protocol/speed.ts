/** The range of the playback speed, in virtual seconds per wall second. */
export const MIN_SPEED = 0.001;
export const MAX_SPEED = 1000;

export const isValidSpeed = (speed: unknown): boolean =>
  typeof speed === 'number' && speed >= MIN_SPEED && speed <= MAX_SPEED;
