/** The Scheduler view: a picture of the story's current decision, or under Details its figures beside the history of the tasks. */
import './scheduler.css';
import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useMemo, useState } from 'react';
import { hasNoRunningManager } from '../../../diagnosis/facts/working-quorum.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { Button } from '../../components/button.tsx';
import { useAskedPanels } from '../../state/asked-panels.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { useFiltered } from '../../state/filter.ts';
import { isCompactView } from '../canvas/compact-view.ts';
import { CommandButton } from '../canvas/controls/command-button.tsx';
import { FilterControl } from '../canvas/controls/filter-control.tsx';
import { useElementSize } from '../canvas/element-size.ts';
import { useFailingServices } from '../canvas/failing-services.ts';
import { ScrollCue } from '../canvas/scroll-cue.tsx';
import { DecisionArrows } from './decision-arrows.tsx';
import { DecisionTable } from './decision-table.tsx';
import { History } from './history.tsx';
import { Picture } from './picture.tsx';
import { ServicePicker } from './service-picker.tsx';
import { StageList } from './stage-list.tsx';
import { useScene } from './use-scene.ts';
import { useSubject } from './use-subject.ts';

/** In a narrower region, the two parts of the view stand one below the other. */
const TWO_COLUMNS = 880;

export default function SchedulerView(): JSX.Element {
  const [root, size] = useElementSize<HTMLDivElement>();
  const snapshot = useCluster((state) => state.snapshot);
  const isWide = size.width >= TWO_COLUMNS;
  const isCompact = isWide && isCompactView(size);
  return (
    <div
      ref={root}
      data-view="scheduler"
      data-compact={isCompact || undefined}
      data-narrow={!isWide || undefined}
      className="flex h-full flex-col overflow-y-auto bg-stage"
    >
      {snapshot &&
        (snapshot.services.length > 0 ? (
          <Scheduling snapshot={snapshot} isWide={isWide} isCompact={isCompact} />
        ) : (
          <NoServices snapshot={snapshot} />
        ))}
      <ScrollCue />
    </div>
  );
}

function Scheduling({
  snapshot,
  isWide,
  isCompact,
}: {
  snapshot: Snapshot;
  isWide: boolean;
  isCompact: boolean;
}): JSX.Element {
  const services = useFiltered((shown) => shown?.services) ?? [];
  const machines = useFiltered((shown) => shown?.machines);
  const nodes = useMemo(() => new Set(machines?.map(({ name }) => name)), [machines]);
  const following = useSubject(snapshot);
  const { subject, isPast, choose } = following;
  const scene = useScene(snapshot, following, nodes);
  const { placement } = scene;
  const [failing] = useFailingServices();
  const [hasDetails, setHasDetails, isHistoryAlone] = useDetails();
  const withId = (wanted?: string | null) => services.find(({ id }) => id === wanted);
  const service = hasDetails
    ? (withId(following.serviceId) ?? withId(scene.serviceId) ?? withId(failing) ?? services[0])
    : withId(placement && scene.serviceId);
  const lines = scene.lines.map((line) => (
    <p key={line} className="px-2 py-1 wrap-anywhere">
      {line}
    </p>
  ));
  return (
    <section
      aria-label={t`Scheduling decision`}
      className={`flex flex-col ${!isWide ? 'flex-none' : hasDetails ? 'min-h-0 flex-1' : 'flex-1'}`}
    >
      <div className="flex flex-none flex-wrap items-center gap-x-2 gap-y-1 border-t border-line px-5 py-1 in-data-compact:py-0.5 phone:px-3">
        {isHistoryAlone ? null : (
          <h2 className="text-large font-semibold wrap-anywhere in-data-compact:text-body">{scene.heading}</h2>
        )}
        <p className="mr-auto text-small text-t2 first-letter:uppercase">
          {hasDetails && service?.updateStatus?.message}
        </p>
        {!isHistoryAlone && <DecisionArrows following={following} />}
        <ServicePicker services={services} shown={service} onChoose={(id) => choose(`service:${id}`)} />
        <Button size="small" aria-pressed={hasDetails} onClick={() => setHasDetails(!hasDetails)}>{t`Details`}</Button>
        <FilterControl />
      </div>
      {hasDetails ? (
        <div className={isWide ? 'flex min-h-0 flex-1' : undefined}>
          {!isHistoryAlone && (
            <div
              // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the table.
              tabIndex={0}
              className={`@container relative px-3 ${isWide ? 'w-1/2 flex-none overflow-y-auto' : 'pb-2'}`}
            >
              {placement ? (
                <DecisionTable
                  placement={placement}
                  hueIndex={scene.waiting[0]?.hueIndex ?? 0}
                  nodes={nodes}
                  isCompact={isCompact}
                />
              ) : (
                lines
              )}
              <p className="px-2 pt-1 text-caption text-t2 in-data-compact:hidden">{t`This view shows what the managers believe. A task listed as Running may already have stopped.`}</p>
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
            <p className="m-auto p-4 font-semibold">{t`No service matches the filter.`}</p>
          )}
        </div>
      ) : (
        <div className={`flex flex-1 gap-2 px-3 pb-2 in-data-compact:pb-1 ${isWide ? '' : 'flex-col-reverse'}`}>
          <div className={isWide ? 'w-[21%] min-w-60 flex-none' : undefined}>
            {placement && subject ? (
              <StageList
                placement={placement}
                stage={subject.stage}
                isPending={scene.isPending}
                onChoose={(stage) => choose(`event:${placement.event.id}`, stage)}
              />
            ) : (
              lines
            )}
          </div>
          <Picture {...scene} snapshot={snapshot} stage={subject?.stage ?? null} isPast={isPast} />
        </div>
      )}
    </section>
  );
}

/** A lesson's step opens the details by asking for one of their tabs. */
function useDetails(): [isOpen: boolean, setIsOpen: (isOpen: boolean) => void, isHistoryAlone: boolean] {
  const panels = useAskedPanels((state) => state.panels);
  const { slot, ranking } = useDrawings();
  const isAsked = slot !== undefined || Boolean(panels?.some((one) => one === 'heartbeats' || one === 'reservations'));
  const [isOpen, setIsOpen] = useState(isAsked);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step has its own list of panels.
  useEffect(() => setIsOpen(isAsked), [isAsked, panels]);
  return [isOpen, setIsOpen, isOpen && slot !== undefined && ranking === undefined];
}

function NoServices({ snapshot }: { snapshot: Snapshot }): JSX.Element {
  const [heading, text, command] = hasNoRunningManager(snapshot)
    ? [t`No manager is running.`, t`The scheduler runs on the leader, so no task is placed or replaced.`]
    : snapshot.nodes.length === 0
      ? [t`There is no swarm yet.`, t`The scheduler runs on a swarm's leader, and chooses a node for each task.`]
      : [
          t`There are no services yet.`,
          t`Create one to see how the scheduler assigns its tasks to nodes.`,
          'docker service create --name web --replicas 4 nginx',
        ];
  return (
    <div className="grid flex-1 place-content-center justify-items-center gap-3 p-5 text-center">
      <p className="text-large font-semibold">{heading}</p>
      <p className="text-t2">{text}</p>
      {command && <CommandButton command={command} />}
    </div>
  );
}
