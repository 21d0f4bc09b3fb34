/** Replaces the credentials in a lesson's commands and files, and wherever its text or its goals repeat them. */
import { Placeholders } from '../../stacks/masking/masks.ts';
import { PrivateValues } from '../../stacks/masking/private-values.ts';
import { movesOf } from '../format/lesson.ts';
import { readLessonFile } from '../format/lesson-formats.ts';
import { parseMove } from '../format/move.ts';

/**
 * Other words stay. Only a cluster that has run the commands can tell a value from a name, and the author has written
 * them for students. Throws `BadLesson`.
 */
export function withoutCredentials(file: string): string {
  const { start, setup = [], steps } = readLessonFile(file, '');
  const moves = [...setup.map(parseMove), ...steps.flatMap(movesOf)];
  const commands = moves.flatMap((move) => (move.kind === 'command' ? move.command : []));
  // The placeholders that the file has already must not be given out again.
  const given = file.match(/placeholder\d+/g);
  const values = new PrivateValues({ files: start.files, commands, given });
  const kept = [...values.found].flatMap(([value, { isCredential }]) => (isCredential ? [] : value));
  return values.mask(file, new Placeholders().for(values, new Set(kept)), 'echo');
}
