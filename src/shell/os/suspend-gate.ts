/**
 * What stops a job (Ctrl-Z, `kill -STOP`) and lets it go on: its programs' sleeps do not end, what they read does not come, what
 * they write is held back. Simplified: between two of those a program runs on, which nobody can see.
 */
import type { CancelSignal } from '../../protocol/api.ts';
import type { HostContext, InputStream, OutputStream } from '../process.ts';

export class Gate {
  #isOpen = true;
  #waiting: (() => void)[] = [];

  get isOpen(): boolean {
    return this.#isOpen;
  }

  close(): void {
    this.#isOpen = false;
  }

  open(): void {
    this.#isOpen = true;
    for (const wake of this.#waiting.splice(0)) wake();
  }

  /** Calls when it is open again. */
  onOpen(listener: () => void): void {
    this.#waiting.push(listener);
  }

  /** Resolves when it is open, or when the signal comes. */
  async pass(signal?: CancelSignal): Promise<void> {
    while (!this.#isOpen && !signal?.aborted) {
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          signal?.removeEventListener('abort', wake);
          resolve();
        };
        this.#waiting.push(wake);
        signal?.addEventListener('abort', wake);
      });
    }
  }
}

/** A host whose clock stands still for those behind the gate. */
export function gatedHost(host: HostContext, gate: Gate): HostContext {
  const { clock } = host;
  return {
    ...host,
    clock: {
      ...(clock.standStillFor && { standStillFor: (work) => clock.standStillFor!(work) }),
      now: () => clock.now(),
      sleep: async (ms, signal) => {
        await clock.sleep(ms, signal);
        await gate.pass(signal);
      },
    },
  };
}

/** An output that waits until the gate is open. */
export function gatedOutput(output: OutputStream, gate: Gate): OutputStream {
  let held: string[] = [];
  return {
    get closed() {
      return output.closed;
    },
    get terminal() {
      return output.terminal;
    },
    ...(output.hold ? { hold: () => output.hold?.() ?? (() => {}) } : {}),
    ...(output.whenReady ? { whenReady: async (signal?: CancelSignal) => output.whenReady?.(signal) } : {}),
    write: (text) => {
      if (gate.isOpen) return output.write(text);
      if (held.length === 0)
        gate.onOpen(() => {
          output.write(held.join(''));
          held = [];
        });
      held.push(text);
    },
  };
}

/** An input that gives nothing while the gate is closed. `tty` tells who may read a terminal, and stops who may not. */
export function gatedInput(
  input: InputStream,
  gate: Gate,
  tty: { isForeground(): boolean; stop(): void },
): InputStream {
  const mayRead = (): boolean => !input.isTerminal || tty.isForeground();
  return {
    isTerminal: input.isTerminal,
    isFile: input.isFile ?? false,
    get edit() {
      return input.edit;
    },
    ...(input.setRaw ? { setRaw: (isRaw: boolean) => input.setRaw?.(isRaw) } : {}),
    ...('unread' in input
      ? { unread: (text: string) => (input as InputStream & { unread(text: string): void }).unread(text) }
      : {}),
    read: async (signal) => {
      for (;;) {
        await gate.pass(signal);
        if (signal?.aborted) return null;
        if (!mayRead()) {
          tty.stop();
          // What cannot be stopped has ended; it may have left a read behind.
          if (gate.isOpen) return null;
          continue;
        }
        const text = await input.read(signal);
        // The terminal was taken away while it waited: that is no end of input.
        if (text !== null || signal?.aborted || (gate.isOpen && mayRead())) return text;
      }
    },
  };
}
