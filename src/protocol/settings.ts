/**
 * The settings behind the engine's waits (`wait.ts`) and decisions (`decision.ts`), and the commands that change them.
 * A setting is named after its option, and its value is written as it is typed.
 */
import type { Micros } from './events.ts';

interface SettingKind {
  /** The command that has the option. Null if it cannot be changed once the service exists. */
  of: keyof typeof COMMANDS | null;
  /** Values worth trying. The first that differs from the current one is suggested. Without any, it is removed. */
  tries: readonly string[];
  /** It holds several values, which are changed with `-add` and `-rm`. */
  isList?: true;
}

const COMMANDS = {
  service: 'docker service update',
  node: 'docker node update',
  swarm: 'docker swarm update',
  stop: 'docker stop',
} as const;

const ofService = (...tries: string[]): SettingKind => ({ of: 'service', tries });

export const SETTINGS = {
  'restart-condition': ofService('any', 'none'),
  'restart-delay': ofService('5s', '1s'),
  'restart-max-attempts': ofService('0', '1'),
  'restart-window': ofService('0s', '1m'),
  'update-parallelism': ofService('2', '1'),
  'update-delay': ofService('0s', '10s'),
  'update-monitor': ofService('5s', '30s'),
  'update-failure-action': ofService('rollback', 'pause'),
  'update-max-failure-ratio': ofService('0', '0.5'),
  'update-order': ofService('start-first', 'stop-first'),
  'rollback-parallelism': ofService('2', '1'),
  'rollback-delay': ofService('0s', '10s'),
  'rollback-monitor': ofService('5s', '30s'),
  'rollback-failure-action': ofService('pause', 'continue'),
  'rollback-max-failure-ratio': ofService('0', '0.5'),
  'rollback-order': ofService('start-first', 'stop-first'),
  'health-interval': ofService('5s', '30s'),
  'health-start-interval': ofService('5s', '1s'),
  'health-start-period': ofService('10s', '1m'),
  'health-timeout': ofService('5s', '30s'),
  'health-retries': ofService('3', '10'),
  'stop-grace-period': ofService('1s', '10s'),
  'replicas-max-per-node': ofService('0'),
  // `docker service update` accepts it, and ignores it.
  'max-concurrent': { of: null, tries: [] },
  'reserve-memory': ofService('0'),
  'reserve-cpu': ofService('0'),
  'limit-memory': ofService('0'),
  /** It has no value. */
  force: ofService(),
  constraint: { of: 'service', tries: [], isList: true },
  'placement-pref': { of: 'service', tries: [], isList: true },
  availability: { of: 'node', tries: ['active', 'drain'] },
  'dispatcher-heartbeat': { of: 'swarm', tries: ['5s', '1s'] },
  'task-history-limit': { of: 'swarm', tries: ['5', '10'] },
  /** `docker stop -t`, in seconds. */
  t: { of: 'stop', tries: ['1', '10'] },
} as const satisfies Record<string, SettingKind>;

export type SettingKey = keyof typeof SETTINGS;

export interface Setting {
  name: SettingKey;
  /** The name of the service, node or container that has it. Empty for the swarm. */
  object: string;
  /** Empty if it is not set. Of a list, this is the one entry that mattered. */
  value: string;
  /** A value that leads to another result. Empty: the entry of a list is removed, or `--force` is given. */
  instead: string;
  /** The command that sets `instead`. Empty if there is none. */
  command: string;
}

export function settingOf(name: SettingKey, object: string, current: string | number, suggested?: string): Setting {
  const value = String(current);
  const { tries }: SettingKind = SETTINGS[name];
  const instead = suggested ?? tries.find((one) => one !== value) ?? '';
  return { name, object, value, instead, command: commandToSet({ name, object, value }, instead) };
}

/** Returns the command that gives a setting another value. */
export function commandToSet({ name, object, value }: Pick<Setting, 'name' | 'object' | 'value'>, to: string): string {
  const { of, isList }: SettingKind = SETTINGS[name];
  if (of === null) return '';
  const options = isList
    ? [value && optionText(`${name}-rm`, value), to && optionText(`${name}-add`, to)]
    : [optionText(name, to)];
  return [COMMANDS[of], ...options, object].filter(Boolean).join(' ');
}

/** Writes an option as it is typed: `--restart-delay 5s`. */
export function optionText(name: string, value: string): string {
  const word = /^[\w.,:=/@+-]*$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`;
  return `${name.length === 1 ? '-' : '--'}${name} ${word}`.trim();
}

/** Writes a duration as it is typed: `15m`, `1m30s` or `0.5s`. */
export function durationValue(span: Micros): string {
  const parts = { h: Math.floor(span / 3600e6), m: Math.floor(span / 60e6) % 60, s: (span % 60e6) / 1e6 };
  return Object.entries(parts).reduce((text, [unit, size]) => (size > 0 ? text + size + unit : text), '') || '0s';
}

/** Writes an amount of memory as it is typed: `2G`, `512M`, or else in bytes. */
export function memoryValue(bytes: number): string {
  if (bytes % 2 ** 30 === 0) return `${bytes / 2 ** 30}G`;
  return bytes % 2 ** 20 === 0 ? `${bytes / 2 ** 20}M` : String(bytes);
}
