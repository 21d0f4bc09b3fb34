/** The Network view's first level of detail: the diagram of the nodes, and a sidebar with the request. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useDrawings } from '../../state/drawings.ts';
import { sidebarWidth } from '../parts/columns/sidebar-width.ts';
import { useMeasure } from '../shared/measure.ts';
import { ScrollCue } from '../shared/scroll-cue.tsx';
import { ExampleBar } from './example-bar.tsx';
import { layoutNetwork } from './layout.ts';
import { NetworkDiagram } from './network-diagram.tsx';
import { ClientCard, RequestCard } from './request-card.tsx';
import { PhoneControls } from './request-controls.tsx';
import { useViewContext } from './view-context.ts';

/** A lower sidebar leaves out the details of the steps, and a still lower one the steps. */
const MIN_HEIGHT = { details: 350, steps: 300 } as const;

export function RouteLevel(): JSX.Element {
  const { snapshot, shown, subject, stage } = useViewContext();
  const { isStacked, height, width } = stage;
  const space = { ...stage.picture, measure: useMeasure(), clients: isStacked ? 'below' : 'left' } as const;
  const asked = useDrawings();
  const layout = width > 0 ? layoutNetwork(snapshot, shown, subject, asked, space) : null;
  const hidden = layout?.hidden ?? 0;
  const lowSidebarDetail = height >= MIN_HEIGHT.steps ? 'steps' : 'outcome';
  const detail = isStacked || height >= MIN_HEIGHT.details ? 'details' : lowSidebarDetail;
  const cards = (
    <>
      <ExampleBar />
      <RequestCard detail={detail} />
      {layout?.isReduced && <p className="px-2.5 text-small/4 text-t2">{t`Other tasks are not shown.`}</p>}
      {hidden > 0 && (
        <p className="px-2.5 text-small/4 text-t2">
          {plural(hidden, { one: '# more node is not shown.', other: '# more nodes are not shown.' })}
        </p>
      )}
    </>
  );
  return (
    <>
      {!isStacked && (
        <div
          className="flex flex-none flex-col justify-between gap-1.5 pt-9 pb-1"
          style={{ width: stage.sidebar, paddingLeft: sidebarWidth(width).margin }}
        >
          <div className="-m-1 grid min-h-0 gap-1.5 overflow-y-auto p-1 [scrollbar-width:none]">
            {cards}
            <ScrollCue />
          </div>
          <ClientCard isLow={detail === 'outcome'} />
        </div>
      )}
      <div className="relative min-w-0 flex-1 overflow-x-hidden overflow-y-auto [scrollbar-width:none]">
        {layout && <NetworkDiagram layout={layout} />}
        {isStacked && (
          <div className="grid gap-1.5 p-2 pt-0">
            <PhoneControls />
            {cards}
          </div>
        )}
        <ScrollCue />
      </div>
    </>
  );
}
