/**
 * Suspends and resumes a job (Ctrl-Z, `kill -STOP`). While the gate is closed, the job's sleeps do not end, its reads
 * block and its writes are held back.
 * Simplified: a program keeps running between those calls, which users cannot observe.
 */

import type { CancelSignal } from '../../protocol/api.ts';
import type { HostContext, InputStream, OutputStream } from '../process.ts';
import { whenWoken } from './cancel.ts';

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

  /** Calls the listener when the gate opens. */
  onOpen(listener: () => void): void {
    this.#waiting.push(listener);
  }

  /** Resolves when the gate is open or the signal is aborted. */
  async pass(signal?: CancelSignal): Promise<void> {
    while (!this.#isOpen && !signal?.aborted) {
      await whenWoken((wake) => this.#waiting.push(wake), signal);
    }
  }
}

/** Returns a host whose sleeps do not end while the gate is closed. */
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

/**
 * Returns an input that blocks while the gate is closed. `tty` decides whether the job may read the terminal, and stops
 * it if not.
 */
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
    ...(input.setSilent ? { setSilent: (isSilent: boolean) => input.setSilent?.(isSilent) } : {}),
    ...('unread' in input
      ? { unread: (text: string) => (input as InputStream & { unread(text: string): void }).unread(text) }
      : {}),
    read: async (signal) => {
      for (;;) {
        await gate.pass(signal);
        if (signal?.aborted) return null;
        if (!mayRead()) {
          tty.stop();
          // A job that cannot be stopped has already ended and left this read behind.
          if (gate.isOpen) return null;
          continue;
        }
        const text = await input.read(signal);
        // Losing the terminal during a read is not the end of input.
        if (text !== null || signal?.aborted || (gate.isOpen && mayRead())) return text;
      }
    },
  };
}
