/** Links between hosts are slow, lossy or clogged. This rule detects that, and words.ts has the text for the user. */
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { earliest } from '../../facts/history/event-ref.ts';
import { SLOW_FROM_MS } from '../../facts/history/link-history.ts';
import { faultyPairsOf, isHarmful } from '../link-pairs.ts';
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

/** Returns true if a link between two of these machines is harmfully degraded. */
export function hasBadLink(machines: readonly MachineView[], links: Snapshot['links']): boolean {
  const names = new Set(machines.map(({ name }) => name));
  return faultyPairsOf(links).degraded.some((link) => isHarmful(link) && names.has(link.from) && names.has(link.to));
}

export const linkDegraded: Rule<'link-degraded'> = ({ snapshot, history, machineNamed }) => {
  const degraded = faultyPairsOf(snapshot.links).degraded.filter(
    ({ from, to }) => machineNamed(from) && machineNamed(to),
  );
  // A link to a host that is off carries nothing.
  const worst =
    degraded.find((link) => isHarmful(link) && machineNamed(link.from)?.power && machineNamed(link.to)?.power) ??
    degraded[0];
  if (!worst) return [];
  const { from, to, clogged: isClogged, loss, delayMs, jitterMs } = worst;
  const back = snapshot.links?.find((link) => link.from === to && link.to === from);
  const isOneWay = back?.loss !== loss || back.delayMs !== delayMs || back.jitterMs !== jitterMs;
  const since = earliest(degraded.map((link) => history.links.degradedSince(link.from, link.to)));
  const nodes = [...new Set(degraded.flatMap((link) => [link.from, link.to]))];
  return [
    {
      severity: degraded.some(isHarmful) ? 'problem' : 'note',
      subject: CLUSTER_SUBJECT,
      since,
      causes: [since],
      figures: {
        link: [from, to],
        pairs: degraded.length,
        nodes,
        isClogged,
        loss,
        delayMs,
        ...(jitterMs >= SLOW_FROM_MS && { jitterMs }),
        ...(isOneWay && { isOneWay }),
      },
    },
  ];
};
