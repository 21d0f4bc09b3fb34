/** Builds the Why tab's questions about the hosts' network: several addresses, a small MTU, overlapping subnets. */
import { t } from '@lingui/core/macro';
import { lanOf, subnetsOverlap, withoutPrefix } from '../../../lib/subnets.ts';
import { isKind } from '../../../protocol/events.ts';
import type { MachineView, SwarmNetworkView } from '../../../protocol/snapshot.ts';
import { mismatchOf } from '../../findings/mtu-mismatch/rule.ts';
import { overlapRemedy } from '../../words/network-remedies.ts';
import { shortList } from '../../words/wording.ts';
import { adviceOf, eventOf } from './findings.ts';
import { askWithFix, type Question, type QuestionContext } from './question.ts';

/** Lists the addresses of a host, the extra ones with their prefix length. */
const addressesOf = ({ address, extraAddresses = [] }: MachineView): string[] => [
  address,
  ...extraAddresses.map((one) => one.address),
];

const subnetsOf = ({ address, extraAddresses = [] }: MachineView): string[] => [
  lanOf(address),
  ...extraAddresses.filter(({ device }) => device !== 'lo').map((one) => one.address),
];

export function addressQuestions(machine: MachineView, context: QuestionContext): Question[] {
  return machine.swarm === 'active' ? [] : [...refusedInit(machine, context), ...failedJoin(machine, context)];
}

function refusedInit(machine: MachineView, context: QuestionContext): Question[] {
  const refusal = context.own.findLast(isKind('request.refused'));
  if (!machine.extraAddresses || !refusal?.data.path.endsWith('/swarm/init')) return [];
  if (!/multiple addresses|more than one IPv4/.test(refusal.data.message)) return [];
  const { name: node, address } = machine;
  const addresses = shortList(addressesOf(machine).map(withoutPrefix));
  return askWithFix(
    context,
    t`Why could ${node} not create a swarm?`,
    refusal,
    t`${node} has the addresses ${addresses}, and Docker does not guess which one the other nodes can reach.`,
    t`Name it with \`docker swarm init --advertise-addr ${address}\`.`,
  );
}

/** Explains a join through an address that a manager advertises, but that does not lead there from this host. */
function failedJoin(machine: MachineView, context: QuestionContext): Question[] {
  const join = context.own.findLast(isKind('swarm.join'));
  const dialled = join?.data.remotes[0]?.split(':')[0] ?? '';
  const hasDialledAddress = (host: MachineView): boolean => addressesOf(host).map(withoutPrefix).includes(dialled);
  const owner = context.snapshot.machines.find(
    (host) => host.role === 'manager' && host.address !== dialled && hasDialledAddress(host),
  );
  // The address works if it is on one of this host's networks, and this host does not have it too.
  if (!owner || (!hasDialledAddress(machine) && subnetsOf(machine).some((subnet) => subnetsOverlap(subnet, dialled))))
    return [];
  const node = machine.name;
  const { name: manager, address } = owner;
  return askWithFix(
    context,
    t`Why can ${node} not join?`,
    join,
    hasDialledAddress(machine)
      ? t`${node} has the address ${dialled} too, so it called itself instead of ${manager}.`
      : t`${dialled} is an address of ${manager} on a network that ${node} is not connected to.`,
    t`Create the swarm again with \`--advertise-addr ${address}\`, which all nodes can reach.`,
  );
}

export function underlayQuestions(network: SwarmNetworkView, context: QuestionContext): Question[] {
  return [...mtuQuestions(network, context), ...overlapQuestions(network, context)];
}

/** Explains large packets lost on this network. A host's `mtu-mismatch` finding names only one of its networks. */
function mtuQuestions({ id, name: network }: SwarmNetworkView, context: QuestionContext): Question[] {
  const overlays = context.snapshot.network?.overlays.filter((one) => one.network === id) ?? [];
  const mismatches = (context.snapshot.findings ?? []).filter((one) => one.code === 'mtu-mismatch');
  for (const finding of mismatches.sort((a, b) => a.figures.mtu - b.figures.mtu)) {
    const overlay = overlays.length > 1 && overlays.find(({ machine }) => machine === finding.subject.name);
    const figures = overlay && mismatchOf(overlay, finding.figures.mtu);
    if (!figures) continue;
    const advice = adviceOf({ ...finding, figures }, context);
    const event = eventOf(context, finding.event) ?? context.own.at(-1);
    return askWithFix(context, t`Why do large packets get lost on ${network}?`, event, ...advice);
  }
  return [];
}

function overlapQuestions({ name: network, subnet, ingress }: SwarmNetworkView, context: QuestionContext): Question[] {
  const isShadowed = (host: MachineView): boolean => subnetsOf(host).some((one) => subnetsOverlap(one, subnet ?? ''));
  const node = context.snapshot.machines.find(isShadowed)?.name;
  if (!node) return [];
  return askWithFix(
    context,
    ingress
      ? t`Why do published ports not answer some clients?`
      : t`Why can containers on ${network} not reach some hosts?`,
    context.own.findLast(isKind('network.allocated')) ?? context.own.at(-1),
    t`The subnet of ${network}, ${subnet}, overlaps a network that ${node} is connected to.`,
    ...overlapRemedy(network, ingress),
  );
}
