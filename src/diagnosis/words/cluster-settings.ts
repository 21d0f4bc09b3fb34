/** Formats the settings of `docker swarm update` for display, under the names that `docker info` uses. */
import { plural, t } from '@lingui/core/macro';
import type { SettingChanges, SwarmCredential } from '../../protocol/event-payloads.ts';
import type { ClusterSettings } from '../../protocol/snapshot.ts';
import { spanText } from './span-text.ts';

type Key = keyof ClusterSettings;

/** A tick is one second. */
const ticks = (count: number): string => `${count} s`;

const settings: { [One in Key]: { name: string; text(value: ClusterSettings[One]): string } } = {
  autoLock: { name: t`Autolock managers`, text: (on) => (on ? t`On` : t`Off`) },
  certExpiry: { name: t`Certificate expiry`, text: spanText },
  dispatcherHeartbeat: { name: t`Heartbeat period`, text: spanText },
  taskHistoryLimit: { name: t`Task history limit`, text: (limit) => (limit < 0 ? t`Unlimited` : String(limit)) },
  snapshotInterval: {
    name: t`Snapshot interval`,
    text: (count) => plural(count, { one: '# entry', other: '# entries' }),
  },
  keepOldSnapshots: { name: t`Old snapshots to retain`, text: String },
  heartbeatTick: { name: t`Raft heartbeat tick`, text: ticks },
  electionTick: { name: t`Raft election tick`, text: ticks },
};

const keys = Object.keys(settings) as Key[];
const valueText = <One extends Key>(key: One, value: ClusterSettings[One]): string => settings[key].text(value);

export function settingRows(values: ClusterSettings): { name: string; value: string }[] {
  return keys.map((key) => ({ name: settings[key].name, value: valueText(key, values[key]) }));
}

/** Returns `Heartbeat period: 5.0 s → 10 s.` for each changed setting. */
export function settingChanges(changes: SettingChanges): string[] {
  return keys.flatMap((key) => {
    const change = changes[key];
    return change ? [`${settings[key].name}: ${valueText(key, change.from)} → ${valueText(key, change.to)}.`] : [];
  });
}

export const rotationText = (credential: SwarmCredential): string =>
  ({
    'worker token': t`The worker join token was rotated.`,
    'manager token': t`The manager join token was rotated.`,
    'unlock key': t`The unlock key was rotated.`,
  })[credential];
