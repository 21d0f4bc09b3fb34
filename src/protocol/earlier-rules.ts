/**
 * What earlier versions of the engine did differently. A recorded past is replayed under the rules that it was recorded
 * with. They end where the recording ends, with an input of the kind `rules`.
 */
import type { Start } from './start.ts';

/** Raise this with every change that alters the event hash of existing inputs. Format 1 was written by version 1. */
export const ENGINE_VERSION = 19;

/** Each earlier rule, with the first version that no longer had it. Saved work holds these names. */
const ENDED_IN = {
  /** Stand-ins inferred no ports and no calls. */
  noInference: 4,
  /** A prebuilt scenario started its services one after another, and copied only idle tasks without ports or volumes. */
  copiesOnlyIdle: 5,
  /** The background clients gave up after 1 s. */
  impatientClients: 8,
  /** `curl URL URL` connected once per URL. */
  separateConnections: 8,
  /** A `docker` client took no time to start. */
  instantClients: 9,
  /** A host kept trying to join without a quorum, and a task joined an overlay despite a bridge of the same name. */
  lenientJoins: 9,
  /** An image with a user's own web page ran as a stand-in. */
  noOwnPages: 11,
  /** A host kept trying to join at a loopback address, or as a manager that the leader could not reach. */
  endlessJoins: 13,
  /** Every stop signal cut a server's requests, and `ab -k` in a container connected anew for each request. */
  briefConnections: 14,
  /**
   * A container's shell skipped a misplaced word or operator, and ran nothing of a script that ended too early. Dash
   * understood bash's syntax.
   */
  lenientScripts: 15,
  /**
   * A container found a program by the last part of its path, an exec or `env` ran builtins, and every tag had all
   * tools. A health check that was assumed to pass did not say so, and could lack a program.
   */
  lenientPrograms: 15,
  /** A container's client took the scheme for the host, if a URL had no host or a port that was no number. */
  lenientUrls: 15,
  /** An exec started in a working directory that did not exist. */
  lenientDirectories: 15,
  /** A Dockerfile's `RUN` never failed, ignored `SHELL`, and ran only if its text named a command that writes files. */
  lenientBuilds: 15,
  /** A server that a container ran without a shell ignored Ctrl-C at its terminal. */
  noInterrupts: 15,
  /** If the background clients gave up after 1 s, a step counted a failure when it happened, and awaited no request. */
  countsOnFailure: 15,
  /** An image that was pushed to a registry container outlived its files, and could be pulled while it was down. */
  lastingRegistries: 16,
  /**
   * A user's Node.js code ran as a stand-in or an Express page, a built blog as the published one, and SQL as a small
   * subset. A stand-in listened on every port, and never called its own container. A build ran every stage, with one
   * set of variables, and copied missing files from a stage. Every host reached a registry by its port alone, and
   * the background clients called it. MySQL had no lock, read the data of any release, and refused a login in
   * PostgreSQL's words. A database had every minor release. A server that was bound to the loopback answered on every
   * address. Apt needed no `update`.
   */
  standInCode: 17,
  /** A real password hash accepted any password, and a container or service failed if its random name was taken. */
  uncheckedHashesAndNames: 17,
  /**
   * Redis read its snapshot despite `appendonly`, took no timed snapshots, and accepted any value for either. `psql` and
   * `mysql` succeeded although they had skipped a statement. A daemon did not apply `.dockerignore`. In a container, a
   * missing last operand was 0, and `node --test` did not run with options, with patterns or in the root folder.
   */
  lenientDefaults: 18,
  /**
   * A shell and npm passed every signal on to their server, and `wait` did not notice its end. A server that was bound to
   * an address other than the loopback answered on all. A connection gave up resending after 13 s, and a full backlog of
   * Node.js reset it. A reader of a SQL table held up no definition, parameters and ranges were checked less, and
   * PostgreSQL called every shutdown smart.
   */
  lenientConnections: 18,
  /**
   * A stand-in played a program that needed `tsc`, `ts-node`, `tsx`, `npx`, or an option of `nodemon`. A `RUN` step had no
   * mounted files, and `COPY` could replace an empty `WORKDIR` by a file, and found no source such as `src/.`.
   */
  noTools: 19,
} as const;

/** The background clients' timeout under `impatientClients`. */
export const IMPATIENT_TIMEOUT_MS = 1000;

export type EarlierRule = keyof typeof ENDED_IN;
/** Empty for today's engine. */
export type EarlierRules = readonly EarlierRule[];

export const EARLIER_RULES = Object.keys(ENDED_IN) as EarlierRule[];

export const rulesOfVersion = (engine: number): EarlierRules => EARLIER_RULES.filter((rule) => engine < ENDED_IN[rule]);

/** A scenario, with the rules under which a replay forms it. */
export type Formation = Start & { earlier?: EarlierRules };
