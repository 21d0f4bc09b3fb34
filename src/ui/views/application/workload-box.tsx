/** The box of a service or a standalone container: name, replicas, image and nodes, with its volumes below it. */
import { plural, t } from '@lingui/core/macro';
import { ArrowRight, Database, FolderOpen, X } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { Tooltip } from '../../components/tooltip.tsx';
import { serviceIdentity } from '../../look/identity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { conditionNote } from '../canvas/node-condition.ts';
import { NodeSymbol } from '../canvas/node-symbol.tsx';
import { objectProps } from '../canvas/objects/object-props.ts';
import { withoutStack } from '../canvas/short-names.ts';
import { countFont, countWidthOf, looks, marksWidth, spaceBesideName } from './box-sizes.ts';
import { fitName } from './fit-name.ts';
import { type Font, firstThatFits, fitText, onTwoLines, textWidth } from './fit-text.ts';
import { metricsOf } from './layout/metrics.ts';
import type { Density, Rect } from './layout/types.ts';
import { NetworkMarks, useHighlight } from './network-marks.tsx';
import type { Prominence } from './prominence.ts';
import { rectStyle } from './rect-style.ts';
import { inOneLine } from './task-news.ts';
import type { TestMark } from './test-marks.ts';
import { WorkloadLoad } from './workload-load.tsx';
import type { NetworkInfo, WorkloadInfo } from './workloads.ts';

interface Props {
  workload: WorkloadInfo;
  rect: Rect;
  density: Density;
  prominence: Prominence;
  /** Its networks. Null where they are drawn as areas. */
  networks: readonly NetworkInfo[] | null;
  hasMarks: boolean;
  isFailing: boolean;
  testMark: TestMark | undefined;
}

export function WorkloadBox(props: Props): JSX.Element {
  const { workload, rect, density, prominence, networks, hasMarks, isFailing, testMark } = props;
  const { ref, name, stack, replicas, mounts, isShort } = workload;
  const theme = useCluster((state) => state.theme);
  const isSelected = useCluster((state) => state.selection === ref);
  const isHovered = useCluster((state) => state.hover === ref);
  const button = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the box moves when the inspector takes room from the view.
  useEffect(() => {
    if (isSelected || testMark === 'cause') button.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isSelected, testMark, rect.x, rect.y]);
  const { fill, ink } = serviceIdentity(workload.hueIndex, theme);
  const colours =
    prominence === 'receded'
      ? { background: `color-mix(in srgb, ${fill} 16%, var(--card))` }
      : { background: fill, color: ink };
  const look = looks[density];
  const { boxHeight, volumeHeight } = metricsOf[density];
  const highlight = useHighlight(networks);
  const marks = (hasMarks && networks) || [];
  const hasDetails = look.nodeLines > 0;
  const forMarks = marksWidth(marks.length);
  const inner = rect.width - 2 * look.padding - 2;
  const count = replicas?.figure ?? '';
  const hasInlineVolume = mounts.length > 0 && (volumeHeight === 0 || networks !== null);
  const countWidth = countWidthOf(count, isShort, density);
  const nameWidth = rect.width - spaceBesideName(countWidth, hasInlineVolume, density) - (hasDetails ? 0 : forMarks);
  // A name that is alone in the header may reach into the padding on its right.
  const alone = hasDetails ? inner + look.padding - 1 : null;
  const title = fitName(withoutStack({ name, stack }), look.name, { besideCount: nameWidth, alone });
  const counter = (
    <span
      className={`font-bold ${isShort ? 'rounded-sm bg-danger px-1 text-on-inverse' : ''}`}
      style={{ fontSize: countFont(density).size }}
    >
      {count}
    </span>
  );
  const restingRing = isFailing || testMark ? 'ring-2 ring-danger' : '';
  const ring =
    prominence === 'active'
      ? 'ring-3 ring-accent'
      : isSelected
        ? 'ring-2 ring-t1'
        : isHovered
          ? 'ring-1 ring-t1'
          : restingRing;
  const facts = [...factsOf(workload, networks ?? []), ...(testMark ? [markText(testMark)] : [])];
  const Lines = workload.news?.length ? NewsLines : Details;
  const MarkIcon = testMark === 'cause' ? X : ArrowRight;
  const markRow = marks.length > 0 && <NetworkMarks networks={marks} owner={ref} />;
  return (
    <Tooltip content={<Facts name={name} facts={facts} />}>
      <button
        ref={button}
        type="button"
        {...objectProps(ref)}
        aria-label={[name, ...facts].join(', ')}
        aria-current={isSelected || undefined}
        data-prominence={prominence}
        data-highlight={highlight?.kind}
        className="absolute flex flex-col rounded-card text-left whitespace-nowrap focus-visible:outline-offset-2 data-[highlight=other]:opacity-55 data-[prominence=receded]:text-t2"
        style={{
          ...rectStyle(rect),
          fontSize: look.text,
          boxShadow: highlight?.kind === 'member' ? `0 0 0 3px ${highlight.colour}` : undefined,
        }}
      >
        <span
          className={`flex w-full flex-none flex-col overflow-hidden rounded-card border bg-card ${isShort || isFailing ? 'border-danger' : 'border-node-edge'} ${ring}`}
          style={{ height: boxHeight }}
        >
          <span className="flex flex-none" style={{ height: look.header }}>
            <span
              className="flex min-w-0 flex-1 items-center gap-1 font-bold"
              style={{ paddingInline: look.padding, ...colours }}
            >
              <span className="mr-auto leading-none whitespace-pre" style={{ fontSize: title.size }}>
                {title.lines.join('\n')}
              </span>
              {hasInlineVolume && <Database size={13} aria-hidden="true" className="flex-none" />}
              {!title.isAlone && counter}
            </span>
            {!hasDetails && markRow}
          </span>
          {hasDetails && (
            <span
              className="flex min-h-0 flex-1 items-center"
              style={{ paddingLeft: look.padding, paddingRight: markRow ? 0 : look.padding }}
            >
              <Lines
                workload={workload}
                density={density}
                width={inner - forMarks - (title.isAlone ? countWidth + 2 : 0)}
              />
              {title.isAlone && counter}
              {markRow}
            </span>
          )}
        </span>
        {mounts.length > 0 && !hasInlineVolume && <Volumes mounts={mounts} stack={stack} width={rect.width} />}
        {workload.hasCost && <WorkloadLoad of={ref} header={look.header} />}
        {testMark && (
          <span
            data-test-mark={testMark}
            className={`absolute -top-1.5 -left-1.5 grid size-4 place-content-center rounded-full border-2 border-danger ${testMark === 'cause' ? 'bg-danger text-on-inverse' : 'bg-card text-danger'}`}
          >
            <MarkIcon size={10} strokeWidth={4} aria-hidden="true" />
          </span>
        )}
      </button>
    </Tooltip>
  );
}

