/** The Scheduler view draws one decision on the nodes or, under Details, shows its table and the task history. */
import { useHasToolsInCorner } from '../shared/tools/use-tools-corner.ts';
import './scheduler.css';
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useMemo, useState } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';
import { useIsPhone } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { filterSnapshot, useFilter } from '../../state/filter.ts';
import { useRequestedPanels } from '../../state/requested-panels.ts';
import { sidebarWidth } from '../parts/columns/sidebar-width.ts';
import { useStage } from '../parts/columns/use-stage.ts';
import { isCompactView } from '../shared/compact-view.ts';
import { FilterControl } from '../shared/controls/filter-control.tsx';
import { useElementSize } from '../shared/element-size.ts';
import { useFailingServices } from '../shared/failing-services.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { useCutStripHeight } from '../shared/tools/cut-strip.tsx';
import { DecisionArrows } from './decision-arrows.tsx';
import { DecisionTable } from './decision-table.tsx';
import { Explanation, GeneralRule, Heading } from './explanation.tsx';
import { History } from './history.tsx';
import { type Placement, rankText } from './placement.ts';
import { SchedulerDiagram } from './scheduler-diagram.tsx';
import { ServicePicker } from './service-picker.tsx';
import { useSubject } from './use-subject.ts';
import { useThrottledSnapshot } from './use-throttled-snapshot.ts';

/** In a narrower stage, the two parts of the details stand one below the other. */
const TWO_COLUMNS_WIDTH = 880;
/** In a narrower stage, the controls have shorter labels. */
const FULL_LABELS_WIDTH = 1150;
/** The controls' distance from the right edge. It grows while the Tools button shows a broken invariant there. */
const CORNER = { usual: 14, besideTools: 44 } as const;

export default function SchedulerView(): JSX.Element | null {
  const snapshot = useThrottledSnapshot();
  return snapshot && <LoadedView snapshot={snapshot} />;
}

