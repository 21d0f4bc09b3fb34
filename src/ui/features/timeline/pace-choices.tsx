/** A switch for each change that the pace makes by itself. */
import type { PaceChange } from '../../../protocol/worker-messages.ts';
import { setPace } from '../../actions/time-control.ts';
import { useWorld, wantedTime } from '../../state/world.ts';

const changes: readonly { change: PaceChange; name: string; about: string }[] = [
  {
    change: 'elections',
    name: 'slower around elections',
    about: '×1 while there is no leader, ×0.001 while ballots fly',
  },
  {
    change: 'scheduling',
    name: 'slower when the scheduler decides',
    about: '×0.02 after each decision, up to a speed of ×20',
  },
  { change: 'packets', name: 'slower while a watched packet travels', about: 'in the lens Network' },
  {
    change: 'waiting',
    name: 'faster while something is waited for',
    about: 'ten times, when nothing happens meanwhile',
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
