/**
 * Notices that the learner has mistyped the image in one of a step's commands. The goals alone can miss that: Docker
 * accepts any name, a service exists before its tasks fail, and an unknown image runs as a stand-in.
 */
import { t } from '@lingui/core/macro';
import { familiarRepository, parseImageReference, withoutDigest } from '../../docker/image-reference.ts';
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

const SETS_IMAGE = /\bservice\s+(create\b|update\b.*\s--image\b)/;

function repositoryOf(image: string): string {
  const reference = parseImageReference(image);
  return reference ? familiarRepository(reference) : '';
}

/**
 * Returns a function that gives the hint for a mistyped image, or null. Only the name counts, because tags that differ
 * by one character are different versions. A service that still has its image from `start` is not judged.
 */
export function mistypedImageHints(commands: readonly string[], start: Snapshot): (now: Snapshot) => string | null {
  const lines = commands.filter((line) => SETS_IMAGE.test(line)).map((line) => line.split(/[\s='"]+/));
  if (lines.length === 0) return () => null;
  const imagesBefore = new Map(start.services.map(({ name, image }) => [name, image]));
  return ({ services }) => {
    for (const service of services) {
      const { name } = service;
      if (imagesBefore.get(name) === service.image) continue;
      // The service's name is left out once, because it is often spelt like the image.
      const words = lines.flatMap((line) => (line.includes(name) ? line.toSpliced(line.indexOf(name), 1) : []));
      const [typed, repositories] = [repositoryOf(service.image), words.map(repositoryOf)];
      const [similar] = repositories.includes(typed) ? [] : suggestSpellings(typed, repositories);
      if (!similar) continue;
      const [image, meant] = [withoutDigest(service.image), words[repositories.lastIndexOf(similar)]!];
      return t`The image of ${name} is ${image}, not ${meant}. If the command still waits, press Ctrl+C. Then run \`docker service update -d --image ${meant} ${name}\` on a manager.`;
    }
    return null;
  };
}
