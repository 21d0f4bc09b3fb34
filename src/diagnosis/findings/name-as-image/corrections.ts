/** Puts `--name` before the word that Docker took for the image, after removing the service. */
import type { FindingOf } from '../../../protocol/finding.ts';
import type { Correction } from '../../../protocol/line-repair.ts';
import { after, replacing } from '../line-edits.ts';

export const corrections = ({ subject, figures: { image } }: FindingOf<'name-as-image'>, line: string): Correction[] =>
  line.includes(' create ')
    ? after(`docker service rm ${subject.name}`, replacing(line, image, `--name ${image}`))
    : [];
