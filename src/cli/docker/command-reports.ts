/**
 * Reports a `docker` command's errors and waits, so that the page can explain them. It prints nothing and sends no
 * request. Only the command knows which errors concern the user: it expects many, such as the 404 before a pull.
 */

import type { ApiClient, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type {
  CommandError,
  CommandReporter,
  CommandWait,
  DeployedFile,
  DeployedService,
  Misfit,
} from '../../protocol/command-report.ts';
import { LISTS } from '../../protocol/command-report.ts';
import { isRecord } from '../../protocol/is-record.ts';
import type { FileMismatch } from '../../protocol/mismatch.ts';

/** The requests that a manager passes on to the leader. */
const FORWARDED_TO_LEADER = /^\/(services|nodes|tasks|secrets|configs)\b|^\/swarm(\/update|\/unlockkey)?$/;
const SERVICE_LOGS = /^\/services\/([^/]+)\/logs$/;
/** Commands that work through several objects, so that a failure after a change is reported as partial. */
const MULTI_OBJECT_COMMAND = / (rm|scale|promote|demote|deploy|start|stop|restart|kill)$/;
/** The status for a container that is already started or stopped. Other commands may well expect it. */
const NOT_MODIFIED = 304;
const STARTS_OR_STOPS = /^docker (container )?(start|stop)$/;
/** The filters that look for a certain object. With any other, an empty list is no surprise. */
const FINDS_OBJECT = /^(name|label|ancestor|reference)$/;
const MESSAGE_LENGTH = 500;
/** How much output and how many daemon errors are kept. A command's own error is among the last of both. */
const KEPT_OUTPUT = 4000;
const KEPT_ERRORS = 20;

export class CommandReports {
  readonly #api: ApiClient;
  readonly #reporter: CommandReporter | undefined;
  readonly #command: string;
  readonly #waits = new Set<() => void>();
  #daemonErrors: string[] = [];
  #stderr = '';
  #failure: string | null = null;
  #missingVariables: readonly string[] = [];
  /** The mistyped word that the error is about. */
  #misfit: Misfit | null = null;
  #mismatch: FileMismatch | undefined;
  #hasChanged = false;
  #hasNonFatalError = false;
  /** The message to report if the command changes nothing. */
  #ifUnchanged: string | null = null;

  constructor(api: ApiClient, command: string) {
    this.#api = api;
    this.#reporter = api.reporter;
    this.#command = command;
  }

  /** The API client that the command has to use, so that its requests are observed. */
  get api(): ApiClient {
    if (!this.#reporter) return this.#api;
    return {
      request: (request) => {
        const answer = this.#api.request(request);
        this.#observe(
          request,
          answer,
          FORWARDED_TO_LEADER.test(request.path) ? this.waitFor({ for: 'answer' }) : undefined,
        );
        return answer;
      },
      stream: (request, onChunk) => {
        const stream = this.#api.stream(request, onChunk);
        this.#observe(request, stream.response);
        this.#observeStream(request, stream.done);
        return stream;
      },
    };
  }

  /** Reports a wait, and returns the function that ends it. The end of the command also ends it. */
  waitFor(wait: CommandWait): () => void {
    const end = this.#reporter?.waitFor(this.#command, wait);
    if (end) this.#waits.add(end);
    return () => {
      if (end && this.#waits.delete(end)) end();
    };
  }

  /** Records what the command itself writes to standard error. */
  recordStderr(text: string): void {
    this.#stderr = (this.#stderr + text).slice(-KEPT_OUTPUT);
  }

  /** Records the error that the command ends with. */
  recordFailure(line: string): void {
    this.#failure = line;
    this.recordStderr(line);
  }

  /** Records that the command has printed an error that does not change its exit status. */
  recordNonFatalError(): void {
    this.#hasNonFatalError = true;
  }

  /** Records the line to report if the command ends without having changed anything. */
  reportIfUnchanged(line: string): void {
    this.#ifUnchanged ??= line;
  }

  /** Records that the coming failure is due to these variables, which only `.env` sets. */
  recordMissingVariables(variables: readonly string[]): void {
    this.#missingVariables = variables;
  }

  /** Records the invalid word of a file that causes the coming failure. */
  recordUsageError(misfit: Misfit | null): void {
    this.#misfit = misfit;
  }

  /** Records the line of a file that causes the coming failure. */
  recordMismatch(mismatch: FileMismatch | undefined): void {
    this.#mismatch = mismatch;
  }

  deployed(services: readonly DeployedService[], file: DeployedFile | null): void {
    this.#reporter?.report({ is: 'deployed', services, ...(file && { file }) });
  }

  /** Reports the end of the command. `misfitOf` finds the mistyped word that an error message is about. */
  ended(words: readonly string[], hasFailed: boolean, misfitOf: (message: string) => Misfit | null): void {
    for (const end of this.#waits) end();
    this.#waits.clear();
    this.#reporter?.ended(
      this.#command,
      words.join(' '),
      hasFailed || this.#hasNonFatalError ? this.#error(misfitOf) : this.#lackOfEffect(),
    );
  }

  #lackOfEffect(): CommandError | null {
    const message = this.#hasChanged ? null : this.#ifUnchanged;
    return message === null ? null : { message: message.slice(0, MESSAGE_LENGTH), hadNoEffect: true };
  }

  /** Prefers the latest daemon error that the command has printed to the command's own failure message. */
  #error(misfitOf: (message: string) => Misfit | null): CommandError | null {
    const message = this.#daemonErrors.findLast((one) => this.#stderr.includes(one)) ?? this.#failure;
    if (!message) return null;
    const misfit = this.#misfit ?? misfitOf(message);
    return {
      message: message.slice(0, MESSAGE_LENGTH),
      ...(misfit && { misfit }),
      ...(this.#mismatch && { mismatch: this.#mismatch }),
      ...(this.#missingVariables.length > 0 && { variables: this.#missingVariables }),
      ...(this.#hasChanged && MULTI_OBJECT_COMMAND.test(this.#command) && { isPartial: true }),
    };
  }

  /** Records whether a response changed something or was an error. The command itself handles a rejection. */
  #observe({ method, path, query }: ApiRequest, answer: Promise<ApiResponse>, endWait: () => void = () => {}): void {
    answer.then(({ status, body }) => {
      endWait();
      const isWrite = status < 300 && (method === 'POST' || method === 'DELETE');
      this.#hasChanged ||= isWrite && (!path.endsWith('/prune') || hasPruned(body));
      if (status === NOT_MODIFIED && STARTS_OR_STOPS.test(this.#command)) this.reportIfUnchanged('');
      if (LISTS.test(this.#command) && status < 300 && foundNothing(body, query?.filters)) this.reportIfUnchanged('');
      const message = status >= 400 && (body as { message?: string } | null)?.message;
      if (message) this.#daemonErrors = [...this.#daemonErrors, message].slice(-KEPT_ERRORS);
    }, endWait);
  }

  #observeStream({ path, query = {} }: ApiRequest, done: Promise<void>): void {
    const service = SERVICE_LOGS.exec(path)?.[1];
    if (service && !query.follow) {
      const endWait = this.waitFor({ for: 'logs', service });
      done.then(endWait, endWait);
    }
    const images = path === '/build' && query.t ? query.t.split(',') : null;
    if (images)
      done.then(
        () => this.#reporter?.report({ is: 'built', images }),
        () => {},
      );
  }
}

/** The answer to a prune has a list of what was deleted, under a key that depends on the kind. */
const hasPruned = (body: unknown): boolean =>
  Object.values(body ?? {}).some((value) => Array.isArray(value) && value.length > 0);

/** The volumes come under a key, and other lists by themselves. */
function foundNothing(body: unknown, filters = '{}'): boolean {
  const list = isRecord(body) && 'Volumes' in body ? (body.Volumes ?? []) : body;
  return (
    Array.isArray(list) && list.length === 0 && Object.keys(JSON.parse(filters)).every((key) => FINDS_OBJECT.test(key))
  );
}
