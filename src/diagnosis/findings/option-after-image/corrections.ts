/** Moves the option before the image, after removing what the line has created. */
import type { FindingOf } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import { after, movingBeforeImage } from '../line-edits.ts';

export function corrections({ subject, figures }: FindingOf<'option-after-image'>, line: string): Correction[] {
  // The finding begins anew when the service is scaled, perhaps with the same option.
  if (!/ (create|run) /.test(line)) return [];
  const removal = figures.container ? `docker rm -f ${figures.container}` : `docker service rm ${subject.name}`;
  return after(removal, movingBeforeImage(line, figures.option));
}
