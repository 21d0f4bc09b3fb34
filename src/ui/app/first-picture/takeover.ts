/** The HTML's script and the page's code share no module, so they meet in an event. */

const TAKEOVER = 'swarmscope:takeover';

/** Lets the first picture run `render`, which must replace it at once. Returns false if there is no such picture. */
export const takeOver = (render: () => void): boolean =>
  !dispatchEvent(new CustomEvent(TAKEOVER, { detail: render, cancelable: true }));

export function onTakeover(listener: (render: () => void) => void): void {
  addEventListener(TAKEOVER, (event) => {
    event.preventDefault();
    listener((event as CustomEvent<() => void>).detail);
  });
}
