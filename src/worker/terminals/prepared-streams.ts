/** API streams whose answers do not come straight from a daemon. */
import { t } from '@lingui/core/macro';
import { type ApiChunk, type ApiResponse, ConnectionError } from '../../protocol/api.ts';
import type { CopiedRead } from '../../sandbox/copy/moment-copies.ts';
import { type ApiStream, laterStream } from '../../sandbox/simulation/world-driver.ts';

/** A null response stands for a refused connection. */
export function answered(answer: ApiResponse | null): ApiStream {
  const response = answer
    ? Promise.resolve(answer)
    : Promise.reject(new ConnectionError(t`the daemon does not answer`));
  return { response, done: response.then(() => {}), cancel: () => {}, send: () => {} };
}

export function replayed({ response, chunks, error }: CopiedRead, onChunk: (chunk: ApiChunk) => void): ApiStream {
  for (const chunk of chunks) onChunk(chunk);
  return { ...answered(response), done: error ? Promise.reject(error) : Promise.resolve() };
}

/** A stream that is cancelled before `ready` resolves is never opened. Like any cancelled stream, it gets no response. */
export function openAfter<Value>(ready: Promise<Value>, open: (value: Value) => ApiStream): ApiStream {
  let giveUp = (): void => {};
  const cancelled = new Promise<null>((resolve) => {
    giveUp = () => resolve(null);
  });
  const unopened: ApiStream = {
    response: new Promise(() => {}),
    done: Promise.resolve(),
    cancel: () => {},
    send: () => {},
  };
  const first = Promise.race([cancelled, ready.then((value) => ({ value }))]);
  const stream = laterStream(first.then((result) => (result ? open(result.value) : unopened)));
  return {
    ...stream,
    cancel: () => {
      giveUp();
      stream.cancel();
    },
  };
}
