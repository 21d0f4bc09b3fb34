/** The settings of a swarm (`docker swarm update`), each with its name as `docker info` has it, and its value in words. */
import { t } from '@lingui/core/macro';
import type { ClusterSettings } from '../../protocol/snapshot.ts';
import { spanText } from './time-text.ts';

interface Setting<Value> {
  name: string;
  words(value: Value): string;
}

const entries = (count: number) => t`${count} entries`;
const yesNo = (on: boolean) => (on ? t`yes` : t`no`);
/** A tick is a second. */
const ticks = (count: number) => `${count} s`;

const settings: { [Key in keyof ClusterSettings]: Setting<ClusterSettings[Key]> } = {
  autoLock: { name: 'Autolock managers', words: yesNo },
  certExpiry: { name: 'Certificate expiry', words: spanText },
  dispatcherHeartbeat: { name: 'Heartbeat period', words: spanText },
  taskHistoryLimit: { name: 'Task history limit', words: (limit) => (limit < 0 ? t`none` : String(limit)) },
  snapshotInterval: { name: 'Snapshot interval', words: entries },
  keepOldSnapshots: { name: 'Old snapshots kept', words: String },
  heartbeatTick: { name: 'Raft heartbeat', words: ticks },
  electionTick: { name: 'Raft election', words: ticks },
};

/** Name and value of each, in the order in which people ask for them. */
export function settingWords(values: ClusterSettings): { name: string; value: string }[] {
  return keys.map((key) => ({ name: settings[key].name, value: wordsOf(key, values[key]) }));
}

/** `heartbeat period 5.0 s → 10 s`, for each setting that an update has changed: `{from, to}` by the setting's key. */
export function settingChanges(facts: Readonly<Record<string, unknown>>): string[] {
  return keys.flatMap((key) => {
    const change = facts[key] as { from: unknown; to: unknown } | undefined;
    if (!change) return [];
    return [`${settings[key].name.toLowerCase()} ${wordsOf(key, change.from)} → ${wordsOf(key, change.to)}`];
  });
}

const keys = Object.keys(settings) as (keyof ClusterSettings)[];
const wordsOf = (key: keyof ClusterSettings, value: unknown): string =>
  (settings[key] as Setting<unknown>).words(value);
