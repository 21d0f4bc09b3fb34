/** Builds the Why tab's questions about the hosts' network: several addresses, a small MTU, overlapping subnets. */
import { t } from '@lingui/core/macro';
import { lanOf, subnetsOverlap, withoutPrefix } from '../../../lib/subnets.ts';
import { isKind } from '../../../protocol/events.ts';
import type { MachineView, SwarmNetworkView } from '../../../protocol/snapshot.ts';
import { mismatchOf } from '../../findings/mtu-mismatch/rule.ts';
import { overlapRemedy } from '../../words/network-remedies.ts';
import { listOf } from '../../words/wording.ts';
import { adviceOf, eventOf } from './findings.ts';
import { fixable, type Known, type Question } from './question.ts';

/** Lists the addresses of a host, the extra ones with their prefix length. */
const addressesOf = ({ address, extraAddresses = [] }: MachineView): string[] => [
  address,
  ...extraAddresses.map((one) => one.address),
];

const subnetsOf = ({ address, extraAddresses = [] }: MachineView): string[] => [
  lanOf(address),
  ...extraAddresses.filter(({ device }) => device !== 'lo').map((one) => one.address),
];

export function addressQuestions(machine: MachineView, known: Known): Question[] {
  return machine.swarm === 'active' ? [] : [...refusedInit(machine, known), ...failedJoin(machine, known)];
}

function refusedInit(machine: MachineView, known: Known): Question[] {
  const refusal = known.own.findLast(isKind('request.refused'));
  if (!machine.extraAddresses || !refusal?.data.path.endsWith('/swarm/init')) return [];
  if (!/multiple addresses|more than one IPv4/.test(refusal.data.message)) return [];
  const { name: node, address } = machine;
  const addresses = listOf(addressesOf(machine).map(withoutPrefix));
  return fixable(
    known,
    t`Why could ${node} not create a swarm?`,
    refusal,
    t`${node} has the addresses ${addresses}, and Docker does not guess which one the other nodes can reach.`,
    t`Name it with \`docker swarm init --advertise-addr ${address}\`.`,
  );
}

/** Explains a join through an address that a manager advertises, but that does not lead there from this host. */
function failedJoin(machine: MachineView, known: Known): Question[] {
  const join = known.own.findLast(isKind('swarm.join'));
  const dialled = join?.data.remotes[0]?.split(':')[0] ?? '';
  const has = (host: MachineView): boolean => addressesOf(host).map(withoutPrefix).includes(dialled);
  const owner = known.snapshot.machines.find(
    (host) => host.role === 'manager' && host.address !== dialled && has(host),
  );
  if (!owner || (!has(machine) && subnetsOf(machine).some((subnet) => subnetsOverlap(subnet, dialled)))) return [];
  const node = machine.name;
  const { name: manager, address } = owner;
  return fixable(
    known,
    t`Why can ${node} not join?`,
    join,
    has(machine)
      ? t`${node} has the address ${dialled} too, so it called itself instead of ${manager}.`
      : t`${dialled} is an address of ${manager} on a network that ${node} is not connected to.`,
    t`Create the swarm again with \`--advertise-addr ${address}\`, which all nodes can reach.`,
  );
}

export function underlayQuestions(network: SwarmNetworkView, known: Known): Question[] {
  return [...smallMtu(network, known), ...overlap(network, known)];
}

/** Explains large packets lost on this network. A host's `mtu-mismatch` finding names only one of its networks. */
function smallMtu({ id, name: network }: SwarmNetworkView, known: Known): Question[] {
  const overlays = known.snapshot.network?.overlays.filter((one) => one.network === id) ?? [];
  const mismatches = (known.snapshot.findings ?? []).filter((one) => one.code === 'mtu-mismatch');
  for (const finding of mismatches.sort((a, b) => a.figures.mtu - b.figures.mtu)) {
    const overlay = overlays.length > 1 && overlays.find(({ machine }) => machine === finding.subject.name);
    const figures = overlay && mismatchOf(overlay, finding.figures.mtu);
    if (!figures) continue;
    const advice = adviceOf({ ...finding, figures }, known);
    const event = eventOf(known, finding.event) ?? known.own.at(-1);
    return fixable(known, t`Why do large packets get lost on ${network}?`, event, ...advice);
  }
  return [];
}

function overlap({ name: network, subnet, ingress }: SwarmNetworkView, known: Known): Question[] {
  const isShadowed = (host: MachineView): boolean => subnetsOf(host).some((one) => subnetsOverlap(one, subnet ?? ''));
  const node = known.snapshot.machines.find(isShadowed)?.name;
  if (!node) return [];
  return fixable(
    known,
    ingress
      ? t`Why do published ports not answer some clients?`
      : t`Why can containers on ${network} not reach some hosts?`,
    known.own.findLast(isKind('network.allocated')) ?? known.own.at(-1),
    t`The subnet of ${network}, ${subnet}, overlaps a network that ${node} is connected to.`,
    ...overlapRemedy(network, ingress),
  );
}
