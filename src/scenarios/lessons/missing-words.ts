/** Something that a world still lacks, and how it is said. */
import { t } from '@lingui/core/macro';

/** Something that is not there yet. */
export interface Missing {
  /** `task`, `manager`: so many more of them; `wish`: something that is there is to be otherwise. */
  kind: 'task' | 'manager' | 'wish';
  count: number;
  /** The machine that it belongs to, or null: wherever it finds a place. */
  on: string | null;
  service: string | null;
  /** What is wished, in Docker's own words where it has some. */
  words: string;
}

/** One of them as a sentence's part, for the outline and for readers. */
export function missingWords({ kind, count, on, service, words }: Missing): string {
  const what =
    kind === 'task'
      ? count === 1
        ? t`one more task of ${{ service: String(service) }}`
        : t`${count} more tasks of ${{ service: String(service) }}`
      : kind === 'manager'
        ? count === 1
          ? t`one more manager`
          : t`${count} more managers`
        : service
          ? `${service}: ${words}`
          : words;
  return on === null ? what : `${on}: ${what}`;
}
