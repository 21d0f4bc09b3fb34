/**
 * Everything that the engine needs to know about images: which ones are published, and which programs play them.
 * `src/images` implements it. Its answers depend only on their arguments, so it is no part of a simulation's state.
 * A stand-in is the generic program that plays a server which is not simulated.
 */

import type { Visit } from '../../docker/behaviour/visits.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Imitation } from '../../protocol/execution.ts';
import type { ProxyRoute, Upstream } from '../../protocol/proxy-route.ts';
import type { HeldData, ServiceView, VolumeContents } from '../../protocol/snapshot.ts';
import type { ExampleName, StartRequest } from '../../protocol/start.ts';
import type { Service } from '../store/objects.ts';
import type { Container, ContainerConfig, Image, ProcessState } from './container.ts';
import type { FileNode } from './container-files.ts';
import type { ExplainStandIn, Program, ProgramContext, RecordCounts, ServerRecords } from './program.ts';
import type { ImageReference } from './registry.ts';
import type { ServiceFacts, Wiring } from './wiring.ts';

/** The part of an image that its publisher decides. The registry derives its ID, digest and age from its name. */
export type ImageContent = Omit<Image, 'id' | 'tags' | 'isTagged' | 'digest' | 'createdAt' | 'origin'>;

export interface PublishedPlatforms {
  readonly platforms: readonly string[];
  /** An image for one platform usually has no manifest list, so any host can pull it. */
  readonly isList: boolean;
}

/** The program and arguments of a container's main process. */
export interface MainProcess {
  readonly program: Program;
  readonly argv: readonly string[];
  /** The runtime's error if the program cannot start, and the container's exit code. */
  readonly refusal?: { readonly text: string; readonly status: number };
}

export interface StepOutcome {
  /** The exit code with which a real step certainly fails, or else 0. */
  readonly status: number;
  /** The runtime's error if its program certainly cannot start. */
  readonly refusal?: string;
  readonly output: readonly { readonly stream: 'stdout' | 'stderr'; readonly text: string }[];
  /** The commands that are assumed to succeed. */
  readonly assumed: readonly string[];
  /** True if it has left no other files and programs than a real step would. */
  readonly isExact: boolean;
  readonly hasRunCode?: boolean;
  /** An assumed command that would have compiled or bundled the project. */
  readonly skippedBuild?: string | undefined;
}

export interface ImageLibrary {
  /** The repositories that are known by name. */
  readonly repositories: readonly string[];
  isWellKnown(repository: string): boolean;
  /** Returns true for a well-known repository that the user is meant to build and push. */
  isUsersOwn(repository: string): boolean;
  /** Returns true if a public registry has this repository and tag. */
  isPublished(reference: Pick<ImageReference, 'repository' | 'tag'>, earlier?: ProgramContext['earlier']): boolean;
  readonly isRegistryImage: (reference: string) => boolean;
  /** Returns false for a name that a real registry cannot have. */
  mayBePublic(repository: string): boolean;
  contentOf(reference: ImageReference): ImageContent;
  platformsOf(reference: ImageReference): PublishedPlatforms;
  /** Returns file contents by path. Files copied in by a build are in the image's own `files` instead. */
  filesOf(config: Pick<ContainerConfig, 'image' | 'hostname'>, image: Image | null): Readonly<Record<string, string>>;
  /** Returns true if the image is known to have no user or group of this name. */
  lacksAccount(image: Image, name: string, earlier: EarlierRules): boolean;
  /**
   * Returns the data folder of a server that nothing tells to replicate. Returns null for any other service, and if the
   * folder is in doubt. `configText` reads a config by its ID.
   */
  unreplicatedData(spec: Service['spec'], configText: (id: string) => string | null): string | null;
  /** Returns the addresses in a service's variables, and the usual port of its data store. */
  addressFacts(spec: Service['spec']['task']['container']): Pick<ServiceView, 'hostVariables' | 'storePort'>;

