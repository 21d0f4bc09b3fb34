/** Chooses the speed of virtual time, and says when Auto speed overrides it. */
import { t } from '@lingui/core/macro';
import { setAutoSpeed, setSpeed } from '../../actions/time-control.ts';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { rateText } from '../../narration/time-text.ts';
import { useCluster, wantedTime } from '../../state/cluster-store.ts';

const speeds = [0.1, 0.5, 1, 2, 10, 100];

/** `note` says why time does not run at the chosen speed; null if it does. */
export function SpeedMenu({ note }: { note: string | null }) {
  const speed = useCluster((state) => wantedTime(state).speed);
  const isAuto = useCluster((state) => Object.values(wantedTime(state).pace).includes(true));
  const sections = (): MenuSection[] => [
    {
      title: t`Speed`,
      selection: 'single',
      items: [...new Set([...speeds, speed])]
        .sort((a, b) => a - b)
        .map((one) => ({ label: rateText(one), checked: one === speed, onAction: () => setSpeed(one) })),
    },
    {
      selection: 'multiple',
      items: [
        {
          label: t`Auto speed`,
          description: t`Slows down for elections and scheduling, and skips waits`,
          checked: isAuto,
          onAction: () => setAutoSpeed(!isAuto),
        },
      ],
    },
  ];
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
