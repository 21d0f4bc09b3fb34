/** Draws the recorded snapshot with the page's own components, and keeps it until React takes over. */
import { unpackEvents } from '../../../protocol/first-world.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { loadFonts } from '../../state/fonts.ts';
import { Desktop } from '../desktop.tsx';
import { Phone } from '../phone.tsx';
import { keepInput, keepingPlace } from './early-input.ts';
import { readFirstSnapshot } from './first-snapshot.ts';
import { drawStill } from './still-dom.ts';
import { onTakeover } from './takeover.ts';

const FONT_WAIT_MS = 200;

const { world, events } = readFirstSnapshot()!;
useCluster.getState().setTheme(document.documentElement.dataset.theme === 'light' ? 'light' : 'dark');
useCluster.getState().showRecorded(world.snapshot, world.time, world.start, unpackEvents(events));
if (new URLSearchParams(location.search).has('paused')) useCluster.getState().requestTime({ playing: false });

const root = document.getElementById('root')!;
const still = new AbortController();

function draw(): void {
  if (still.signal.aborted) return;
  keepingPlace(() => drawStill(isPhoneNow() ? <Phone /> : <Desktop />, root));
}

// The fonts are usually waiting behind this task. Asking for them sooner makes the browser load its fallback fonts.
setTimeout(async () => {
  const withoutFonts = setTimeout(draw, FONT_WAIT_MS);
  await loadFonts();
  clearTimeout(withoutFonts);
  draw();
});
addEventListener('resize', draw, { signal: still.signal });
const repeatInput = keepInput(still.signal);

// A notice replaces the picture then, and must not be drawn over.
document.querySelector('body > script[src]')!.addEventListener('error', () => still.abort());

onTakeover((render) => {
  const hasClicks = root.querySelector('[data-input-kept]') !== null;
  const repeated = Promise.resolve().then(repeatInput);
  still.abort();
  keepingPlace(() => render(hasClicks ? repeated : null));
});
