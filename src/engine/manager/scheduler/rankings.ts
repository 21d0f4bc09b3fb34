/**
 * Rankings of the nodes that are kept between the decisions of one turn, so that placing a single task does not filter
 * and compare every node again. Tasks with the same requirements share a ranking. A decision changes only the node that
 * it chose, so only that node is filtered and ranked again.
 *
 * The result is that of a full search (`bestNode`): ties are listed in join order and broken by the same draw.
 */
import type { Task } from '../../store/objects.ts';
import { type FilterSources, filterKey } from './filter.ts';
import type { NodeInfo } from './node-info.ts';
import { Pipeline } from './pipeline.ts';

/** Bounds the memory of a turn in which most tasks have requirements of their own. */
const MAX_RANKINGS = 64;
const REJECTED = -1;

/** The rankings of one turn. During a turn, no node joins or leaves. */
export class Rankings {
  private readonly nodes: readonly NodeInfo[];
  private readonly sources: FilterSources;
  private readonly positions: ReadonlyMap<NodeInfo, number>;
  private readonly byRequirements = new Map<string, { readonly ranking: Ranking; seen: number }>();
  /** The position of each node that got a task. A ranking catches up on them when it is next used. */
  private readonly changed: number[] = [];

  constructor(nodes: Iterable<NodeInfo>, sources: FilterSources) {
    this.nodes = [...nodes];
    this.sources = sources;
    this.positions = new Map(this.nodes.map((info, position) => [info, position]));
  }

  /** Returns the current ranking for the task's requirements, or null if none is kept for them. */
  of(task: Task): Ranking | null {
    const key = filterKey(task, this.sources);
    if (key === null) return null;
    let kept = this.byRequirements.get(key);
    if (!kept) {
      if (this.byRequirements.size >= MAX_RANKINGS) return null;
      kept = { ranking: new Ranking(this.nodes, new Pipeline(task, this.sources)), seen: this.changed.length };
      this.byRequirements.set(key, kept);
    }
    while (kept.seen < this.changed.length) kept.ranking.rerank(this.changed[kept.seen++]!);
    return kept.ranking;
  }

  nodeChanged(info: NodeInfo): void {
    this.changed.push(this.positions.get(info)!);
  }
}

/** The nodes that pass one set of filters, by total tasks and then in join order. */
export class Ranking {
  private readonly nodes: readonly NodeInfo[];
  private readonly pipeline: Pipeline;
  /** Each node's sort key, `total tasks * number of nodes + position`, or `REJECTED`. */
  private readonly keys: number[];
  private readonly sorted: number[];

  constructor(nodes: readonly NodeInfo[], pipeline: Pipeline) {
    this.nodes = nodes;
    this.pipeline = pipeline;
    this.keys = nodes.map((_, position) => this.keyOf(position));
    this.sorted = this.keys.filter((key) => key !== REJECTED).sort((a, b) => a - b);
  }

  /** The number of nodes that pass the filters. */
  get candidates(): number {
    return this.sorted.length;
  }

  /**
   * Returns one of the nodes with the fewest tasks, among those that `isPreferred` accepts if it is given.
   * `choose(n)` breaks a tie between n of them.
   */
  best(choose: (equals: number) => number, isPreferred?: (info: NodeInfo) => boolean): NodeInfo | undefined {
    const { sorted, nodes } = this;
    const nodeOf = (key: number): NodeInfo => nodes[key % nodes.length]!;
    const draw = (equals: number): number => (equals > 1 ? choose(equals) : 0);
    for (let from = 0; from < sorted.length;) {
      const to = this.firstAtLeast((nodeOf(sorted[from]!).activeTasks + 1) * nodes.length);
      if (!isPreferred) return nodeOf(sorted[draw(to)]!);
      const equals = sorted.slice(from, to).filter((key) => isPreferred(nodeOf(key)));
      if (equals.length > 0) return nodeOf(equals[draw(equals.length)]!);
      from = to;
    }
    return undefined;
  }

  /** Filters and ranks one node again. */
  rerank(position: number): void {
    const old = this.keys[position]!;
    const key = this.keyOf(position);
    if (key === old) return;
    this.keys[position] = key;
    if (old !== REJECTED) this.sorted.splice(this.firstAtLeast(old), 1);
    if (key !== REJECTED) this.sorted.splice(this.firstAtLeast(key), 0, key);
  }

  private keyOf(position: number): number {
    const info = this.nodes[position]!;
    return this.pipeline.firstRejection(info) === null ? info.activeTasks * this.nodes.length + position : REJECTED;
  }

  /** Returns the index of the first sort key that is not below this one. */
  private firstAtLeast(key: number): number {
    let low = 0;
    let high = this.sorted.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.sorted[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
