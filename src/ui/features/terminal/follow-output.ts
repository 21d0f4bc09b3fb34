/**
 * Keeps a terminal at the end of its output unless the user has scrolled up. xterm does this itself, but mistakes a
 * change of height for scrolling, and then stays behind.
 */
import type { Terminal } from '@xterm/xterm';
import { onCommandRun } from '../../state/worker-client.ts';

/** Returns a function that stops it. */
export function followOutput(terminal: Terminal, element: HTMLElement, host: string): () => void {
  let isFollowing = true;
  const isAtEnd = (): boolean => terminal.buffer.active.viewportY >= terminal.buffer.active.baseY;
  const follow = (): void => {
    if (isFollowing && !isAtEnd()) terminal.scrollToBottom();
  };
  const options = { capture: true, passive: true };
  const stopFollowing = (): void => {
    isFollowing = false;
  };
  for (const type of ['wheel', 'pointerdown']) element.addEventListener(type, stopFollowing, options);
  // A click that only focuses the terminal is not scrolling.
  const resumeAtEnd = (): void => {
    isFollowing ||= isAtEnd();
  };
  element.addEventListener('pointerup', resumeAtEnd, options);
  element.addEventListener('keydown', ({ key }) => key === 'PageUp' && stopFollowing(), options);
  terminal.onRender(follow);
  terminal.onWriteParsed(follow);
  return onCommandRun((commandHost) => {
    if (commandHost !== host) return;
    isFollowing = true;
    follow();
  });
}
