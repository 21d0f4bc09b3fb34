/** Gives the service the image that was meant. The line has created the service, so it cannot simply be repeated. */
import type { FindingOf } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import { placesOf } from '../line-edits.ts';

export function corrections({ subject, figures }: FindingOf<'task-rejected'>, line: string): Correction[] {
  const { image, similar } = figures;
  if (!similar || !/ (create|update) /.test(line)) return [];
  const repaired = `docker service update --image ${similar} ${subject.name}`;
  const typed = line.includes(image) ? image : image.replace(/:latest$/, '');
  return placesOf(line, typed).map((place) => ({ ...place, repaired }));
}
