/** Part of `npm run lint`: fails if the engine's code names an image of the catalogue, or it speaks of lessons at all. Tests may. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { imageLibrary } from '../../images/library.ts';
import { namedImages } from './image-names.ts';
import { lessonWords } from './lesson-words.ts';

const sources = readdirSync('src/engine', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !/\.(test|bench)\.ts$/.test(file))
  .map((file) => join('src/engine', file));

const problems = sources.flatMap((file) => {
  const source = readFileSync(file, 'utf8');
  return [
    ...namedImages(source, imageLibrary.repositories).map(
      (name) => `${file} names the image ${name}. Ask the ImageLibrary instead.`,
    ),
    ...lessonWords(source).map(
      ({ line, word }) => `${file}:${line} says “${word}”. A lesson reaches the engine only through ordinary inputs.`,
    ),
  ];
});
for (const problem of problems) console.error(problem);
console.log(`images and lessons: ${problems.length} in ${sources.length} files of the engine`);
process.exitCode = problems.length === 0 ? 0 : 1;
