/** The types for importing a stack or swarm: the user's input, and what is assumed for it. See `docs/your-stack.md`. */

import type { Dependencies } from './dependencies.ts';
import type { Execution } from './execution.ts';

export interface ImportRequest {
  /** Pasted text: a Compose file, docker's output, or both. */
  text?: string;
  /** Chosen files by path, with `/` between folders. The stack files are among them, unless `text` is one. */
  files?: Readonly<Record<string, string>>;
  /** The packages from the folder's `node_modules`. */
  dependencies?: Dependencies;
  /** The stack files' paths, in the order of `docker stack deploy -c`. Absent: they are found by name and content. */
  stackFiles?: readonly string[];
  /** The file, folder or address after which the stack is named. Absent: its first stack file, or `pasted`. */
  name?: string;
  /** The stack's exact name, which wins over `name`. */
  stackName?: string;
  /** If the stack files have to be found, includes an override file, which `docker stack deploy` would not read. */
  mergesOverride?: boolean;
  /** The files that the stack names, but that are not among `files` because they could not be decoded. */
  undecoded?: readonly string[];
  /** Asks for `ImportPlan.web`, the routes that the background clients will call. */
  plansClients?: boolean;
  /** For the workspace: keeps the sources of the stack's images, and adds what it takes to build and deploy them. */
  buildsCode?: boolean;
  /** With `buildsCode`, the user's choice of a Dockerfile for some services. Empty: the service is not built. */
  dockerfiles?: Readonly<Record<string, string>>;
  /** The folder's files that are not among `files`, because they are binary or too large. */
  unread?: readonly string[];
  /** Absent: the described swarm, or three managers and two workers. */
  nodes?: { managers: number; workers: number };
  seed?: number;
  /** The user's own values for assumptions, by id. */
  choices?: Readonly<Record<string, string>>;
  /** No setting of the stack files is overridden, except by a choice. */
  asWritten?: boolean;
  /** Keeps only the files and variables that the stack uses, as for a dropped folder. */
  onlyUsed?: boolean;
  /** Set if an import is repeated: its `LeftOut.texts`, or nothing. All of `files` then stay, under the same paths. */
  spareFiles?: Readonly<Record<string, string>>;
}

/** Returns true for an override file. `docker compose` merges it by itself, `docker stack deploy` only with `-c`. */
export const isOverrideName = (path: string): boolean => /override[^/]*$/i.test(path);

/** How one service of an imported stack was played when the import was tried. */
export interface ServiceLine {
  /** Without the stack's name. */
  name: string;
  image: string;
  hueIndex: number;
  /** Absent if no task has started. */
  execution?: Execution;
  standInPorts: readonly number[];
  dockerfile?: string;
  /** The last line of its failed build. The service is then deployed without its code. */
  buildError?: string;
  /** Why no task has started. */
  taskError?: string;
}

/** The files and variables that an import did not keep. They are never saved. */
export interface LeftOut {
  unused: string[];
  /** Files that `.gitignore` names, or the `.dockerignore` of their build. */
  ignored: string[];
  /** Files of a bind-mounted folder that look like credentials. */
  credentials: string[];
  /** Those of both kinds that have a placeholder in their place, because a server reads them. */
  placeholders: string[];
  /** The unused variables of `.env`. */
  variables: string[];
  /** The contents by path, in case an edit or a choice needs them. */
  texts: Readonly<Record<string, string>>;
}

/** The name of every scenario that copies a real swarm. */
export const COPIED_SWARM = 'taken-home';

/**
 * | Kind | `name` | `value` |
 * | --- | --- | --- |
 * | `override` | a setting with which the stack would not start, such as `services.web.image` | the value in its place, or empty for none |
 * | `variable` | its name | its value |
 * | `file` | its path | its content |
 * | `external` | `network NAME`, `secret NAME`, `config NAME`, `volume NAME` or `image NAME` | the content of a secret or config; `present` or `missing` for an image |
 * | `bind` | the path on the hosts | `separate` on each node, `shared` by all, or `missing` |
 * | `label` | `node.labels.KEY=VALUE` or another key of a constraint, such as `node.id=ID` | the nodes that have it, by their default names, with commas |
 * | `hostname` | the host name | the node that is given it, by its default name |
 * | `driver` | the volume driver, file server or log driver | `shared`, `separate` or `missing`; `installed` for a log driver |
 * | `hardware` | `nodes`, `cpus`, `memory` or the kind of a generic resource | `3+4`, or the amount on each node |
 */
export type AssumptionKind = (typeof ASSUMPTION_KINDS)[number];

export const ASSUMPTION_KINDS = [
  'override',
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
  request: Omit<ImportRequest, 'files' | 'stackFiles' | 'dependencies'>;
}

export interface DeployOptions {
  /** The stack's name. Absent: that of its file or folder. */
  name?: string;
  /** Variables that win over those of `.env`. */
  env?: Readonly<Record<string, string>>;
  /** Values for assumptions, by id. */
  choices?: Readonly<Record<string, string>>;
}

export interface DeployRequest extends DeployOptions {
  paths: readonly string[];
  /** The files as they were read from the local disk. Absent: they are on the hosts. */
  local?: ImportRequest;
}

export interface Deployment {
  /** The stack's name, with which the names of its services begin. */
  name: string;
  assumptions: readonly Assumption[];
  /** Docker's warnings, and what could not be supplied. */
  notes: string[];
}
