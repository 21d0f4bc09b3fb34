/** The box of a service or a standalone container: its name, its replica count, its tasks and its volumes. */

import { plural, t } from '@lingui/core/macro';
import { ArrowRight, Database, FolderOpen, X } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { withShownWords } from '../../components/label-in-name.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { heldDataText } from '../../state/held-data.ts';
import { TaskQueue } from '../parts/load-marks.tsx';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { ServiceIcon } from '../parts/task-icon.tsx';
import { useTaskStyle } from '../parts/task-style.ts';
import { firstThatFits, rulerOf } from '../shared/fit-text.ts';
import { boxStyle, type Measure } from '../shared/geometry.ts';
import { objectProps, useEmphasis } from '../shared/objects/object-props.ts';
import { withoutStack } from '../shared/short-names.ts';
import { BoxBody } from './box-body.tsx';
import { BOX, headWidth, ICON_WIDTH, taskAreaOf } from './box-sizes.ts';
import { MARK_PITCH, type Metrics } from './layout/metrics.ts';
import { NetworkMarks, useHighlight } from './network-marks.tsx';
import type { Prominence } from './prominence.ts';
import type { TestMark } from './test-marks.ts';
import type { NetworkInfo, WorkloadInfo } from './workloads.ts';
import './application.css';

interface Props {
  workload: WorkloadInfo;
  rect: Box;
  metrics: Metrics;
  prominence: Prominence;
  measure: Measure;
  /** Its networks. Null where they are drawn as areas. */
  networks: readonly NetworkInfo[] | null;
  hasMarks: boolean;
  isFailing: boolean;
  testMark: TestMark | undefined;
}

export function WorkloadBox(props: Props): JSX.Element {
  const { workload, rect, metrics, prominence, measure, networks, hasMarks, isFailing, testMark } = props;
  const { ref, name, replicas, mounts, hueIndex } = workload;
  const emphasis = useEmphasis(ref);
  const isSelected = emphasis === 'selected';
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isSelected || testMark === 'cause') box.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isSelected, testMark]);
  const highlight = useHighlight(networks);
  const colours = useTaskStyle({ look: isFailing ? 'failed' : 'running', hueIndex }, 'line');
  const { density, boxHeight, volumeHeight } = metrics;
  const marks = (hasMarks && networks) || [];
  const headFits = (fontSize: number, iconWidth: number): boolean =>
    headWidth(workload, fontSize, measure) + marks.length * MARK_PITCH + iconWidth <= rect.w;
  const hasIcon = headFits(SMALL_FONT_SIZE, ICON_WIDTH);
  const hasLargeName = density === 'large' && headFits(BOX.type, hasIcon ? ICON_WIDTH : 0);
  const hasInlineVolume = mounts.length > 0 && volumeHeight === 0;
  // A low box has its tasks beside its name.
  const head = headWidth(workload, SMALL_FONT_SIZE, measure) + marks.length * MARK_PITCH + ICON_WIDTH + BOX.gap;
  const body = taskAreaOf(rect.w, boxHeight, head);
  const facts = [...factsOf(workload, networks ?? []), ...(testMark ? [markText(testMark)] : [])];
  const MarkIcon = testMark === 'cause' ? X : ArrowRight;
  return (
    <div
      ref={box}
      data-workload={name}
      data-prominence={prominence}
      data-emphasis={emphasis}
      data-highlight={highlight?.kind}
      data-failing={isFailing || testMark !== undefined || undefined}
      className="workload"
      style={{ ...boxStyle(rect), ...colours }}
    >
      <div
        data-bare={!body || undefined}
        className="workload-card"
        style={highlight?.kind === 'member' ? { outline: `3px solid ${highlight.colour}` } : undefined}
      >
        <Tooltip content={[name, ...facts].join(' · ')}>
          <button
            type="button"
            {...objectProps(ref)}
            data-prominence={prominence}
            aria-label={withShownWords([name, ...facts].join(', '), withoutStack(workload), replicas?.figure)}
            aria-current={isSelected || undefined}
            className="workload-head"
            style={{
              width: body?.isBeside ? head : '100%',
              height: density === 'tiny' ? boxHeight : BOX.head,
              gap: BOX.gap,
              paddingInline: BOX.padding + 1,
            }}
          >
            {hasIcon && <ServiceIcon {...workload} />}
            <b style={{ fontSize: hasLargeName ? BOX.type : SMALL_FONT_SIZE }}>{withoutStack(workload)}</b>
            {hasInlineVolume && <Database size={SMALL_FONT_SIZE} aria-hidden="true" className="flex-none" />}
            {marks.length > 0 && <NetworkMarks networks={marks} owner={ref} />}
            <span className={`font-bold ${replicas?.isFailing ? 'text-danger' : ''}`}>{replicas?.figure}</span>
          </button>
        </Tooltip>
        {body ? <BoxBody workload={workload} room={body} measure={measure} /> : <TaskQueue tiles={workload.tiles} />}
        {mounts.length > 0 && !hasInlineVolume && <Volumes workload={workload} width={rect.w} measure={measure} />}
      </div>
      {testMark && (
        <span data-test-mark={testMark}>
          <MarkIcon size={10} strokeWidth={4} aria-hidden="true" />
        </span>
      )}
    </div>
  );
}

