/** Chooses the speed of virtual time, and says when Auto speed overrides it. */
import { t } from '@lingui/core/macro';
import type { PaceChange } from '../../../protocol/worker-messages.ts';
import { setPace, setSpeed } from '../../actions/time-control.ts';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { rateText } from '../../narration/time-text.ts';
import { useCluster, wantedTime } from '../../state/cluster-store.ts';

const speeds = [0.001, 0.01, 0.1, 0.5, 1, 2, 10, 100, 1000];

/** `note` says why time does not run at the chosen speed; null if it does. */
export function SpeedMenu({ note }: { note: string | null }) {
  const speed = useCluster((state) => wantedTime(state).speed);
  const pace = useCluster((state) => wantedTime(state).pace);
  const sections = (): MenuSection[] => {
    const changes: [PaceChange, string][] = [
      ['elections', t`Slow down for elections`],
      ['scheduling', t`Slow down for scheduling`],
      ['waiting', t`Skip waits`],
    ];
    return [
      {
        title: t`Speed`,
        selection: 'single',
        items: speeds.map((one) => ({ label: rateText(one), checked: one === speed, onAction: () => setSpeed(one) })),
      },
      {
        title: t`Auto speed`,
        selection: 'multiple',
        items: changes.map(([change, label]) => ({
          label,
          checked: pace[change],
          onAction: () => setPace(change, !pace[change]),
        })),
      },
    ];
  };
  const text = note ?? rateText(speed);
  return (
    <Menu
      variant="quiet"
      aria-label={t`Speed: ${text}`}
      placement="top start"
      sections={sections}
      chevron={note === null}
      className="min-w-6 shrink! px-1!"
    >
      <span
        className={
          note ? 'line-clamp-2 text-left text-caption/3.5 font-semibold whitespace-normal text-accent' : 'truncate'
        }
      >
        {text}
      </span>
    </Menu>
  );
}