  /** Looks up a program by the name stored in a process's state. */
  programNamed(name: string): Program;
  mainProcess(container: Pick<ProgramContext, 'config' | 'files' | 'earlier'> & { image: Image }): MainProcess;
  /** Returns the program that runs beside the main process and whose exit ends the container, or null. */
  companion(config: ContainerConfig): Program | null;
  /** Runs the command of an exec or a health check. */
  readonly commandProgram: Program;
  /** Runs a Dockerfile's `RUN` step to its end. `hasMounts`: it has files that are not simulated. */
  runStep(context: ProgramContext & { image: Image }, argv: readonly string[], hasMounts: boolean): StepOutcome;
  /** Returns true if a real image has, or lacks, the file at this path just as this one does. */
  knowsFile(image: Image, path: string): boolean;
  /** Returns the lines that end a build, on what the simulation of its image leaves out. */
  buildNotes(context: ProgramContext & { image: Image }): string;
  /** Runs a `RUN` step under the earlier rule `lenientBuilds`. */
  readonly buildProgram: Program;
  /** Returns the memory that a main process needs, or 0. Without `main`, it assumes that the image's server runs. */
  memoryNeed(config: ContainerConfig, image: Image, main?: ProcessState): number;
  /** Returns true if a stand-in plays the container's server. */
  runsStandIn(container: Container): boolean;
  readonly explainStandIn: ExplainStandIn;
  /** Describes a container's program, unless that reports something else. */
  imitationOf(image: Image | null, program: Program): Imitation;
  /** Returns true if that stand-in takes its ports from the user's `EXPOSE`. */
  followsExpose(container: Container): boolean;
  runsRegistry(container: Container): boolean;
  /** Returns the source file of the user's own page, if the container serves one. */
  ownPageOf(container: Container): string | undefined;
  /** Returns true while the container's server is the user's own program. */
  runsOwnCode(container: Container): boolean;
  /** Returns true if a shell has started the container's server, and is still the first process. */
  hasShellInFront(container: Container): boolean;
  /** Returns true if the container's server finishes its requests before it acts on this signal. */
  finishesOn(container: Container, image: Image | undefined, signal: string): boolean;
  /** Returns how long the container's server keeps an idle HTTP connection, or undefined if it sets no known limit. */
  keepAliveOf(container: Container, image: Image | undefined): Micros | undefined;
  /** Lists a request for each site, if the container runs a proxy. */
  routesOf(container: Container): ProxyRoute[] | undefined;
  /** Lists the addresses that the container's proxy is configured to forward to. */
  upstreamsOf(container: Container): Upstream[] | undefined;
  /** Returns true if the health check that has just failed could only pass with the image's real software. */
  excusesCheck(container: Container, earlier: ProgramContext['earlier']): boolean;
  /** Returns a line for the output of a failed health check, if it has missed the container's server. */
  noteOnCheck(container: Container, earlier: ProgramContext['earlier']): string | null;
  /** Counts the user's data in the files of a volume. */
  dataIn(files: readonly (readonly [path: string, file: FileNode])[]): VolumeContents;
  /** Counts the data of the container's server. */
  heldBy(container: Container): HeldData | undefined;
  /** Counts the records of the container's server, and names their file. */
  recordsOf(container: Container): ServerRecords | undefined;
  /** Returns the file that the container's server has locked. */
  lockOf(container: Container): string | undefined;
  /** Counts the records in the text of a server's data file. */
  recordsIn(text: string): RecordCounts;
  /** Returns true if this container's server will not read the file in which another one has saved its records. */
  ignoresFile(config: ContainerConfig, path: string): boolean;
  /** Returns false for a server's own files, and for logs and pid files that the user has not written. */
  isDataFile(path: string, isByUser: boolean): boolean;
  /** Returns the requests that simulated visitors send to the service, or null if they depend on an unknown image. */
  visitsOf(image: Image | null, labels: ContainerConfig['labels']): readonly Visit[] | null;
  /** Infers the ports and calls of stand-ins. `before` is the last result. */
  inferWiring(services: readonly ServiceFacts[], before: Wiring): Wiring;

  /** Returns the Engine API requests that deploy an example project. */
  exampleRequests(name: ExampleName): StartRequest[];
}
