import { expect, test } from 'vitest';
import { imageOf, parseReference } from '../../engine/runtime/registry.ts';
import { clients } from '../../lib/clients/catalogue.ts';
import { SMALL_COMMANDS } from '../busybox/small-commands.ts';
import { imageLibrary } from '../library.ts';
import { findProgram } from './find-program.ts';

const images = imageLibrary.repositories.map((name) => imageOf(imageLibrary, parseReference(name)!));

test('some image is known to have each simulated command', () => {
  const isListed = (word: string): boolean =>
    images.some((image) => {
      const found = findProgram({ image, config: { env: [], mounts: [] }, earlier: [] }, word);
      return found.kind === 'tool' && found.isCertain;
    });
  const unlisted = [...Object.keys(SMALL_COMMANDS), ...clients.keys()].filter((word) => !isListed(word));
  // Two are the shell's own. Only Confluent's Kafka has the third, and only older versions have the last.
  expect(unlisted.sort()).toEqual([':', '[[', 'kafka-topics', 'mongo']);
});
