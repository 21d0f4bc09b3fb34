/** The time bar's speed menu, with Auto speed and Step by step. Its button says when Auto speed overrides the speed. */
import { t } from '@lingui/core/macro';
import { FastForward, SkipBack, SkipForward, Snail } from 'lucide-react';
import type { JSX } from 'react';
import { stepBeat, toggleStepByStep } from '../../actions/step-by-step.ts';
import { setAutoSpeed, setSpeed } from '../../actions/time-control.ts';
import { Menu, type MenuItem, type MenuSection } from '../../components/menu.tsx';
import { rateText } from '../../narration/time-text.ts';
import { type ClusterState, requestedPlayback, useCluster } from '../../state/cluster-store.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { useStories } from '../../state/stories.ts';

const speeds = [0.1, 0.5, 1, 2, 10, 100];

/** Says why time does not run at the chosen speed, or would not if it played. */
function paceNote({ time: { playing, slowed, skipping } }: ClusterState): string | null {
  if (slowed) return t`Slow motion: ${slowed}`;
  if (!skipping) return null;
  return playing ? t`Skipping a wait` : t`Will skip a wait`;
}

function stepItems(disabled: boolean): MenuItem[] {
  return [
    { label: t`Step back`, icon: SkipBack, disabled, onAction: () => void stepBeat('previous') },
    { label: t`Step forward`, icon: SkipForward, disabled, onAction: () => void stepBeat('next') },
  ];
}

interface Props {
  /** Icons replace the words. */
  isTight: boolean;
  /** The menu includes Step back and Step forward, because the bar has no space for them. */
  hasSteps: boolean;
}

export function SpeedMenu({ isTight, hasSteps }: Props): JSX.Element {
  const speed = useCluster((state) => requestedPlayback(state).speed);
  const playing = useCluster((state) => requestedPlayback(state).playing);
  const isAuto = useCluster((state) => Object.values(requestedPlayback(state).pace).includes(true));
  const isSlowed = useCluster(({ time }) => time.slowed !== null);
  // A troubleshooting exercise hides its fault, which stepping would give away.
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const note = useCluster(paceNote);
  const stepByStep = useStories((state) => state.stepByStep);
  const hidden = useHiddenParts((state) => state.hidden);
  const sections = (): MenuSection[] => {
    const autoSpeed = {
      label: t`Auto speed`,
      description: t`Slows down for elections and scheduling, and skips waits`,
      checked: isAuto,
      onAction: () => setAutoSpeed(!isAuto),
    };
    const stepping = {
      label: t`Step by step`,
      description: t`Pause at each step until you press Next`,
      checked: stepByStep,
      onAction: toggleStepByStep,
    };
    return [
      {
        title: t`Speed`,
        selection: 'single',
        items: [...new Set([...speeds, speed])]
          .sort((a, b) => a - b)
          .map((one) => ({ label: rateText(one), checked: one === speed, onAction: () => setSpeed(one) })),
      },
      { selection: 'multiple', items: hidden.includes('story') ? [autoSpeed] : [autoSpeed, stepping] },
      ...(hasSteps && !hidden.includes('history') ? [{ items: stepItems(isWithheld) }] : []),
    ];
  };
  const rate = rateText(speed);
  const isOverridden = playing && note !== null;
  const rateWithNote = note ? `${rate}, ${note}` : rate;
  const text = isOverridden ? note : rateWithNote;
  const override = isTight
    ? { icon: isSlowed ? Snail : FastForward }
    : { children: isSlowed ? t`slow motion` : t`skipping` };
  return (
    <>
      <Menu
        variant="quiet"
        aria-label={t`Speed: ${text}`}
        tooltip={note ?? t`Speed`}
        placement="top start"
        sections={sections}
        chevron={false}
        className="min-w-7 px-1.5! text-small!"
        {...(isOverridden ? override : { children: rate })}
      />
      {!playing && !isTight && <span className="ml-0.5 text-small text-t3">{t`paused`}</span>}
    </>
  );
}
