/** Controls for the simulated clients' request rate. A watched (real) swarm has no such clients. */
import { t } from '@lingui/core/macro';
import { ChevronDown } from 'lucide-react';
import { type JSX, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { duration } from '../../../../diagnosis/words/wording.ts';
import { CLIENT_TIMEOUT_MS } from '../../../../protocol/network-call.ts';
import { chooseRate, runningLoads, switchVisitors, useCanFault } from '../../../actions/quick-actions.ts';
import { USUAL_MAX_RATE } from '../../../actions/rush-plan.ts';
import { Checkbox } from '../../../components/fields.tsx';
import { Popover } from '../../../components/popover.tsx';
import { Slider } from '../../../components/slider.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { useVisitorSwitch } from '../visitors/use-visitors.ts';
import { AssumedCost, RushHourButton, RushHourChoices } from './rush-hour-controls.tsx';

const RATES = [0, 1, 2, 3, 5, 7, 10, 15, 20, 25, 30, 35, 40, 50, 60, 80, 100, 120, 150, USUAL_MAX_RATE];

const rateText = (perSecond: number): string => (perSecond === 0 ? t`Off` : t`${perSecond} req/s`);

const useRate = (): number =>
  useCluster(({ snapshot }) => runningLoads(snapshot).reduce((sum, load) => sum + load.perSecond, 0));

/** Returns the timeouts in use, as text. Saved sessions and experiments bring their own. */
export function useClientTimeout(): string {
  const seconds = useCluster(useShallow(({ snapshot }) => runningLoads(snapshot).map(({ timeout }) => timeout / 1e6)));
  return useMemo(() => [...new Set(seconds)].map(duration).join(', ') || duration(CLIENT_TIMEOUT_MS / 1000), [seconds]);
}

export const visitorsHint = (): string => t`They use the application, and notice what breaks.`;

/** While the slider is in use, its value covers the rate in the card's top corner, which follows only on release. */
const DRAGGED_RATE_CLASSES =
  'pointer-events-none invisible absolute top-1.5 right-2.5 w-20 bg-card text-right leading-6 font-semibold [:is(:active,:focus-visible)+&]:visible';

/** The slider and the rush hour button at the bottom of the Clients card. */
export function ClientControls(): JSX.Element {
  return (
    <div data-control="clients" className="text-small">
      <AssumedCost />
      <div className="mt-0.5 flex items-center gap-1">
        <RateSlider textClassName={DRAGGED_RATE_CLASSES} />
        <RushHourButton className="min-w-25" />
      </div>
    </div>
  );
}

/** Shows the rate, and opens all the clients' controls. */
export function ClientRateButton(): JSX.Element | null {
  const current = rateText(useRate());
  if (!useCanFault()) return null;
  return (
    <Popover
      data-fact
      data-control="clients"
      variant="quiet"
      size="small"
      aria-label={t`Request rate: ${current}`}
      title={t`Request rate`}
      placement="top end"
      className="gap-0.5! px-1.5!"
      content={(close) => <ClientPopoverContent close={close} />}
    >
      {current}
      <ChevronDown size={14} aria-hidden="true" className="-mr-0.5 flex-none" />
    </Popover>
  );
}

function ClientPopoverContent({ close }: { close: () => void }): JSX.Element {
  const timeout = useClientTimeout();
  const canSwitch = useVisitorSwitch() !== null;
  return (
    <div className="grid w-64 grid-cols-1 gap-2 text-small">
      <div>
        <p className="text-t2">{t`Requests to published ports (timeout: ${timeout})`}</p>
        <RateSlider textClassName="w-19 flex-none text-right font-semibold tabular-nums" />
      </div>
      <RushHourChoices onDone={close} />
      {canSwitch && (
        <div className="border-t border-line pt-1">
          <VisitorsCheckbox />
          <p className="text-t2">{visitorsHint()}</p>
        </div>
      )}
    </div>
  );
}

function RateSlider({ textClassName }: { textClassName: string }): JSX.Element {
  const rate = useRate();
  return (
    <div className="flex min-w-0 grow items-center pr-1.5">
      <Slider
        label={t`Request rate`}
        stops={RATES}
        value={rate}
        text={rateText}
        onChoose={(perSecond) => void chooseRate(perSecond)}
        textClassName={textClassName}
      />
    </div>
  );
}

function VisitorsCheckbox(): JSX.Element {
  const isVisiting = useCluster(({ snapshot }) => snapshot?.visitors?.mode === 'visiting');
  return (
    <Checkbox
      checked={isVisiting}
      onChange={(isOn) => void switchVisitors(isOn)}
      className="h-6 gap-2 text-body phone:h-11"
    >
      {t`Visitors`}
    </Checkbox>
  );
}
