/** An image that cannot have been pulled is a value: after `-e PASSWORD= word`, Docker takes the password for the image. */
import { parseReference } from '../../engine/runtime/registry.ts';
import { metadataOf } from '../../images/catalogue/metadata.ts';
import { isPublished } from '../../images/catalogue/published.ts';
import { NAME, type Placed, type Rewrite, valuePlace } from './place.ts';

const PLACE = valuePlace('image');

const withoutDigest = (image: string): string => image.replace(/@sha256:.*/, '');

const repositoryOf = (image: string): string => parseReference(withoutDigest(image))?.repository ?? image;

/** Returns a function that makes a rewrite get the names and values of an image. `places` are all those of the work. */
export function imageOpener(places: readonly Placed[], isReal: boolean): (leaf: Rewrite) => Rewrite {
  const own = new Set(
    places.flatMap(([text, { kind, key }]) =>
      kind === 'own-name' && key === 'image' ? text.split(',').map(repositoryOf) : [],
    ),
  );
  const followed = new Set(places.flatMap(([text, { isFollowed }]) => (isFollowed ? repositoryOf(text) : [])));
  return (leaf) => (text, place) => {
    if (place.kind !== 'image') return leaf(text, place);
    const repository = repositoryOf(text);
    const isFollowed = place.isFollowed === true || followed.has(repository);
    return mapImage(text, { isOwn: own.has(repository), isFollowed, isReal }, leaf);
  };
}

interface ImageFacts {
  /** It was built in the cluster, or its scenario provides it. */
  isOwn: boolean;
  /** Arguments follow it, as the real image follows a misplaced password. */
  isFollowed: boolean;
  /** The catalogue does not know which tags a real registry has. */
  isReal: boolean;
}

/** The simulated registry has a stand-in for almost any word, so such a pull proves nothing if the word `isFollowed`. */
function mapImage(image: string, { isOwn, isFollowed, isReal }: ImageFacts, rewrite: Rewrite): string {
  if (isOwn || /^(sha256:)?[a-f\d]{12,64}$/.test(image)) return rewrite(image, NAME);
  const reference = parseReference(withoutDigest(image));
  if (!reference) {
    const masked = rewrite(image, PLACE);
    // A capital keeps the name invalid.
    return masked === image ? image : masked.charAt(0).toUpperCase() + masked.slice(1);
  }
  const { repository, tag } = reference;
  const isKnown = repository.includes('/') || metadataOf(repository, tag) !== undefined;
  if ((isReal || isPublished(reference)) && (isKnown || !isFollowed)) return rewrite(image, NAME);
  const shownName = isKnown ? rewrite(repository, NAME) : rewrite(repository, PLACE);
  const shownTag = tag === 'latest' ? tag : rewrite(tag, { ...PLACE, key: repository });
  if (shownName === repository && shownTag === tag) return image;
  // The digest goes, because it is derived from the name.
  return withoutDigest(image).endsWith(`:${tag}`) ? `${shownName}:${shownTag}` : shownName;
}
