/** Describes a part of a lesson goal that the cluster does not meet yet. */
import { plural } from '@lingui/core/macro';

/** One part of a goal that is not met yet. */
export interface UnmetGoal {
  /** `task`, `manager`: `count` more of them are needed. `wish`: an existing object has to change. */
  kind: 'task' | 'manager' | 'wish';
  count: number;
  /** The node that it belongs on; null if any node will do. */
  on: string | null;
  service: string | null;
  /** The required state, in Docker's terms where there are any. */
  words: string;
}

/** Returns a phrase for the outline and for screen readers. */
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
