/**
 * Loads components on demand, with retries. A "part" is such a component. If its download keeps failing, a notice says
 * so and the rest of the page keeps working.
 */
import { t } from '@lingui/core/macro';
import { type ComponentType, lazy, useEffect, useRef, useState } from 'react';
import { create } from 'zustand';
import { retrying } from '../../lib/retry.ts';
import { choice } from './control-classes.ts';
import { dangerNote } from './surfaces.ts';

/**
 * Counts the parts that have arrived, so that the page renders each at once. React's own retry has the lowest priority,
 * and on a slow machine the snapshots of a running cluster interrupt it for ever.
 */
export const useArrivedParts = create<number>()(() => 0);

/** Counts a part as arrived. The timeout lets React see the part's promise settle first. */
const noteArrival = (): void => void setTimeout(() => useArrivedParts.setState((count) => count + 1));

/** A failure is kept for this long, so that the render that waited for the part shows it. */
const FAILURE_KEPT_MS = 1000;

/** Works like React's `lazy`, with retries. A part that has failed is requested again when it is next mounted. */
export function lazyWithRetry<Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  onFailure?: () => void,
): ComponentType<Props> {
  function Failure() {
    useEffect(() => onFailure?.(), []);
    return <LoadFailure />;
  }
  const fail = (): { default: ComponentType<Props> } => {
    setTimeout(() => {
      latest = attempt();
    }, FAILURE_KEPT_MS);
    return { default: Failure };
  };
  const attempt = (): ComponentType<Props> => lazy(() => retrying(load).catch(fail).finally(noteArrival));
  let latest = attempt();
  return function LazyPart(props) {
    const [Part] = useState(() => latest);
    return <Part {...props} />;
  };
}

/**
 * A part that downloads once it has been rendered and `isDue` has resolved, and shows nothing until then. It
 * does not suspend, so its arrival renders nothing else again.
 */
export function lazyAfter<Props extends object>(
  isDue: Promise<void>,
  load: () => Promise<{ default: ComponentType<Props> }>,
): ComponentType<Props> {
  const useLoaded = create<{ default: ComponentType<Props> | null }>()(() => ({ default: null }));
  let isRequested = false;
  return function LatePart(props) {
    if (!isRequested) {
      isRequested = true;
      void isDue
        .then(() => retrying(load).catch(() => ({ default: LoadFailure })))
        .then((part) => useLoaded.setState({ default: part.default }));
    }
    const Part = useLoaded().default;
    return Part && <Part {...props} />;
  };
}

/** True if a part has failed to load since the notice was last dismissed. */
export const useHasMissingPart = create<boolean>()(() => false);

export const reportMissingPart = (): void => useHasMissingPart.setState(true);
export const dismissMissingPart = (): void => useHasMissingPart.setState(false);

/**
 * Replaces a part that could not be loaded. An unreachable host fails many at once, so they share the page's notice. A
 * dialog covers that notice, and shows the failure itself. Browsers may cache a failure until the page is reloaded.
 */
function LoadFailure() {
  const element = useRef<HTMLDivElement>(null);
  const [isInDialog, setIsInDialog] = useState(false);
  useEffect(() => {
    if (element.current?.closest('dialog, [role="dialog"]')) setIsInDialog(true);
    else reportMissingPart();
  }, []);
  return (
    <div ref={element} data-load-failure hidden={!isInDialog}>
      {isInDialog && (
        <div role="alert" className={`${dangerNote} flex flex-wrap items-center gap-3 text-small`}>
          {t`A part of the page could not be loaded.`}
          <ReloadButton />
        </div>
      )}
    </div>
  );
}

/** Reloads the page, which restores the autosave. It cannot use `Button`, which imports this file. */
export function ReloadButton() {
  return (
    <button type="button" onClick={() => location.reload()} className={`${choice} h-8 w-auto! px-3 font-medium`}>
      {t`Reload the page`}
    </button>
  );
}
