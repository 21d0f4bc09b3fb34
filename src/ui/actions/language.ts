/**
 * Chooses the page's language. Each language is a build in its own folder, with English at the root. The English URL
 * names no language, so it redirects to the user's choice; a translation's URL always opens that translation.
 */

import { i18n } from '#i18n';
import { reportMissingPart } from '../components/lazy.tsx';
import { recordOf, useActivity } from '../state/activity/activity.ts';
import { handOver } from '../state/activity/first-record.ts';
import { isScormPackage } from '../state/is-scorm-package.ts';
import { servedSession } from '../state/server-connection.ts';
import { readSetting, writeSetting } from '../state/settings.ts';
import { embeddedPartsIn } from './requested-view.ts';

const LANGUAGE_SETTING = 'swarmscope.language';

/** The page shows no cluster while it checks the chosen language, so it starts in English after this long. */
const REDIRECT_TIMEOUT_MS = 4000;

/** The codes of the translated languages. Only the catalogues' file names are bundled. */
const translations = Object.keys(import.meta.glob('../../content/locales/*.po')).map((path) =>
  path.slice(path.lastIndexOf('/') + 1, -'.po'.length),
);

/** The `lang` attribute would not do, because the browser's translator changes it. */
const pageLanguage = (): string => i18n.locale;

export const languageName = (language: string): string =>
  new Intl.DisplayNames(language, { type: 'language' }).of(language) ?? language;

/** Returns the languages to switch to. The dev server, a served cluster, the single file and SCORM have none. */
export function otherLanguages(): string[] {
  if (!import.meta.env.PROD || servedSession() !== null || !location.protocol.startsWith('http')) return [];
  return isScormPackage() ? [] : ['en', ...translations].filter((language) => language !== pageLanguage());
}

/** Returns true if this page may redirect to the language. An embedded page keeps the one that its author chose. */
function canRedirectTo(language: string): boolean {
  const isEmbedded = window.parent !== window || embeddedPartsIn(location.search) !== null;
  return pageLanguage() === 'en' && !isEmbedded && otherLanguages().includes(language);
}

/** Returns the translation that the browser prefers to English, until the user has chosen a language. */
export function languageToOffer(): string | null {
  const preferred = navigator.languages
    .map((tag) => tag.split('-')[0]!)
    .find((language) => language === 'en' || translations.includes(language));
  return preferred && readSetting(LANGUAGE_SETTING) === null && canRedirectTo(preferred) ? preferred : null;
}

export async function chooseLanguage(language: string): Promise<void> {
  const isOther = language !== pageLanguage();
  if (isOther && !(await canLoad(language))) return reportMissingPart();
  writeSetting(LANGUAGE_SETTING, language);
  if (!isOther) return;
  handOver(recordOf(useActivity.getState()));
  location.assign(addressIn(language));
}

/** Redirects to the chosen language, or else calls `stay`. Reload and Back stay, as they restore the tab's work. */
export async function followChosenLanguage(stay: () => void): Promise<void> {
  const chosen = readSetting(LANGUAGE_SETTING);
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const shouldRedirect = chosen !== null && navigation?.type === 'navigate' && canRedirectTo(chosen);
  if (shouldRedirect && (await canLoad(chosen, AbortSignal.timeout(REDIRECT_TIMEOUT_MS))))
    location.replace(addressIn(chosen));
  else stay();
}

function folderOf(language: string): string {
  const site = new URL(pageLanguage() === 'en' ? './' : '../', location.href).href;
  return language === 'en' ? site : `${site}${language}/`;
}

const addressIn = (language: string): string => `${folderOf(language)}${location.search}${location.hash}`;

/** Returns true if the language's page is cached or reachable. Otherwise the browser would show its error page. */
async function canLoad(language: string, signal: AbortSignal | null = null): Promise<boolean> {
  const folder = folderOf(language);
  // A browser may lack service workers, or forbid them.
  const registration = await navigator.serviceWorker?.getRegistration(folder).catch(() => undefined);
  // A request from this page would not pass through the service worker of the other language.
  if (registration?.scope === folder && registration.active !== null) return true;
  return fetch(folder, { signal }).then(
    ({ ok }) => ok,
    () => false,
  );
}
