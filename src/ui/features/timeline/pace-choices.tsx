/** A switch for each change that the pace makes by itself. */
import { t } from '@lingui/core/macro';
import type { PaceChange } from '../../../protocol/worker-messages.ts';
import { setPace } from '../../actions/time-control.ts';
import { useWorld, wantedTime } from '../../state/world.ts';

const changes: readonly { change: PaceChange; name: string; about: string }[] = [
  {
    change: 'elections',
    name: t`slower around elections`,
    about: t`×1 while there is no leader, ×0.001 while ballots fly`,
  },
  {
    change: 'scheduling',
    name: t`slower when the scheduler decides`,
    about: t`×0.02 after each decision, up to a speed of ×20`,
  },
  { change: 'packets', name: t`slower while a watched packet travels`, about: t`in the lens Network` },
  {
    change: 'waiting',
    name: t`faster while something is waited for`,
    about: t`ten times, when nothing happens meanwhile`,
  },
];

/** Also in the help, for a phone. */
export function PaceChoices() {
  const pace = useWorld((state) => wantedTime(state).pace);
  return changes.map(({ change, name, about }) => (
    <label key={change} className="flex items-start gap-3 py-[6px] max-[720px]:min-h-11">
      <input
        type="checkbox"
        checked={pace[change]}
        onChange={(event) => setPace(change, event.target.checked)}
        className="mt-[2px] size-4 flex-none accent-(--t1)"
      />
      <span>
        {name}
        <span className="block text-caption text-t2">{about}</span>
      </span>
    </label>
  ));
}
