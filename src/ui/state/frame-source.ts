/** Says what an iframe loads to show the right side of a comparison, or a run of What if. */
import { frameName } from './is-comparison-frame.ts';
import { copyOfSingleFile } from './saved-page.ts';

let singleFile: string | undefined;

/**
 * Returns the iframe's attributes. Each file on a disk has an origin of its own, even when it loads itself, so the
 * single file hands over its text, which shares its origin. Some browsers load no frame with its parent's exact address.
 */
export function frameSource(run?: number): { name: string; src?: string; srcDoc?: string } {
  const name = frameName(run);
  if (!import.meta.env.SWARMSCOPE_SINGLE) return { name, src: `${location.pathname}?beside` };
  singleFile ??= `<!doctype html>${copyOfSingleFile()!.documentElement.outerHTML}`;
  return { name, srcDoc: singleFile };
}
