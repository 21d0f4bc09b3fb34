/** Caches the filtered lists of machines and nodes for `Situation`, so that unchanged rows are not tested again. */
import { RowFilter } from '../../../lib/row-filter.ts';
import type { MachineView, NodeView } from '../../../protocol/snapshot.ts';

export class FilterCaches {
  readonly faulty = new RowFilter<MachineView>();
  readonly managers = new RowFilter<MachineView>();
  readonly withAbnormalContainers = new RowFilter<MachineView>();
  readonly unlisted = new RowFilter<MachineView>();
  readonly inactive = new RowFilter<NodeView>();
  readonly empty = new RowFilter<NodeView>();
}
