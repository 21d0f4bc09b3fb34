/** Sets the browser tab's title to the cluster's problem, if any, followed by the activity's title. */
import { useActivity } from './activity.ts';

const APP_NAME = 'Swarmscope';

let plainTitle: string | undefined;
let status = '';

function updateTitle(): void {
  plainTitle ??= document.title;
  const parts = [status, useActivity.getState().title].filter(Boolean);
  document.title = parts.length > 0 ? [...parts, APP_NAME].join(' · ') : plainTitle;
}

/** The status comes first in the title, because a narrow tab shows only its beginning. */
export function setTabStatus(text: string): void {
  status = text;
  updateTitle();
}

export function startTabTitle(): void {
  useActivity.subscribe(({ title }, before) => title !== before.title && updateTitle());
}
