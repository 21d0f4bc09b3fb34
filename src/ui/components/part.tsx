/**
 * Parts of the page that are fetched when they are needed. A network that is gone for a moment delays one; where it stays away the part says so,
 * and the rest of the page goes on.
 */
import { t } from '@lingui/core/macro';
import { lazy } from 'react';
import { retrying } from '../../worker/retrying.ts';

/** As React's `lazy`. */
export const part: typeof lazy = (load) => lazy(() => retrying(load).catch(() => ({ default: Missing as never })));

/** In place of a part that did not come. Browsers may remember that it failed until the page is loaded again. */
function Missing() {
  return (
    <div role="alert" className="flex flex-wrap items-center gap-3 border border-line2 bg-chrome p-3 text-small">
      {t`This part of the page could not be fetched.`}
      <ReloadButton />
    </div>
  );
}

/** The world is kept, and goes on in the page that comes. */
export function ReloadButton() {
  return (
    <button
      type="button"
      onClick={() => location.reload()}
      className="h-8 rounded-control border border-line2 px-3 hover:bg-raise max-[720px]:h-11"
    >
      {t`Load the page again`}
    </button>
  );
}
