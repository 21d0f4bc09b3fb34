/** Links between hosts are cut. */
import { earliest } from '../../history/event-ref.ts';
import { CLUSTER, type Rule } from '../rule.ts';
import { pairsOf } from './link-pairs.ts';

/** One fault cuts many links at once, so a sample of them tells when it began. */
const SAMPLE = 64;

export const partition: Rule<'partition'> = {
  needs: 'simulator',
  find({ snapshot, history, absent }) {
    const { cut } = pairsOf(snapshot.links);
    const [first] = cut;
    if (!first) return [];
    const cutOff = absent.filter(({ outage }) => outage === 'partition');
    const cuts = cut.slice(0, SAMPLE).map(({ from, to }) => history.links.cutSince(from, to));
    const since = earliest([...cuts, ...cutOff.map((node) => node.since)]);
    const link: [string, string] = [first.from, first.to];
    const figures = { cutOff: cutOff.map(({ name }) => name), link, pairs: cut.length };
    return [{ severity: 'problem', subject: CLUSTER, since, causes: [since], figures }];
  },
};
