/** The frame's only way out: a message port to the Browser, which sends its requests into the simulated cluster. */
import type { BrowserMessage, FrameMessage, FrameNotice, FrameRequest, FrameResponse } from './messages.ts';

let port: MessagePort;
let lastId = 0;
const waiting = new Map<number, (response: FrameResponse | null) => void>();

/** `listener` sees a response before the script that waits for it does. */
export function openChannel(given: MessagePort, listener: (message: BrowserMessage) => void): void {
  port = given;
  port.onmessage = ({ data }: MessageEvent<BrowserMessage>) => {
    listener(data);
    if (data.type !== 'response') return;
    waiting.get(data.id)?.(data.response);
    waiting.delete(data.id);
  };
}

export function post(message: FrameMessage): void {
  port.postMessage({ message, isByUser: navigator.userActivation.isActive && document.hasFocus() });
}

export const notify = (kind: FrameNotice, subject: string): void => post({ type: 'notice', kind, subject });

/** Reports a feature that is not simulated, and returns the error for the script that has used it. */
export function unsupported(feature: string): DOMException {
  notify('unsupported', feature);
  return new DOMException(`${feature} is not simulated`, 'NotSupportedError');
}

/** Resolves to null for a network error, and rejects if it is aborted. */
export function request(wanted: FrameRequest, signal?: AbortSignal): Promise<FrameResponse | null> {
  const id = ++lastId;
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    waiting.set(id, resolve);
    signal?.addEventListener('abort', () => {
      if (waiting.delete(id)) post({ type: 'abort', id });
      reject(signal.reason);
    });
    post({ type: 'fetch', id, request: wanted });
  });
}
