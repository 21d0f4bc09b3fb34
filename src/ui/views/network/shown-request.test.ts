import { expect, it } from 'vitest';
import type { FlowView, NetworkView } from '../../../protocol/network-view.ts';
import { newestFirst, shownFlow } from './shown-request.ts';

const flow = (id: number, within: number | null = null) =>
  ({ id, within, openedAt: id, hops: [{}] }) as unknown as FlowView;
const network = (...flows: FlowView[]) => ({ flows, sample: flow(100) }) as unknown as NetworkView;

it('lists requests newest first, each followed by those made to answer it', () => {
  const flows = [flow(1), flow(2, 1), flow(3, 2), flow(4), flow(5, 4), flow(6, 99)];
  expect(newestFirst(flows).map(({ id }) => id)).toEqual([4, 5, 1, 2, 3, 6]);
});

it('prefers a request of the user to a newer sample of the background traffic', () => {
  expect(shownFlow(network(), null, null)).toBeNull();
  expect(shownFlow(network(flow(1)), null, null)?.id).toBe(1);
});

it('keeps a picked request until the user sends another', () => {
  const picked = { id: 1, newest: 2 };
  expect(shownFlow(network(flow(1), flow(2)), null, picked)?.id).toBe(1);
  expect(shownFlow(network(flow(1), flow(2), flow(3)), null, picked)?.id).toBe(3);
  expect(shownFlow(network(flow(1), flow(2)), null, { id: 'sample', newest: 2 })).toBeNull();
});

it('shows the selected request', () => {
  expect(shownFlow(network(flow(1), flow(2)), 'flow:1', null)?.id).toBe(1);
});

it('shows the call that a lesson asks for only while it belongs to the newest request', () => {
  const isAsked = ({ id }: FlowView) => id === 2;
  expect(shownFlow(network(flow(1), flow(2, 1)), null, null, isAsked)?.id).toBe(2);
  expect(shownFlow(network(flow(1), flow(2, 1), flow(3)), null, null, isAsked)?.id).toBe(3);
});
