/** Computes the Overview's model when the page is built. It is the same in every window and theme. */
import { type FirstWorld, unpackEvents } from '../../../protocol/first-world.ts';
import { type OverviewModel, overviewModel, serviceLooks } from '../../views/overview/model.ts';

export const firstModel = ({ world: { snapshot }, events }: FirstWorld): OverviewModel =>
  overviewModel(snapshot, snapshot, serviceLooks(snapshot), unpackEvents(events), {});