function LoadedView({ snapshot }: { snapshot: Snapshot }): JSX.Element {
  const filter = useFilter(({ text }) => text);
  const shown = filterSnapshot(snapshot, filter);
  const { services, machines } = shown;
  const nodes = useMemo(() => new Set(machines.map(({ name }) => name)), [machines]);
  const [root, stage] = useStage(machines.length);
  const [controls, controlsSize] = useElementSize<HTMLDivElement>();
  const isPhone = useIsPhone();
  const state = useSubject(snapshot);
  const { placement, choose } = state;
  const [failing] = useFailingServices();
  const [hasDetails, setHasDetails, isHistoryAlone] = useDetails();
  const withId = (wanted?: string | null) => services.find(({ id }) => id === wanted);
  // The details need a service: the chosen one, or else the decision's, a failing one, or the first.
  const service = hasDetails
    ? (withId(state.serviceId) ?? withId(placement?.serviceId) ?? withId(failing) ?? services[0])
    : withId(placement?.serviceId);
  // The details leave space for the strip that lists cut links, because they do not draw a partition themselves.
  const stripHeight = useCutStripHeight();
  const isWide = stage.width >= TWO_COLUMNS_WIDTH;
  const isCompact = isWide && isCompactView(stage);
  const right = useHasToolsInCorner() ? CORNER.besideTools : CORNER.usual;
  const corner = isPhone ? 0 : controlsSize.width + right;
  const explanation = (
    <Explanation snapshot={snapshot} state={state} isBrief={!stage.isStacked && stage.height < 280} />
  );
  return (
    <section
      ref={root}
      aria-label={t`Scheduling decision`}
      data-view="scheduler"
      data-compact={isCompact || undefined}
      className="relative flex h-full flex-col bg-stage"
      style={{ paddingBottom: hasDetails ? stripHeight : 0 }}
    >
      <div
        ref={controls}
        className={`absolute top-0 z-10 flex items-center gap-x-1 rounded-control phone:static phone:order-1 phone:flex-wrap phone:justify-end phone:gap-0 phone:px-1 ${stage.isStacked ? 'bg-stage' : ''}`}
        style={{ right }}
      >
        {snapshot.services.length > 0 && (
          <ServicePicker services={services} shown={service} onChoose={(id) => choose(`service:${id}`)} />
        )}
        {!isHistoryAlone && <DecisionArrows state={state} isWide={stage.width >= FULL_LABELS_WIDTH} />}
        <Button
          variant="quiet"
          size="small"
          aria-pressed={hasDetails}
          onClick={() => setHasDetails(!hasDetails)}
        >{t`Details`}</Button>
        <FilterControl hasLabel={false} />
      </div>
      {hasDetails ? (
        <>
          <div
            className="flex min-h-6 flex-none flex-wrap items-center gap-x-3 pl-5 wrap-anywhere"
            style={{ paddingRight: corner }}
          >
            {!isHistoryAlone && <Heading state={state} />}
            <p className="text-small text-t2 first-letter:uppercase">{service?.updateStatus?.message}</p>
          </div>
          <div className={`min-h-0 flex-1 ${isWide ? 'flex' : 'overflow-y-auto'}`}>
            {!isHistoryAlone && (
              <div
                // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table.
                tabIndex={0}
                className={`@container relative px-5 text-small ${isWide ? 'w-1/2 flex-none overflow-y-auto' : 'pb-2'}`}
              >
                {placement ? (
                  <DecisionDetails placement={placement} nodes={nodes} />
                ) : (
                  <GeneralRule snapshot={snapshot} state={state} />
                )}
                <p className="pt-1 text-t2 in-data-compact:hidden">{t`This view shows what the managers believe. A task listed as Running may already have stopped.`}</p>
              </div>
            )}
            {service ? (
              <History
                service={service}
                nodes={nodes}
                isFiltered={nodes.size < snapshot.machines.length}
                isWide={isWide}
                isCompact={isCompact && !isHistoryAlone}
              />
            ) : (
              <p className="m-auto p-4 font-semibold">
                {filter ? t`No service matches the filter.` : t`There are no services yet.`}
              </p>
            )}
            {!isWide && <ScrollCue />}
          </div>
        </>
      ) : (
        <div className="flex min-h-0 flex-1">
          {!stage.isStacked && (
            <div
              className="flex-none overflow-y-auto pt-0.5 pr-0.5 pb-1 [scrollbar-width:none]"
              style={{ width: stage.sidebar, paddingLeft: sidebarWidth(stage.width).margin }}
            >
              {explanation}
              <ScrollCue />
            </div>
          )}
          <div className="relative min-w-0 flex-1 overflow-x-hidden overflow-y-auto [scrollbar-width:none]">
            {stage.width > 0 && (
              <SchedulerDiagram snapshot={snapshot} shown={shown} state={state} stage={stage} controlsWidth={corner} />
            )}
            {stage.isStacked && <div className="p-2 pt-0.5">{explanation}</div>}
            <ScrollCue />
          </div>
        </div>
      )}
    </section>
  );
}

function DecisionDetails({ placement, nodes }: { placement: Placement; nodes: ReadonlySet<string> }): JSX.Element {
  const { error, event, isPreassigned } = placement;
  return (
    <>
      <div className="flex items-center justify-between gap-2 text-small in-data-compact:text-small/3.5">
        {error ? <p className="font-mono text-small text-danger">{error}</p> : <p>{rankText(placement)}</p>}
        <Button size="small" onClick={() => useCluster.getState().select(`event:${event.id}`)}>
          {t`Show the event`}
        </Button>
      </div>
      {(error || !isPreassigned) && <DecisionTable placement={placement} nodes={nodes} />}
    </>
  );
}

/**
 * A lesson's step opens the details by asking for one of their tabs, or for the `slot` drawing. `isHistoryAlone` hides
 * the decision's table, for a step that is about slots and not about the ranking.
 */
function useDetails(): [isOpen: boolean, setIsOpen: (isOpen: boolean) => void, isHistoryAlone: boolean] {
  const panels = useRequestedPanels((state) => state.panels);
  const { slot, ranking } = useDrawings();
  const isAsked = slot !== undefined || Boolean(panels?.some((one) => one === 'heartbeats' || one === 'reservations'));
  const [isOpen, setIsOpen] = useState(isAsked);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step has its own list of panels.
  useEffect(() => setIsOpen(isAsked), [isAsked, panels]);
  return [isOpen, setIsOpen, isOpen && slot !== undefined && ranking === undefined];
}
