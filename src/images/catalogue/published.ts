/**
 * Which images the public registries have, and what they expose and run.
 *
 * Simplified: a repository outside the catalogue exists as a stand-in, unless its name says otherwise (`nosuch`,
 * `doesnotexist`, `missing` ...). So does every tag. A name or tag that is one edit away from a well-known one does not.
 */

import type { ImageContent } from '../../engine/runtime/image-library.ts';
import { familiarName, type ImageReference } from '../../engine/runtime/registry.ts';
import { saysAbsent } from '../../lib/says-absent.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import { exampleImage } from './example-images.ts';
import { metadataOf } from './metadata.ts';
import { meantImage } from './spelling.ts';

/** The metadata of an unknown image. */
const UNKNOWN = {
  exposed: ['80/tcp'],
  entrypoint: [],
  command: ['serve'],
  volumes: [],
  env: [],
  user: '',
  stopSignal: '',
  sizeBytes: 60_000_000,
};

/** Tags that a team may give to its own image, but that no well-known image has. */
const UNPUBLISHED_TAG = /(^|[-_.])(bad|bogus|broken|fake|invalid|nope|oops|typo|unknown|wrong)(tag|version)?($|[-_.])/i;

/** No database has had so many minor or patch releases. */
const UNREACHED_RELEASE = /^\d+(\.\d+)?\.(9\d|\d{3,})\b/;
const DATABASE_PROGRAM = /^(postgres|mysql|redis)$/;

export function isPublished(
  { repository, tag }: Pick<ImageReference, 'repository' | 'tag'>,
  earlier: EarlierRules = [],
): boolean {
  if (saysAbsent(repository) || saysAbsent(tag) || meantImage({ repository, tag })) return false;
  const known = metadataOf(repository);
  const isDatabase = DATABASE_PROGRAM.test(known?.program ?? '');
  if (isDatabase && UNREACHED_RELEASE.test(tag) && !earlier.includes('standInCode')) return false;
  // A longer number is a date.
  const major = Number(/^v?(\d{1,4})\b/.exec(tag)?.[1] ?? 0);
  return !known || (!UNPUBLISHED_TAG.test(tag) && major <= known.lastMajor);
}

export function contentOf(reference: ImageReference): ImageContent {
  const entry = metadataOf(reference.repository, reference.tag) ?? UNKNOWN;
  return {
    sizeBytes: entry.sizeBytes,
    exposed: [...entry.exposed],
    entrypoint: [...entry.entrypoint],
    command: [...entry.command],
    volumes: [...entry.volumes],
    ...(entry.env.length > 0 && { env: entry.env }),
    ...(entry.user !== '' && { user: entry.user }),
    ...(entry.stopSignal !== '' && { stopSignal: entry.stopSignal }),
    ...exampleImage(familiarName(reference)),
  };
}
