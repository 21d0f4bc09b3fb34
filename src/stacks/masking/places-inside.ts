/** Opens the images, files and lines of a piece of work, so that a rewrite gets only the places inside them. */
import { exampleFiles } from '../../content/examples/example-files.ts';
import { ProjectFiles } from './file-places.ts';
import { mapImage, repositoryOf } from './image-places.ts';
import { mapLine } from './line-places.ts';
import type { Place, Rewrite } from './place.ts';

export type Placed = readonly [text: string, place: Place];

const builtInFiles = new Set(Object.values(exampleFiles));
/** The actions of a question: a command follows its host, and the others have only names and numbers. */
const HOST_OF_MOVE = /^\S+: /;
const OTHER_MOVE = /^(!|(wait|clients|visitors|request) \S+$)/;

export interface Opening {
  isReal?: boolean | undefined;
  /** Says whether a word of a line is known to be no value. */
  isKnown(word: string): boolean;
}

/** `places` are all those of the work. */
export function opener(places: readonly Placed[], { isReal = false, isKnown }: Opening): (leaf: Rewrite) => Rewrite {
  const textsOf = (kind: Place['kind']): Placed[] => places.filter(([, place]) => place.kind === kind);
  const files = new ProjectFiles(
    textsOf('file').map(([text, { key = '' }]) => [key, text]),
    textsOf('secret').map(([text]) => text),
  );
  const ownImages = new Set(
    textsOf('own-name').flatMap(([text, { key }]) => (key === 'image' ? text.split(',').map(repositoryOf) : [])),
  );
  const followed = new Set(
    textsOf('image').flatMap(([text, { isFollowed }]) => (isFollowed ? repositoryOf(text) : [])),
  );
  return function open(leaf) {
    const outer: Rewrite = (text, place) =>
      leaf(text, place.inside ? { ...place, inside: (inner) => place.inside!(open(inner)) } : place);
    const rewrite: Rewrite = (text, place) => {
      switch (place.kind) {
        case 'image': {
          const repository = repositoryOf(text);
          const isFollowed = place.isFollowed === true || followed.has(repository);
          return mapImage(text, { isOwn: ownImages.has(repository), isFollowed, isReal }, leaf);
        }
        case 'file':
          return builtInFiles.has(text) ? text : files.mapPlaces(text, place, rewrite);
        case 'line': {
          if (place.key === 'move' && OTHER_MOVE.test(text)) return text;
          const host = (place.key === 'move' && HOST_OF_MOVE.exec(text)?.[0]) || '';
          return host + mapLine(text.slice(host.length), place, isKnown, rewrite);
        }
        default:
          return outer(text, place);
      }
    };
    return rewrite;
  };
}

/** Returns a rewrite that changes nothing, and lists each text once for each place that it has. */
export function collectInto(list: Placed[]): Rewrite {
  const seen = new Set<string>();
  const collect: Rewrite = (text, place) => {
    const key = keyOf(text, place);
    if (seen.has(key)) return text;
    seen.add(key);
    list.push([text, place]);
    place.inside?.(collect);
    return text;
  };
  return collect;
}

/** Equal for two texts that are masked alike. */
export function keyOf(text: string, { holder, pieces, inside: _inside, ...flags }: Place): string {
  return `${holder?.kind} ${pieces?.length} ${Object.entries(flags).join()}\0${text}`;
}
