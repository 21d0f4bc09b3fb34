/** Buffers text that is typed while a cluster, a lesson's setup or a dialog is loading. `typing.ts` delivers it. */

import { useActivity } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';
import { isHeldForSetup } from '../state/setup-hold.ts';
import { isLoadingCluster, isReplacingCluster } from '../state/worker-client.ts';
import { isDialogOpen, isLoadingDialog } from './dialog-typing.ts';

/** `failed`: the awaited cluster did not load. `replayed`: saved work was replacing the cluster meanwhile. */
export type HoldOutcome = 'ready' | 'failed' | 'replayed';

let held = '';
let wasReplacing = false;
let frame = 0;

const isLoading = (): boolean => isLoadingCluster() || isLoadingDialog() || useActivity.getState().hidesCluster;

/** Text also waits for a lesson's setup, or a file that it writes would stay behind or count as the lesson's. */
const isWaiting = (): boolean => isLoading() || (isHeldForSetup() && !isDialogOpen());

export const isHoldingText = (): boolean => held !== '';

/** Later keys wait behind the held ones, to keep their order. */
export const mustHoldText = (): boolean => isHoldingText() || isWaiting();

/** Forgets the text of a dialog that was cancelled. Text that still waits for a cluster stays. */
export function dropHeldText(): void {
  if (isLoading()) return;
  held = '';
  cancelAnimationFrame(frame);
}

/** Adds text to the buffer. `deliver` gets the whole buffer once, when loading has ended. */
export function holdText(text: string, deliver: (text: string, outcome: HoldOutcome) => void): void {
  const isFirst = !isHoldingText();
  wasReplacing = isReplacingCluster() || (wasReplacing && !isFirst);
  held += text;
  if (!isFirst) return;
  // The session number changes when a cluster has loaded, so an unchanged one means that loading failed.
  const sessionBeforeLoading = isLoadingCluster() ? useCluster.getState().sessionNumber : null;
  let wasLoading = true;
  // Poll each frame, and deliver one frame after loading ends, so the page can close the dialog and show the terminal.
  frame = requestAnimationFrame(function check() {
    const isReady = !wasLoading && !isWaiting();
    wasLoading = isWaiting();
    if (!isReady) {
      frame = requestAnimationFrame(check);
      return;
    }
    const whole = held;
    held = '';
    const hasFailed = useCluster.getState().sessionNumber === sessionBeforeLoading;
    if (wasReplacing) deliver(whole, 'replayed');
    else deliver(whole, hasFailed ? 'failed' : 'ready');
  });
}
