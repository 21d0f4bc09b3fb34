/** Remembers where a built-in talk stands, so that its link continues there after the tab was closed. */
import { readSetting, writeSetting } from '../../state/settings.ts';

const SETTING = 'swarmscope.talk-place';
/** After this time it is another class, which begins at the start. */
const KEPT_MS = 3 * 60 * 60 * 1000;

export const rememberPlace = (talk: string, at: number): void =>
  void writeSetting(SETTING, `${talk} ${at} ${Date.now()}`);

export const forgetPlace = (): void => void writeSetting(SETTING, '');

/** Returns the index of the position at which this talk was left without End. */
export function placeIn(talk: string): number | undefined {
  const [id, at, savedAt] = readSetting(SETTING)?.split(' ') ?? [];
  return id === talk && Date.now() - Number(savedAt) < KEPT_MS ? Number(at) : undefined;
}
