/** A host's MTU is too small for full overlay packets. This rule reports that as a finding. */
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { OverlayView } from '../../../protocol/network-view.ts';
import { faultRule } from '../rule.ts';

const VXLAN_BYTES = 50;
const ENCRYPTED_VXLAN_BYTES = 76;

export const mtuMismatch = faultRule<'mtu-mismatch'>(({ mtu, name }, { snapshot: { nodes, network } }) => {
  if (mtu === undefined || nodes.length < 2) return [];
  const figures = network?.overlays
    .map((overlay) => overlay.machine === name && mismatchOf(overlay, mtu))
    .find(Boolean);
  return figures ? [{ fault: 'mtu', figures }] : [];
});

export function mismatchOf(overlay: OverlayView, mtu: number): FindingFigures['mtu-mismatch'] | null {
  const needed = overlay.mtu + (overlay.encrypted ? ENCRYPTED_VXLAN_BYTES : VXLAN_BYTES);
  return needed > mtu ? { mtu, network: overlay.name, needed } : null;
}
