/** The lesson player, with the Browser for its addresses. */
import { useLesson } from '../features/lessons/lesson-store.ts';
import { useBrowser } from '../features/terminal/browser/browser-state.ts';

export { default } from '../features/lessons/lesson-panel.tsx';

useLesson.subscribe(({ browserRequest }, before) => {
  if (!browserRequest || browserRequest === before.browserRequest) return;
  useBrowser.getState().setAddress(browserRequest.url);
  useBrowser.getState().go();
});
