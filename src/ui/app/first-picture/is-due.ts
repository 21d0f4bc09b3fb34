/** Decides whether this visit begins with the default scenario's Overview. In doubt, no cluster is shown until the page's code runs. */
import { defaultScenario } from '../../../content/scenarios/scenarios.ts';
import { clustersToRestore } from '../../features/sharing/autosave/clusters-to-restore.ts';
import { isScormPackage } from '../../state/is-scorm-package.ts';
import { servedSession } from '../../state/server-connection.ts';
import { LANGUAGE_SETTING, readSetting, useSettings } from '../../state/settings.ts';

/** These parameters leave the picture as it is. Other sites add the last two kinds to links. */
const NEUTRAL = /^(?:paused|play|utm_\w+|\w+clid)$/;

const { lang } = document.documentElement;

export default location.hash === '' &&
  [...new URLSearchParams(location.search)].every(([name, value]) =>
    name === 'start' ? value === defaultScenario : NEUTRAL.test(name),
  ) &&
  !isScormPackage() &&
  servedSession() === null &&
  clustersToRestore().length === 0 &&
  !useSettings.getState().presentationMode &&
  (lang !== 'en' || (readSetting(LANGUAGE_SETTING) ?? lang) === lang);
