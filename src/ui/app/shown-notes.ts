/** Tells the worker which view and layers are shown, so that a kept lesson shows the same. */
import { SWITCHED_LAYERS } from '../../course/format/page-parts.ts';
import { hasCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useLayers } from '../state/layers.ts';
import { call } from '../state/worker-client.ts';

export function startShownNotes(): void {
  let lastSent = '';
  const send = (): void => {
    const { view, sessionNumber, isRecorded, snapshot } = useCluster.getState();
    if (!snapshot || isRecorded || !hasCapability('virtualTime')) return;
    const { choices, isProjected } = useLayers.getState();
    const modes = choices[isProjected ? 'projector' : 'page'];
    const [on, off] = ['on', 'off'].map((mode) => SWITCHED_LAYERS.filter((layer) => modes[layer] === mode));
    const note = { is: 'shown', view, on: on!, off: off! } as const;
    const text = JSON.stringify([sessionNumber, note]);
    if (text === lastSent) return;
    lastSent = text;
    // The call fails only if the simulation has crashed, which has its own dialog.
    call({ call: 'note', note }).catch((error) => console.debug('The view was not noted:', error));
  };
  useLayers.subscribe(send);
  useCluster.subscribe(({ view, sessionNumber }, before) => {
    if (view !== before.view || sessionNumber !== before.sessionNumber) send();
  });
  send();
}
