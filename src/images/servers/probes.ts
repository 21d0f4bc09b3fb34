import { seconds } from '../../engine/kernel/time.ts';
import type { Probes } from '../../engine/runtime/sockets.ts';

/** Reads a program's settings for TCP's keep-alive, whose times are in seconds. Any below 1 is left to the system. */
export function probesOf(settings: Partial<Record<keyof Probes, number | string>>): Probes {
  const given = (name: keyof Probes): number => Math.floor(Number(settings[name]));
  return {
    ...(given('idle') >= 1 && { idle: seconds(given('idle')) }),
    ...(given('interval') >= 1 && { interval: seconds(given('interval')) }),
    ...(given('count') >= 1 && { count: given('count') }),
  };
}
