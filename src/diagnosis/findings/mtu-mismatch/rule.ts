/** A host's MTU is too small for the full packets of an overlay network on it. */
import { machineSubject, type Rule } from '../rule.ts';

const VXLAN_BYTES = 50;
const ENCRYPTED_VXLAN_BYTES = 76;

export const mtuMismatch: Rule<'mtu-mismatch'> = {
  needs: 'simulator',
  find: ({ snapshot: { nodes, network }, faultyMachines, history }) =>
    faultyMachines.flatMap((machine) => {
      const { mtu, name } = machine;
      if (mtu === undefined || nodes.length < 2) return [];
      const tooLarge = (network?.overlays ?? [])
        .filter((overlay) => overlay.machine === name)
        .map((overlay) => ({
          network: overlay.name,
          needed: overlay.mtu + (overlay.encrypted ? ENCRYPTED_VXLAN_BYTES : VXLAN_BYTES),
        }))
        .find(({ needed }) => needed > mtu);
      if (!tooLarge) return [];
      const since = history.nodes.machines.get(name)?.faults.get('mtu');
      return {
        severity: 'problem',
        subject: machineSubject(machine),
        since,
        causes: [since],
        figures: { mtu, ...tooLarge },
      };
    }),
};
