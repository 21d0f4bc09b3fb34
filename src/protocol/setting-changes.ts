/** Compares the settings of two versions of a service, in a simulated and in a watched swarm. */
import { entryChanges } from './entry-changes.ts';
import type { SettingChange, SettingName } from './event-payloads.ts';

/** Each setting is one text to compare, or one for each of its named entries. */
export type Settings = Readonly<Partial<Record<SettingName, Readonly<Record<string, string>> | string>>>;

/** `docker stack deploy` repeats the image in this label. */
export const STACK_IMAGE = 'com.docker.stack.image';

export const portName = (published: number, target: number, protocol: string): string =>
  `${published > 0 ? `${published}:` : ''}${target}/${protocol}`;

export function settingChanges(old: Settings, next: Settings): SettingChange[] {
  return (Object.keys(next) as SettingName[]).flatMap((setting) => {
    const [before = '', after = ''] = [old[setting], next[setting]];
    if (typeof before === 'string' || typeof after === 'string') return before === after ? [] : { setting };
    const entries = entryChanges(before, after);
    return entries ? { setting, ...entries } : [];
  });
}
