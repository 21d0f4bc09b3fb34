/** Recognises a mistyped image. The diagnosis uses it too, so it imports nothing of the engine. */
import { memoized } from '../../lib/memoized.ts';
import { isOneEditApart } from '../../lib/spelling-suggestions.ts';
import { MODELLED_IMAGES, SERVER_IMAGES } from './entries.ts';

export const WELL_KNOWN: readonly string[] = Object.keys({ ...MODELLED_IMAGES, ...SERVER_IMAGES });
/** Real repositories that are one edit away from a well-known one. */
const LOOKALIKES = ['jruby', 'mono', 'portainer/portainer-ee', 'sonatype/nexus'];
/** Products whose image has another name, and which have no official image of their own name. */
const PRODUCTS: ReadonlyMap<string, string> = new Map([
  ['apache', 'httpd'],
  ['apache2', 'httpd'],
  ['grafana', 'grafana/grafana'],
  ['mongodb', 'mongo'],
  ['nodejs', 'node'],
  ['portainer', 'portainer/portainer-ce'],
  ['postgresql', 'postgres'],
  ['prometheus', 'prom/prometheus'],
]);
/** The words that are common in the tags of well-known images. */
const TAG_WORDS = ['latest', 'alpine', 'stable', 'bookworm'];

export const isWellKnown = (image: string): boolean => WELL_KNOWN.includes(image.replace(/:.*/, ''));

/** Returns the well-known repository that this one is a typo of. */
function meantRepository(repository: string): string | undefined {
  if (WELL_KNOWN.includes(repository) || LOOKALIKES.includes(repository)) return undefined;
  return PRODUCTS.get(repository) ?? similarRepository(repository) ?? undefined;
}

const similarRepository = memoized((name) => WELL_KNOWN.find((known) => isOneEditApart(name, known)) ?? null);

/** Returns the `name:tag` that was probably meant, or undefined if neither part looks mistyped. */
export function meantImage({ repository, tag }: { repository: string; tag: string }): string | undefined {
  const name = meantRepository(repository) ?? repository;
  if (!WELL_KNOWN.includes(name)) return undefined;
  const meantTag = tag.replace(/[a-z]+/g, (word) => TAG_WORDS.find((known) => isOneEditApart(word, known)) ?? word);
  return name === repository && meantTag === tag ? undefined : `${name}:${meantTag}`;
}
