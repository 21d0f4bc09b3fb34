/**
 * Attaches this terminal to the streams of a container or an exec. With a TTY, keys are forwarded raw, including
 * Ctrl-C. Without one, the caller handles Ctrl-C.
 * Source: `cli: cli/command/container/hijack.go`.
 * Simplified: only the default detach keys work, Ctrl-P Ctrl-Q.
 */
import type { ApiChunk } from '../../../protocol/api.ts';
import { describeError, type RequestParts } from '../client.ts';
import type { CommandContext } from '../command.ts';

export interface AttachedStreams {
  /** Resolves when the remote process exits or the user detaches. Rejects if the connection breaks. */
  ended: Promise<'ended' | 'detached'>;
  cancel(): void;
}

const DETACH_KEYS = '\x10\x11';

export async function attachStreams(
  context: CommandContext,
  path: string,
  parts: RequestParts,
  { tty, stdin }: { tty: boolean; stdin: boolean },
): Promise<AttachedStreams> {
  const { process, api } = context;
  const show = (chunk: ApiChunk): void => {
    if (!('stream' in chunk)) return;
    if (chunk.fact) process.host.report?.(chunk.fact);
    (chunk.stream === 'stdout' || tty ? process.stdout : process.stderr).write(chunk.text);
  };
  const stream = await api.stream('POST', path, parts, show);
  let detach: () => void = () => undefined;
  const detached = new Promise<'detached'>((resolve) => {
    detach = () => {
      stream.cancel();
      resolve('detached');
    };
  });
  const isRaw = tty && stdin && process.stdin.isTerminal;
  if (isRaw) process.stdin.setRaw?.(true);
  if (stdin) void forwardInput(context, isRaw, stream.send, detach);
  const ended = stream.done.finally(() => {
    if (isRaw) process.stdin.setRaw?.(false);
  });
  return { ended: Promise.race([ended.then((): 'ended' => 'ended'), detached]), cancel: stream.cancel };
}

/** Sends the terminal's size. `path` is `/containers/{id}` or `/exec/{id}`. */
export async function resizeTerminal({ api, process }: CommandContext, path: string): Promise<void> {
  const { terminal } = process.stdout;
  if (!terminal) return;
  try {
    await api.post(`${path}/resize`, { query: { h: String(terminal.rows), w: String(terminal.columns) } });
  } catch (error) {
    // The process has already exited. Its output is still shown.
    if (describeError(error) === null) throw error;
  }
}

/** Forwards standard input until it ends or the user detaches. */
async function forwardInput(
  { process }: CommandContext,
  isRaw: boolean,
  send: (text: string | null) => void,
  detach: () => void,
): Promise<void> {
  for (;;) {
    const text = await process.stdin.read(process.signal);
    if (process.signal.aborted) return;
    if (isRaw && text?.includes(DETACH_KEYS)) {
      process.stdout.write('read escape sequence\n');
      return detach();
    }
    send(text);
    if (text === null) return;
  }
}
