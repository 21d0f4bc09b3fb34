/** Importing a stack or a swarm: what the user gives, and what the simulator supplies for it. See `docs/your-stack.md`. */

export interface ImportRequest {
  /** Pasted text: a Compose file, docker's output, or both. */
  text?: string;
  /** Chosen files by path, with `/` between folders. The stack files are among them, unless `text` is one. */
  files?: Readonly<Record<string, string>>;
  /** The paths of the stack files, in the order of `docker stack deploy -c`. Absent: they are found by name and content. */
  stackFiles?: readonly string[];
  /** The file, folder or address after which the stack is named. Absent: its first stack file, or `pasted`. */
  name?: string;
  /** Absent: the described swarm, or three managers and two workers. */
  nodes?: { managers: number; workers: number };
  seed?: number;
  /** The user's own values for assumptions, by id. */
  choices?: Readonly<Record<string, string>>;
}

/**
 * | Kind | `name` | `value` |
 * | --- | --- | --- |
 * | `variable` | its name | its value |
 * | `file` | its path | its content |
 * | `external` | `network NAME`, `secret NAME`, `config NAME` or `volume NAME` | the content of a secret or config |
 * | `bind` | the path on the hosts | `separate` on each node, `shared` by all, or `missing` |
 * | `label` | `node.labels.KEY=VALUE` or `engine.labels.KEY=VALUE` | the nodes that have it, with commas |
 * | `hostname` | the host name | the node that is given it, by its default name |
 * | `driver` | the volume driver or NFS server | `shared`, `separate` or `missing` |
 * | `hardware` | the property of the nodes, such as `memory` | its value |
 */
export type AssumptionKind = (typeof ASSUMPTION_KINDS)[number];

export const ASSUMPTION_KINDS = [
  'variable',
  'file',
  'external',
  'bind',
  'label',
  'hostname',
  'driver',
  'hardware',
] as const;

/** Something that the stack needs and its files do not contain. */
export interface Assumption {
  /** `KIND:NAME` */
  id: string;
  kind: AssumptionKind;
  name: string;
  value: string;
  /** The values to choose from. Absent: any text. Empty: it cannot be changed. */
  options?: readonly string[];
  /** The services that need it, as the file names them. */
  services: readonly string[];
}

/** The stack that a scenario was imported for. It is saved with the scenario. */
export interface ImportedStack {
  name: string;
  /** Keys of `Start.files`, in the order of `docker stack deploy -c`. */
  stackFiles: readonly string[];
  assumptions: readonly Assumption[];
  /** The keys of `Start.files` that the user gave. The others were supplied. */
  ownFiles: readonly string[];
  /** The rest of the request. Its `text` is only the description of the swarm. */
  request: Omit<ImportRequest, 'files' | 'stackFiles'>;
}