const markText = (mark: TestMark): string =>
  mark === 'cause' ? t`Fails in the selected experiment` : t`Calls a service that fails in the selected experiment`;

function Details(props: { workload: WorkloadInfo; density: Density; width: number }): JSX.Element {
  const { workload, density, width } = props;
  const { text: size, nodeLines } = looks[density];
  const font: Font = { size };
  const { image, running, nodes, note, isShort, held } = workload;
  const shortImage = image.slice(image.lastIndexOf('/') + 1);
  const isDown = running === 0 || nodes.length === 0;
  const lines = note
    ? [fitText(note, width, font)]
    : isDown
      ? [firstThatFits([t`No running task`, t`Not running`], width, font)]
      : nodeLinesOf(nodes, width, font, held ? 1 : nodeLines);
  const isOneLine = nodeLines === 1;
  const room = isOneLine ? width - textWidth(lines[0]!, font) - 12 : width;
  const fitted = firstThatFits([image, shortImage], room, font, 0);
  const isWhole = fitted === image || fitted === shortImage;
  // A long image name takes the line that the nodes leave free. Beside the nodes it is shown whole or not at all.
  const wrapped = !isWhole && !held && lines.length < nodeLines ? onTwoLines(shortImage, room, font) : null;
  const heldFont: Font = { size, style: 'bold' };
  // On one line, the data goes before the nodes but after a note.
  const isCrowded = isOneLine && held !== '' && textWidth(held, heldFont) > room;
  const imageLines = wrapped ?? [isWhole || !isOneLine ? fitted : ''];
  return (
    <span
      className={`flex min-w-0 flex-1 leading-snug ${isOneLine ? 'flex-row-reverse items-center justify-between' : 'flex-col justify-center'}`}
    >
      {!(held && isOneLine) && <span className="whitespace-pre text-t2">{imageLines.join('\n')}</span>}
      {held && !(isCrowded && note) && (
        <b className={isOneLine ? '' : 'order-last'}>{fitText(held, width, heldFont)}</b>
      )}
      {(isCrowded && !note ? [] : lines).map((line) => (
        <span key={line} className={(isDown || note) && isShort ? 'text-danger' : ''}>
          {line}
        </span>
      ))}
    </span>
  );
}

