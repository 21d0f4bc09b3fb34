/**
 * Finds import cycles between the folders of `src`, at every level. Within a folder, each subfolder counts as one unit
 * and so does each file, so an entry file above the subfolders and shared files below them are both fine.
 */
export interface Import {
  from: string;
  to: string;
}

export interface FolderCycle {
  /** The subfolders and files that depend on each other. */
  members: string[];
  /** The imports between them, grouped by pair of members, the smallest group first. */
  imports: Import[][];
}

type Graph = Map<string, Map<string, Import[]>>;

export function folderCycles(imports: readonly Import[]): FolderCycle[] {
  const graph: Graph = new Map();
  for (const edge of imports) {
    const [from, to] = siblings(edge);
    const targets = graph.get(from) ?? new Map<string, Import[]>();
    graph.set(from, targets.set(to, [...(targets.get(to) ?? []), edge]));
  }
  const reach = new Map([...graph.keys()].map((member) => [member, reachable(graph, member)]));
  const cycles: FolderCycle[] = [];
  for (const [folder, targets] of reach) {
    if (!folder.endsWith('/') || !targets.has(folder)) continue;
    if (cycles.some(({ members }) => members.includes(folder))) continue;
    const members = [...targets].filter((member) => reach.get(member)?.has(folder)).sort();
    const groups = members.flatMap((from) => members.map((to) => graph.get(from)?.get(to) ?? []));
    cycles.push({ members, imports: groups.filter(({ length }) => length > 0).sort((a, b) => a.length - b.length) });
  }
  return cycles;
}

/** Returns the two entries of the closest common folder that an import connects. Folders end with a slash. */
function siblings({ from, to }: Import): [string, string] {
  const [a, b] = [from.split('/'), to.split('/')];
  const depth = a.findIndex((name, index) => name !== b[index]) + 1;
  const entry = (path: string[]): string => path.slice(0, depth).join('/') + (path.length > depth ? '/' : '');
  return [entry(a), entry(b)];
}

function reachable(graph: Graph, start: string): Set<string> {
  const seen = new Set(graph.get(start)?.keys());
  for (const member of seen) for (const next of graph.get(member)?.keys() ?? []) seen.add(next);
  return seen;
}
