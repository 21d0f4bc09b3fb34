/** The menu in the Overview's corner: multiple selection, the map's zoom, layers, drawings and the invariants. */

import { t } from '@lingui/core/macro';
import { Lasso, Layers, Maximize, ShieldAlert, ShieldCheck, SlidersHorizontal, ZoomIn, ZoomOut } from 'lucide-react';
import { type JSX, useEffect, useRef, useState } from 'react';
import type { Drawing } from '../../../../course/format/page-parts.ts';
import type { CheckView } from '../../../../protocol/snapshot.ts';
import { lazyWithRetry } from '../../../components/lazy.tsx';
import { Menu, type MenuItem, type MenuSection } from '../../../components/menu.tsx';
import { AnchoredPopover } from '../../../components/popover.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { toggleDrawing, useDrawings } from '../../../state/drawings.ts';
import { useLayers } from '../../../state/layers.ts';
import { toggleTool, useTools } from '../../../state/tools.ts';
import { labelKeys } from '../zones.ts';

const InvariantList = lazyWithRetry(() => import('./invariant-list.tsx'));
const LayerSwitches = lazyWithRetry(() => import('./layer-switches.tsx'));

const countOf = (checks: readonly CheckView[] = [], state: CheckView['state']): number =>
  checks.filter((check) => check.state === state).length;

export default function ToolsMenu(): JSX.Element | null {
  const isOverview = useCluster(({ view, snapshot }) => view === 'cluster' && !snapshot?.followed);
  const button = useRef<HTMLButtonElement>(null);
  const [showsInvariants, setShowsInvariants] = useState(false);
  const [showsLayers, setShowsLayers] = useState(false);
  const broken = useCluster(({ snapshot }) => countOf(snapshot?.checks, 'broken'));
  const bugs = useCluster(({ snapshot }) =>
    countOf(
      snapshot?.checks?.filter(({ isExpected }) => !isExpected),
      'broken',
    ),
  );
  // A violation that no experiment explains stops time, so its explanation opens by itself.
  useEffect(() => {
    if (bugs > 0) setShowsInvariants(true);
  }, [bugs]);
  // The other views have controls of their own in that corner, and a followed request may have a node there.
  if (!isOverview && broken === 0) return null;
  return (
    <>
      <Menu
        ref={button}
        variant={broken > 0 ? 'danger' : 'quiet'}
        icon={broken > 0 ? ShieldAlert : SlidersHorizontal}
        aria-label={t`Tools`}
        size="small"
        data-control="tools"
        placement="bottom end"
        // On a phone it stands among the caption's controls, and gives way to a lesson's text as they do. If the step
        // has no caption, it takes a row of its own.
        className="absolute top-0 right-3.5 z-10 phone:-top-12 phone:[[data-promises]~*_&]:-top-24 phone:right-auto phone:left-2 phone:order-first phone:self-start phone:in-data-reading:hidden phone:in-data-[hidden~=caption]:static phone:in-data-[hidden~=tools]:hidden"
        sections={() => [
          ...toolSections(),
          { items: layerItems(() => setShowsLayers(true)) },
          drawingSection(),
          { items: invariantItems(() => setShowsInvariants(true)) },
        ]}
      />
      {showsLayers && button.current && (
        <AnchoredPopover
          anchor={button.current}
          title={t`Layers`}
          placement="bottom end"
          onClose={() => setShowsLayers(false)}
        >
          <LayerSwitches isColumn />
        </AnchoredPopover>
      )}
      {showsInvariants && button.current && (
        <AnchoredPopover
          anchor={button.current}
          title={t`Invariants`}
          placement="bottom end"
          onClose={() => setShowsInvariants(false)}
        >
          <InvariantList />
        </AnchoredPopover>
      )}
    </>
  );
}

function toolSections(): MenuSection[] {
  // `move` exists only while a large cluster is shown as a zoomable map, and `view.k` is its zoom factor.
  const { move, view } = useTools.getState();
  const select = {
    label: t`Select several`,
    description: t`Or Shift-click nodes and tasks`,
    icon: Lasso,
    shortcut: 'L',
    onAction: () => toggleTool('lasso'),
  };
  const zoom: MenuItem[] = [];
  if (move) zoom.push({ label: t`Zoom in`, icon: ZoomIn, shortcut: '+', onAction: () => move.zoomBy(2) });
  if (move && view.k > 1)
    zoom.push(
      { label: t`Zoom out`, icon: ZoomOut, shortcut: '-', onAction: () => move.zoomBy(0.5) },
      { label: t`Show all`, icon: Maximize, shortcut: '0', onAction: move.showAll },
    );
  return [{ items: [select, ...zoom] }];
}

function layerItems(onAction: () => void): MenuItem[] {
  const hasLayers = useLayers.getState().canSwitch && useCluster.getState().view === 'cluster';
  return hasLayers ? [{ label: t`Layers…`, icon: Layers, onAction }] : [];
}

function drawingSection(): MenuSection {
  const { snapshot, view } = useCluster.getState();
  if (!snapshot || view !== 'cluster') return { items: [] };
  const requested = useDrawings.getState();
  const item = (label: string, name: Drawing, subject = ''): MenuItem => ({
    label,
    checked: requested[name] === subject,
    onAction: () => toggleDrawing(name, subject),
  });
  const zones = labelKeys(snapshot).map((key) => item(t`Frame the nodes by ${key}`, 'zone', key));
  // The map has no room for these.
  const hasCards = !useTools.getState().move;
  return {
    selection: 'multiple',
    items: [
      ...zones,
      ...(hasCards && snapshot.quorum ? [item(t`Look inside the leader`, 'leader')] : []),
      ...(hasCards && snapshot.cluster ? [item(t`Show certificates`, 'certificate')] : []),
    ],
  };
}

function invariantItems(onAction: () => void): MenuItem[] {
  const checks = useCluster.getState().snapshot?.checks;
  if (!checks) return [];
  const total = checks.length - countOf(checks, 'idle');
  const holding = total - countOf(checks, 'broken');
  const danger = holding < total;
  return [
    {
      id: 'invariants',
      label: t`Invariants: ${holding} of ${total}`,
      icon: danger ? ShieldAlert : ShieldCheck,
      danger,
      onAction,
    },
  ];
}
