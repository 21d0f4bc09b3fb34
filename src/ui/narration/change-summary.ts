/** Says in a few words what an update has changed in a service's spec. */
import { t } from '@lingui/core/macro';
import type { EntryChanges, SettingChange, SettingName, SpecChanges } from '../../protocol/event-payloads.ts';
import { shortImageName } from './docker-terms.ts';
import { imageChange } from './image-change.ts';

/** Returns phrases such as `replicas 4 to 8` and `image v1 to v2`, most important first. */
export function changePhrases(changes: SpecChanges): string[] {
  const { replicas, forced, settings = [] } = changes;
  const image = imageChange(changes);
  const phrases: string[] = [];
  if (image) {
    const [from, to] = distinguish(shortImageName(image.from), shortImageName(image.to));
    phrases.push(from === to ? settingPhrase({ setting: 'image-digest' }) : t`image ${from} to ${to}`);
  }
  if (replicas) {
    const { from, to } = replicas;
    phrases.push(t`replicas ${from} to ${to}`);
  }
  phrases.push(...settings.map(settingPhrase));
  if (forced) phrases.push(t`forced update`);
  return phrases;
}

/** Two versions of one image are told apart by their tags. */
function distinguish(from: string, to: string): [string, string] {
  const [before, after] = [from, to].map((image) => /^(.*):([^:/]+)$/.exec(image));
  return before && after && before[1] === after[1] ? [before[2]!, after[2]!] : [from, to];
}

/** `environment (MODE added)`, or `command changed` for a setting without named entries. */
export function settingPhrase({ setting, ...entries }: SettingChange): string {
  const [name, details] = [settingName(setting), entryPhrase(entries)];
  return details ? `${name} (${details})` : t`${name} changed`;
}

function entryPhrase(entries: EntryChanges): string {
  const [added, changed, removed] = [namesOf(entries.added), namesOf(entries.changed), namesOf(entries.removed)];
  return [added && t`${added} added`, changed && t`${changed} changed`, removed && t`${removed} removed`]
    .filter(Boolean)
    .join('; ');
}

const MOST_NAMES = 3;

const namesOf = (names: readonly string[] = []): string =>
  [...names.slice(0, MOST_NAMES), ...(names.length > MOST_NAMES ? ['…'] : [])].join(', ');

function settingName(setting: SettingName): string {
  const names: Record<SettingName, string> = {
    'image-digest': t`image digest`,
    environment: t`environment`,
    command: t`command`,
    ports: t`published ports`,
    networks: t`networks`,
    mounts: t`mounts`,
    secrets: t`secrets`,
    configs: t`configs`,
    constraints: t`constraints`,
    resources: t`resources`,
    'health-check': t`health check`,
    'restart-policy': t`restart policy`,
    'update-policy': t`update policy`,
    labels: t`labels`,
    'container-labels': t`container labels`,
  };
  return names[setting];
}
