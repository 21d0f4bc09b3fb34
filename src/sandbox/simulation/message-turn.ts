/** Waits for one turn of the event loop, after which every promise that can make progress has done so. */

/** Uses a message channel, because a message arrives at once where `setTimeout` would wait milliseconds. */
export function createMessageTurn(): () => Promise<void> {
  const channel = new MessageChannel();
  const waiting: (() => void)[] = [];
  channel.port1.onmessage = () => waiting.shift()?.();
  return () =>
    new Promise((resolve) => {
      waiting.push(resolve);
      channel.port2.postMessage(null);
    });
}
