/** Says in a few words what an update has changed in a service's spec. */
import { t } from '@lingui/core/macro';
import type { EntryChanges, SettingChange, SettingName, SpecChanges } from '../../protocol/event-payloads.ts';
import { mainChanges } from './main-changes.ts';

/** Returns a phrase for each change, most important first. */
export function changePhrases(changes: SpecChanges): string[] {
  const { forced, rollback, settings = [] } = changes;
  return [...mainChanges(changes), ...settings.map(settingPhrase), ...(forced && !rollback ? [t`forced update`] : [])];
}

/** Returns the first two phrases, and an ellipsis if there are more. The event log has them all. */
export function firstPhrases(changes: SpecChanges): string[] {
  const phrases = changePhrases(changes);
  return phrases.length > 2 ? [...phrases.slice(0, 2), '…'] : phrases;
}

/** Returns an empty string if there are no phrases. */
export function changesText(phrases: readonly string[]): string {
  const summary = phrases.join(', ');
  return summary && t`Changes: ${summary}.`;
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

const MAX_NAMES = 3;

const namesOf = (names: readonly string[] = []): string =>
  [...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? ['…'] : [])].join(', ');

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
    placement: t`placement`,
    'endpoint-mode': t`endpoint mode`,
    'container-options': t`container options`,
    resources: t`resources`,
    'health-check': t`health check`,
    'restart-policy': t`restart policy`,
    'update-policy': t`update policy`,
    labels: t`labels`,
    'container-labels': t`container labels`,
  };
  return names[setting];
}
