/** Finds the well-known image that a reference may be a typo of. */

import { familiarRepository, parseImageReference } from '../../docker/image-reference.ts';
import { missingImageIn } from '../../docker/pull-failure.ts';
import { meantImage } from '../../images/catalogue/spelling.ts';

export function similarImage(text: string): string | undefined {
  const reference = parseImageReference(text);
  const meant = reference && meantImage({ repository: familiarRepository(reference), tag: reference.tag ?? 'latest' });
  return meant?.replace(/:latest$/, '');
}

/** Returns the well-known image that was probably meant by the one that a task's error calls missing. */
export const imageMeantIn = (error: string): string | undefined => similarImage(missingImageIn(error) ?? '');
