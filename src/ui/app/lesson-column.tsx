/** Exports the lesson panel, and opens the URLs that a lesson requests in the simulated Browser tab. */

import { useBrowser } from '../features/terminal/browser/browser-state.ts';
import { useLesson } from '../player/store/lesson-store.ts';

export { default } from './course/lesson-panel.tsx';

useLesson.subscribe(({ browserRequest }, before) => {
  if (browserRequest && browserRequest !== before.browserRequest) useBrowser.getState().go(browserRequest.url);
});
