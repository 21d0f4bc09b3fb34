/** Describes a part of a lesson goal that the cluster does not meet yet. */
import { plural } from '@lingui/core/macro';

/** Something that is not there yet. */
export interface UnmetGoal {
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
export function unmetGoalText({ kind, count, on, service, words }: UnmetGoal): string {
  const name = service ?? '';
  const what =
    kind === 'task'
      ? plural(count, { one: `# more ${name} task`, other: `# more ${name} tasks` })
      : kind === 'manager'
        ? plural(count, { one: '# more manager', other: '# more managers' })
        : service
          ? `${service}: ${words}`
          : words;
  return on === null ? what : `${on}: ${what}`;
}
