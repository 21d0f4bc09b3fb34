/** The buttons that begin and end a rush hour: client traffic that deliberately overloads one service. */

import { t } from '@lingui/core/macro';
import { TrendingUp } from 'lucide-react';
import { type JSX, useEffect, useId, useState } from 'react';
import { countsOf } from '../../../../diagnosis/assessment/assess.ts';
import { hasNoRunningManager } from '../../../../diagnosis/assessment/quorum.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { ProxiedRoute } from '../../../../protocol/web-route.ts';
import { rushHourIn } from '../../../actions/quick-actions.ts';
import { beginRushHour, endRushHour, findProxiedRoutes } from '../../../actions/rush-hour.ts';
import {
  costMsOf,
  planRushHour,
  type RushObstacle,
  type RushPlan,
  type RushTarget,
  rushTargets,
} from '../../../actions/rush-plan.ts';
import { Button } from '../../../components/button.tsx';
import { AnchoredPopover } from '../../../components/popover.tsx';
import { singlePress } from '../../../components/single-press.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useShortNames } from '../task-names.ts';

/** Toggles the rush hour. It opens a popover instead if there is a service to choose or an obstacle to explain. */
export function RushHourButton({ onDone, className }: { onDone?: () => void; className?: string }): JSX.Element {
  const isOn = useCluster(({ snapshot }) => rushHourIn(snapshot) !== undefined);
  const [anchor, setAnchor] = useState<Element | null>(null);
  const close = (): void => setAnchor(null);
  const press = async (button: Element): Promise<void> => {
    const before = useCluster.getState();
    const rushHour = rushHourIn(before.snapshot);
    const proxied = rushHour ? [] : await findProxiedRoutes();
    const { snapshot, sessionNumber } = useCluster.getState();
    if (!snapshot || sessionNumber !== before.sessionNumber) return;
    const [only, second] = rushTargets(snapshot, proxied);
    // With exactly one possible target, this is its plan (an object) or what prevents one (a string).
    const plan = only && !second && planRushHour(snapshot, only);
    if (rushHour) void endRushHour(rushHour);
    else if (typeof plan === 'object') void beginRushHour(plan);
    else setAnchor(button);
    onDone?.();
  };
  return (
    <>
      <Button
        {...singlePress}
        size="small"
        icon={isOn ? undefined : TrendingUp}
        tooltip={
          isOn ? t`Lowers the rate again. The replicas stay.` : t`Sends more requests than a service can answer.`
        }
        className={className}
        onClick={({ currentTarget }) => void press(currentTarget)}
      >
        {isOn ? t`End rush hour` : t`Rush hour`}
      </Button>
      {anchor && (
        <AnchoredPopover anchor={anchor} title={t`Rush hour`} placement="top start" onClose={close}>
          <RushHourChoices onDone={close} />
        </AnchoredPopover>
      )}
    </>
  );
}

export function RushHourChoices({ onDone }: { onDone: () => void }): JSX.Element | null {
  const snapshot = useCluster((state) => state.snapshot);
  const proxied = useProxiedRoutes();
  if (!snapshot || !proxied) return null;
  const targets = rushTargets(snapshot, proxied);
  return (
    <div className="grid w-64 grid-cols-1 gap-2 text-small">
      {rushHourIn(snapshot) ? (
        <>
          <AssumedCost />
          <RushHourButton onDone={onDone} />
        </>
      ) : targets.length > 0 ? (
        targets.map((target) => (
          <ServiceChoice key={target.service.id} snapshot={snapshot} target={target} onDone={onDone} />
        ))
      ) : (
        <p className="text-t2">
          {hasNoRunningManager(snapshot)
            ? planText('no-leader')
            : t`Rush hour needs a service with a published web port.`}
        </p>
      )}
    </div>
  );
}

/** Returns null until the routes are known. They are found again when the number of running services changes. */
function useProxiedRoutes(): readonly ProxiedRoute[] | null {
  const [routes, setRoutes] = useState<readonly ProxiedRoute[] | null>(null);
  const running = useCluster(
    ({ snapshot }) => snapshot?.services.filter((service) => countsOf(snapshot, service).count > 0).length,
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: a service that starts may be a proxy's application.
  useEffect(() => {
    let isCurrent = true;
    void findProxiedRoutes().then((found) => isCurrent && setRoutes(found));
    return () => {
      isCurrent = false;
    };
  }, [running]);
  return routes;
}

function ServiceChoice({
  snapshot,
  target,
  onDone,
}: {
  snapshot: Snapshot;
  target: RushTarget;
  onDone: () => void;
}): JSX.Element {
  const id = useId();
  const plan = planRushHour(snapshot, target);
  const service = useShortNames()(target.service.name);
  const begin = (): void => {
    if (typeof plan === 'object') void beginRushHour(plan);
    onDone();
  };
  return (
    <div>
      <Button
        icon={TrendingUp}
        disabled={typeof plan === 'string'}
        aria-describedby={id}
        className="flex! w-full"
        onClick={begin}
      >
        <span className="truncate">{t`Rush hour for ${service}`}</span>
      </Button>
      <p id={id} className="mt-0.5 text-t2">
        {planText(plan)}
      </p>
    </div>
  );
}

function planText(plan: RushPlan | RushObstacle): string {
  if (plan === 'no-task') return t`The service has no running task.`;
  if (plan === 'no-leader') return t`Rush hour updates the service, which needs a quorum and a leader.`;
  if (plan === 'too-fast') return t`The service can answer more than the clients can send.`;
  const { serviceRate: perSecond, costMs } = plan;
  return t`${perSecond} req/s, assuming ${costMs} ms of CPU each`;
}

/** Shows the CPU time per request that the running rush hour assumes. */
export function AssumedCost(): JSX.Element | null {
  const service = useCluster(({ snapshot }) => rushHourIn(snapshot)?.service);
  const costMs = useCluster(({ snapshot }) => {
    const row = service && snapshot?.services.find(({ name }) => name === service);
    return snapshot && row ? costMsOf(snapshot, row) : 0;
  });
  if (!service || costMs === 0) return null;
  return (
    <p
      className="text-small tracking-tight text-t3"
      data-hint={t`Rush hour assumes that a request to ${service} takes ${costMs} ms of CPU time.`}
    >
      {t`Assumed: ${costMs} ms per request`}
    </p>
  );
}