/** The story's lines come first. The nodes, the data and the image take the lines that are left. */
function NewsLines(props: { workload: WorkloadInfo; density: Density; width: number }): JSX.Element {
  const { workload, density, width } = props;
  const { news = [], nodes, held, image } = workload;
  const { text: size, nodeLines } = looks[density];
  const most = nodeLines === 1 ? 1 : nodeLines + 1;
  const told = most === 1 ? inOneLine(news) : news;
  const names = nodes.join(', ');
  const others = [
    nodes.length > 0 ? [t`runs on ${names}`, nodeCount(nodes.length)] : [],
    nodes.length > 0 ? [held] : [],
    [image],
  ]
    .flatMap((wordings) => wordings.find((text) => text && textWidth(text, { size }) <= width) ?? [])
    .slice(0, most - told.length);
  return (
    <span className="flex min-w-0 flex-1 flex-col justify-center leading-snug">
      {others.toReversed().map((text) => (
        <span key={text}>{text}</span>
      ))}
      {told.map(({ stage, wordings, condition }) => (
        <span
          key={stage}
          className={`flex items-center gap-1 ${stage === 'unplaceable' || (condition && conditionNote(condition).tone === 'danger') ? 'text-danger' : 'text-accent'}`}
        >
          {condition && <NodeSymbol condition={condition} />}
          {firstThatFits(wordings, width - (condition ? size + 5 : 0), { size })}
        </span>
      ))}
    </span>
  );
}

/** Lists the nodes by name if they fit on `most` lines, and counts them otherwise. */
function nodeLinesOf(nodes: readonly string[], width: number, font: Font, most: number): string[] {
  const lines: string[] = [];
  for (const [index, node] of nodes.entries()) {
    const word = index < nodes.length - 1 ? `${node},` : node;
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidth(longer, font) <= width) lines[lines.length - 1] = longer;
    else if (lines.push(fitText(word, width, font)) > most) return [nodeCount(nodes.length)];
  }
  return lines;
}

const nodeCount = (count: number): string => plural(count, { one: 'on # node', other: 'on # nodes' });

function Volumes({ mounts, stack, width }: Pick<WorkloadInfo, 'mounts' | 'stack'> & { width: number }): JSX.Element {
  const { type, source } = mounts[0]!;
  const more = mounts.length > 1 ? ` +${mounts.length - 1}` : '';
  const name = withoutStack({ name: source, stack });
  const Icon = type === 'bind' ? FolderOpen : Database;
  const choices = type === 'bind' ? [name] : name ? [t`Volume ${name}`, name] : [t`Anonymous volume`, t`Volume`];
  return (
    <span className="mx-2 flex flex-1 items-center justify-center gap-1 self-stretch rounded-b-card border border-t-0 border-node-edge bg-well text-caption">
      <Icon size={13} aria-hidden="true" className="flex-none" />
      {firstThatFits(choices, width - 40 - textWidth(more, { size: 12 }), { size: 12 }) + more}
    </span>
  );
}

/** Everything that the box knows, including what it has no room for. */
function factsOf(
  { replicas, note, image, nodes, mounts, held }: WorkloadInfo,
  networks: readonly NetworkInfo[],
): string[] {
  const names = nodes.join(', ');
  const where = nodes.length > 8 ? nodeCount(nodes.length) : t`on ${names}`;
  const stored = mounts.map(({ type, source }) =>
    type === 'bind' ? t`Bind mount ${source}` : source ? t`Volume ${source}` : t`Anonymous volume`,
  );
  return [
    replicas?.summary ?? t`Standalone container`,
    ...(note ? [note] : []),
    ...(nodes.length > 0 ? [where] : []),
    ...(image ? [t`Image ${image}`] : []),
    ...stored,
    ...(held ? [held] : []),
    ...networks.map(({ name }) => t`Network ${name}`),
  ];
}

function Facts({ name, facts }: { name: string; facts: readonly string[] }): JSX.Element {
  return (
    <>
      <b className="block">{name}</b>
      <span className="block whitespace-pre-line">{facts.join('\n')}</span>
    </>
  );
}
