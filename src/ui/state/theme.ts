/** Dark or light: the system's choice until the user makes one, which is then remembered. */

import type { Theme } from '../look/palette.ts';
import { useCluster } from './cluster-store.ts';
import { endCssTransitions } from './css-transitions.ts';
import { readSetting, useSettings, writeSetting } from './settings.ts';

const STORAGE_KEY = 'swarmscope.theme';

/** Adopts the theme that the script in `index.html` has set, and follows the system until the user chooses one. */
export function startTheme(): void {
  const apply = (theme: Theme) => {
    document.documentElement.dataset.theme = theme;
    if (useCluster.getState().theme !== theme) useCluster.getState().setTheme(theme);
  };
  const system = matchMedia('(prefers-color-scheme: light)');
  const preferredTheme = (): Theme => {
    // Ignores the saved theme in forced-colours mode, because the hues must suit the system's background.
    const saved = matchMedia('(forced-colors: active)').matches ? null : readSetting(STORAGE_KEY);
    if (saved === 'light' || saved === 'dark') return saved;
    return system.matches ? 'light' : 'dark';
  };
  apply(preferredTheme());
  system.addEventListener('change', () => apply(preferredTheme()));
  useCluster.subscribe((state, before) => {
    if (state.theme === before.theme) return;
    document.documentElement.dataset.theme = state.theme;
    // Buttons would fade from their old colours on the new background.
    endCssTransitions();
  });
}

/** Applies presentation mode before the first paint, and whenever it changes. */
export function startPresentationMode(): void {
  const apply = (isOn: boolean) => document.documentElement.toggleAttribute('data-projector', isOn);
  apply(useSettings.getState().presentationMode);
  useSettings.subscribe(({ presentationMode }) => apply(presentationMode));
}

export function chooseTheme(theme: Theme): void {
  writeSetting(STORAGE_KEY, theme);
  useCluster.getState().setTheme(theme);
}
