/** Links between hosts are slow, lossy or clogged. */
import { earliest } from '../../history/event-ref.ts';
import { CLUSTER, type Rule } from '../rule.ts';
import { pairsOf } from './link-pairs.ts';

const HARMFUL_LOSS = 0.1;
const HARMFUL_DELAY_MS = 1000;

export const linkDegraded: Rule<'link-degraded'> = {
  needs: 'simulator',
  find({ snapshot, history }) {
    const { degraded } = pairsOf(snapshot.links);
    const [worst] = degraded;
    if (!worst) return [];
    const { from, to, clogged: isClogged, loss, delayMs } = worst;
    const since = earliest(degraded.map((link) => history.links.degradedSince(link.from, link.to)));
    const isHarmful = degraded.some(
      (link) => link.clogged || link.loss >= HARMFUL_LOSS || link.delayMs >= HARMFUL_DELAY_MS,
    );
    const nodes = [...new Set(degraded.flatMap((link) => [link.from, link.to]))];
    return [
      {
        severity: isHarmful ? 'problem' : 'note',
        subject: CLUSTER,
        since,
        causes: [since],
        figures: { link: [from, to], pairs: degraded.length, nodes, isClogged, loss, delayMs },
      },
    ];
  },
};
