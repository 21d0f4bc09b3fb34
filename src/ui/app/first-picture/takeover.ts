/** The HTML's script and the page's code share no module, so they meet in an event. */

const TAKEOVER = 'swarmscope:takeover';

/** `repeated` resolves when the early clicks have been repeated. It is null if there were none. */
type Render = (repeated: Promise<void> | null) => void;

/** Lets the first picture run `render`, which must replace it at once. Returns false if there is no such picture. */
export const takeOver = (render: Render): boolean =>
  !dispatchEvent(new CustomEvent(TAKEOVER, { detail: render, cancelable: true }));

export function onTakeover(listener: (render: Render) => void): void {
  addEventListener(TAKEOVER, (event) => {
    event.preventDefault();
    listener((event as CustomEvent<Render>).detail);
  });
}