const markText = (mark: TestMark): string =>
  mark === 'cause' ? t`Fails in the selected experiment` : t`Calls a service that fails in the selected experiment`;

/** The icon and the margins of the volumes' line. */
const VOLUME_TEXT_MARGIN = 31;
const MAX_NAMED_NODES = 8;

function Volumes(props: { workload: WorkloadInfo; width: number; measure: Measure }): JSX.Element {
  const { mounts, stack } = props.workload;
  const { type, source } = mounts[0]!;
  const more = mounts.length > 1 ? ` +${mounts.length - 1}` : '';
  const name = withoutStack({ name: source, stack });
  const Icon = type === 'bind' ? FolderOpen : Database;
  const volumeNames = name ? [t`Volume ${name}`, name] : [t`Anonymous volume`];
  const named = type === 'bind' ? [name] : volumeNames;
  // A local volume does not follow its task, although it is drawn in the service's box.
  const node = useCluster(({ snapshot }) => {
    const leftBehind = (snapshot?.findings ?? []).flatMap((one) =>
      one.code === 'volume-left-behind' ? one.figures : [],
    );
    return leftBehind.find(({ volume }) => mounts.some((mount) => mount.source === volume))?.from;
  });
  const wordings = node
    ? [t`Volume: data left on ${node}`, t`Data left on ${node}`, t`left behind`]
    : [...named, type === 'bind' ? t`Bind mount` : t`Volume`].map((text) => text + more);
  return (
    <span className={`workload-volume ${node ? 'text-danger' : ''}`}>
      <Icon size={SMALL_FONT_SIZE} aria-hidden="true" />
      {firstThatFits(wordings, props.width - VOLUME_TEXT_MARGIN, rulerOf(props.measure, SMALL_FONT_SIZE, 400))}
    </span>
  );
}

/** Lists all facts for the box's tooltip and accessible name, including those that it has no space to show. */
function factsOf({ replicas, image, nodes, mounts, tiles }: WorkloadInfo, networks: readonly NetworkInfo[]): string[] {
  const names = nodes.join(', ');
  const count = nodes.length;
  const where = count > MAX_NAMED_NODES ? plural(count, { one: 'on # node', other: 'on # nodes' }) : t`on ${names}`;
  const stored = mounts.map(({ type, source }) => {
    if (type === 'bind') return t`Bind mount ${source}`;
    return source ? t`Volume ${source}` : t`Anonymous volume`;
  });
  return [
    replicas?.summary ?? t`Standalone container`,
    replicas?.note ?? '',
    count > 0 ? where : '',
    image && t`Image ${image}`,
    ...stored,
    ...tiles.flatMap(({ holds }) => (holds ? heldDataText(holds) : [])),
    ...networks.map(({ name }) => t`Network ${name}`),
  ].filter(Boolean);
}
