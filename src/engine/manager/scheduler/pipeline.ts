/**
 * Runs the filters that apply to one task, in order, on one node after another. It counts first rejections per filter,
 * and resets the counts whenever a node passes, so that they explain only a search that found nothing.
 * Source: `swarmkit: manager/scheduler/pipeline.go`.
 */
import type { RejectedNode } from '../../../protocol/event-payloads.ts';
import type { Task } from '../../store/objects.ts';
import { type Check, explainFilter, FILTER_NAMES, FILTERS, type FilterName, type FilterSources } from './filter.ts';
import { hostname, type NodeInfo } from './node-info.ts';
import { rejectionOf, rejectionText } from './rejection.ts';

export class Pipeline {
  private readonly filters: { readonly name: FilterName; readonly check: Check; failures: number }[] = [];

  private readonly task: Task;

  constructor(task: Task, sources: FilterSources) {
    this.task = task;
    for (const name of FILTER_NAMES) {
      const check = FILTERS[name](task, sources);
      if (check) this.filters.push({ name, check, failures: 0 });
    }
  }

  /** Returns true if the node passes all filters. */
  process(node: NodeInfo): boolean {
    for (const filter of this.filters) {
      if (filter.check(node)) continue;
      filter.failures++;
      return false;
    }
    for (const filter of this.filters) filter.failures = 0;
    return true;
  }

  /** Returns the first filter that rejects the node, without counting it. */
  firstRejection(node: NodeInfo): FilterName | null {
    return this.filters.find((filter) => !filter.check(node))?.name ?? null;
  }

  /** The filters that concern the task, in their order. */
  get names(): FilterName[] {
    return this.filters.map(({ name }) => name);
  }

  /** Returns the rejected nodes, each with the first filter that rejects it and the others that would. */
  refusals(nodes: Iterable<NodeInfo>, most: number): RejectedNode[] {
    const refused: RejectedNode[] = [];
    for (const node of nodes) {
      if (this.firstRejection(node) === null) continue;
      const failing = this.filters.filter((filter) => !filter.check(node)).map(({ name }) => name);
      const codes = failing.map((name) => rejectionOf(name, this.task, node));
      const [first, ...also] = failing.map((name, i): [FilterName, string] => [name, rejectionText(codes[i]!)]);
      if (!first) continue;
      refused.push([hostname(node), ...first, also, codes]);
      if (refused.length >= most) break;
    }
    return refused;
  }

  /** The filters that have rejected a node since the last one passed, the most frequent first. */
  get obstacles(): FilterName[] {
    return this.failing.map(({ name }) => name);
  }

  private get failing(): Pipeline['filters'] {
    return this.filters.filter((filter) => filter.failures > 0).toSorted((a, b) => b.failures - a.failures);
  }

  /** Why no node passed, most frequent reason first. */
  explain(): string {
    return this.failing.map((filter) => explainFilter(filter.name, filter.failures)).join('; ');
  }
}
