/**
 * Gives each service a colour of its own. A hash of its name picks the hue, and if that is taken, the next free one is
 * used. A hue is an index into the colours of `ui/look/identity.ts`.
 */
import { fnv } from './fnv.ts';

/** The first hues are bright. The deep ones after them are used only when all of these are taken. */
const BRIGHT_HUES = 7;
/** With this salt, the usual names of one application (vote, redis, db, worker; web, api, db) get different hues. */
const SALT = 1376;
/** A name such as `web-blue` or `web_green` prefers these hues, so that its colour matches. */
const NAMED_HUES = { blue: [1, 7], green: [3, 10] } as const;
const COLOUR_IN_NAME = /(?:^|[_-])(blue|green)$/;

export class HuePicker {
  readonly #hues = new Map<string, number>();

  /** Returns a service's hue, which it keeps for as long as it exists. The `stack` prefix of its name is ignored. */
  hueOf(id: string, name: string, stack?: string): number {
    let hue = this.#hues.get(id);
    if (hue !== undefined) return hue;
    const taken = new Set(this.#hues.values());
    const shortName = stack && name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
    hue = preferredHues(shortName).find((one) => !taken.has(one)) ?? BRIGHT_HUES;
    while (taken.has(hue)) hue++;
    this.#hues.set(id, hue);
    return hue;
  }

  /** Frees the hues of the services that are gone. */
  retainOnly(exists: (id: string) => boolean): void {
    for (const id of this.#hues.keys()) if (!exists(id)) this.#hues.delete(id);
  }
}

function preferredHues(name: string): number[] {
  const colour = COLOUR_IN_NAME.exec(name)?.[1] as keyof typeof NAMED_HUES | undefined;
  const first = (fnv(`${SALT} ${name}`) >>> 8) % BRIGHT_HUES;
  const bright = Array.from({ length: BRIGHT_HUES }, (_, step) => (first + step) % BRIGHT_HUES);
  return [...(colour ? NAMED_HUES[colour] : []), ...bright];
}
