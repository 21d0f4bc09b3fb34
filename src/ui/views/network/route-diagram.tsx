/** The first depth: a client, the nodes with the tasks that could answer it, and the path that one request took. */
import { plural, t } from '@lingui/core/macro';
import { Check, Crown, Globe, Laptop, Package, SquareTerminal, X } from 'lucide-react';
import { type CSSProperties, type JSX, useEffect, useRef } from 'react';
import { targetName } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import type { Followed } from '../../state/followed.ts';
import type { Box, Point } from '../../state/geometry.ts';
import { CallMarks, callMarksWidth } from '../canvas/backends/backend-list.tsx';
import { BackendStrip } from '../canvas/backends/backend-strip.tsx';
import { latestCalls } from '../canvas/backends/calls.ts';
import { lengthOf, pointAlong } from '../canvas/geometry.ts';
import { TASK_SURFACE } from '../canvas/hue-style.ts';
import { jagged } from '../canvas/jagged.ts';
import { conditionNote } from '../canvas/node-condition.ts';
import { ConditionLabel, DEAD_NODE } from '../canvas/node-symbol.tsx';
import { objectProps } from '../canvas/objects/object-props.ts';
import { useNetworkColour } from '../canvas/request/network-colour.ts';
import RequestLayer from '../canvas/request/request-layer.tsx';
import { hasStopped, troubleWord } from '../canvas/task-condition.ts';
import { nameLines, useShortNames } from '../canvas/task-names.ts';
import { useTaskStyle } from '../parts/task-style.ts';
import { tileRef } from './followed-model.ts';
import { useHighlight } from './highlight.ts';
import {
  layoutRoute,
  lostPathOf,
  type NodeLayout,
  overlayParts,
  pathOf,
  type RouteLayout,
  riftOf,
} from './route-layout.ts';
import type { DiagramTask, RouteModel } from './route-model.ts';
import { DnsRecords, PathNotes } from './route-notes.tsx';
import { useSendRequest } from './send-request.ts';
import { restShare, stepLines } from './step-lines.ts';

const MAX_HEIGHT = 330;
/** The picture is designed for this size, and magnified where there is more space. */
const DESIGN = { width: 1280, height: 280 };
const MAX_SCALE = 1.5;
/** Captions with a name longer than this are set smaller. */
const LONG_CAPTION = 18;
/** The average width of a character of a task's name, in its smaller size. */
const NAME_CHARACTER_WIDTH = 7.2;
const NOTE_CHARACTER_WIDTH = 6.4;
const SYMBOL_WIDTH = 22;
const HEADING_CHARACTER_WIDTH = 11;

interface Props {
  model: RouteModel;
  route: Route | null;
  followed: Followed | null;
  size: { width: number; height: number };
  canSend: boolean;
  /** If given, the whole path is brought into sight within this height. */
  pathRoom?: number;
}

const place = ({ x, y, w, h }: Box): CSSProperties => ({ position: 'absolute', left: x, top: y, width: w, height: h });
const notesWidth = (notes: readonly string[]): number =>
  notes.join('').length * NOTE_CHARACTER_WIDTH + notes.length * SYMBOL_WIDTH;
const nodeHint = (node: string): string => t`Node ${node}`;
const line = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;

export function RouteDiagram({ model, route, followed, size, canSend, pathRoom }: Props): JSX.Element {
  const scale = Math.max(1, Math.min(MAX_SCALE, size.width / DESIGN.width, size.height / DESIGN.height));
  const width = size.width / scale;
  const layout = layoutRoute(model, route, width, Math.min(MAX_HEIGHT, size.height / scale), pathRoom);
  const still = followed ? null : route;
  const path = still ? pathOf(layout, still) : [];
  const lostPath = still?.retry ? lostPathOf(layout, still.retry.lost) : [];
  const outside = model.story ? model.story.outside : (route || model.port !== null || !model.network) && 'client';
  const highlight = useHighlight();
  return (
    <div className="my-auto flex-none overflow-hidden" style={{ height: Math.floor(layout.height * scale) }}>
      <div className="relative origin-top-left" style={{ width, height: layout.height, transform: `scale(${scale})` }}>
        {layout.nodes.map(({ node, box }) => (
          <div
            key={node.name}
            {...objectProps(`machine:${node.name}`)}
            data-hint={nodeHint(node.name)}
            style={place(box)}
            className={`rounded-card ${node.isDead ? DEAD_NODE : node.isLeader ? 'border-2 border-accent bg-card' : 'border border-node-edge bg-card'} ${highlight(`machine:${node.name}`)}`}
          />
        ))}
        <Lines layout={layout} model={model} route={route} path={path} lostPath={lostPath} width={width} />
        {still && layout.isColumn && pathRoom !== undefined && (
          <InSight key={`end ${still.flow.id} ${path.length}`} y={Math.max(...path.map(({ y }) => y))} />
        )}
        <Backends layout={layout} model={model} route={route} />
        <DnsRecords layout={layout} model={model} />
        {still && !model.subject && <PathNotes layout={layout} route={still} />}
        {outside === 'internet' && <Internet box={layout.client} />}
        {outside === 'client' && <Client model={model} route={route} layout={layout} />}
        <Captions layout={layout} model={model} />
        {layout.nodes.map((node) => (
          <NodeContents
            key={node.node.name}
            {...{ node, model, route, canSend }}
            isColumn={layout.isColumn}
            isLow={layout.isLow}
          />
        ))}
        {lostPath.length > 0 && (
          <DropMark
            at={lostPath.at(-1)!}
            radius={10}
            label={
              still?.retry?.lost.drop?.hop.reason === 'overloaded' ? t`Overloaded` : t`An earlier attempt was lost here`
            }
          />
        )}
        {followed && <FollowedPacket {...{ followed, layout, width }} entry={route?.entry ?? null} />}
        {still && (still.drop || still.status === 'failed') && (
          <DropMark at={path.at(-1)!} radius={layout.isLow ? 11 : 13} label={t`The request stopped here`} />
        )}
      </div>
    </div>
  );
}

function FollowedPacket(props: {
  followed: Followed;
  layout: RouteLayout;
  width: number;
  entry: string | null;
}): JSX.Element {
  const { followed, layout, width, entry } = props;
  const lineOf = stepLines(layout, followed, entry);
  const { step } = followed;
  const way = lineOf(step);
  const onward =
    step.kind === 'balance' && step.receiver ? lineOf({ ...step, way: [step.way.at(-1)!, step.receiver] }) : [];
  const tiles = layout.nodes.flatMap(({ tasks }) => tasks);
  const ends = [step.sender, step.receiver ?? step.sender].flatMap((end) =>
    'machine' in end ? (tiles.find(({ task }) => task.ref === tileRef(end))?.box ?? []) : layout.client,
  );
  const obstacles = [
    ...tiles.map(({ box }) => box),
    ...layout.nodes.flatMap(({ node, label, port }) => (node.name === entry ? [label, port] : [label])),
    ...[layout.overlayLabel, layout.list].filter((box) => box !== null),
  ];
  return (
    <>
      <RequestLayer
        followed={followed}
        lineOf={lineOf}
        size={{ width, height: layout.height }}
        ends={ends}
        obstacles={obstacles}
        restAt={(one) => restShare(layout, one, lineOf(one))}
        onward={onward}
      />
      {layout.isColumn && way.length > 0 && <InSight key={followed.index} y={pointAlong(way, lengthOf(way) / 2).y} />}
    </>
  );
}

function Backends({
  layout: { list: box, nodes, isColumn },
  model: { list },
  route,
}: {
  route: Route | null;
  layout: RouteLayout;
  model: RouteModel;
}) {
  const port = nodes.find(({ node }) => node.name === list?.machine)?.access.at(-1);
  if (!box || !list || !port) return null;
  // The line runs beside the request's path, which ends in the middle of the port.
  const x = port.x + 16;
  return (
    <>
      {!isColumn && <div className="bg-t1" style={place({ x, y: port.y, w: 2, h: box.y - port.y })} />}
      <div style={place(box)}>
        <BackendStrip id={list} width={box.w} stem={x - box.x} chosen={route ? (route.task?.ref ?? null) : undefined} />
      </div>
    </>
  );
}

/** Scrolls a point of the path into view, with the task, port or packet that stands there. */
function InSight({ y }: { y: number }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => void element.current?.scrollIntoView({ block: 'nearest' }), []);
  return <div ref={element} className="absolute h-16" style={{ top: y - 32 }} />;
}

function Lines(props: {
  layout: RouteLayout;
  model: RouteModel;
  route: Route | null;
  path: Point[];
  lostPath: Point[];
  width: number;
}) {
  const { layout, model, route, path, lostPath, width } = props;
  const color = useNetworkColour()(model.network?.name ?? '');
  const open = layout.nodes.filter(({ node }) => node.port === 'open');
  const hasOutside = !model.story || model.story.outside !== undefined;
  const stems = (isOff: boolean): string =>
    layout.nodes
      .filter(({ node }) => node.isOffOverlay === isOff)
      .flatMap(({ node, access, junction, tasks }) => [
        ...((
          model.network?.isMesh
            ? node.port === 'open'
            : (model.story || !route) && model.list?.machine === node.name
        )
          ? [[access.at(-1)!, junction]]
          : []),
        ...tasks.filter(({ task }) => !task.isGone && task.guest?.isAttached !== false).map(({ approach }) => approach),
      ])
      .map(line)
      .join('');
  const { whole, gaps, bypasses } = overlayParts(layout);
  const rift = riftOf(layout);
  const overlay = whole.map(line).join('');
  const isOver = layout.nodes.some(({ tasks }) =>
    tasks.some(({ task }) => task.isGone && task.ref === route?.task?.ref),
  );
  const isFailing = route?.drop || route?.status === 'failed';
  return (
    <svg aria-hidden="true" width={width} height={layout.height} fill="none" className="pointer-events-none absolute">
      <path
        pointerEvents="stroke"
        data-hint={t`A client can reach the published port on this node`}
        d={open
          .map(({ access }) => line(hasOutside ? access : [open[0]!.access.at(-2)!, ...access.slice(-2)]))
          .join('')}
        stroke="var(--line2)"
        strokeWidth="1.25"
      />
      {model.network && (
        <g
          stroke={color}
          pointerEvents="stroke"
          data-hint={
            model.network.isMesh
              ? t`Routing mesh: it takes a request from any node to a task`
              : t`Overlay network: it connects containers across nodes`
          }
          strokeLinecap="round"
        >
          {bypasses.length > 0 && (
            <path d={bypasses.map(line).join('')} stroke="var(--stage)" strokeWidth="28" strokeLinecap="butt" />
          )}
          <path data-shows={`overlay:${model.network.name}`} d={overlay} strokeWidth="16" opacity="0.16" />
          <path d={overlay} strokeWidth="2" />
          <path d={stems(false)} strokeWidth="1.25" />
          {gaps.length > 0 && (
            <path
              data-testid="overlay-gap"
              data-hint={t`The overlay network is interrupted here`}
              d={gaps.map(line).join('') + stems(true)}
              stroke="var(--danger)"
              strokeWidth="1.5"
              strokeDasharray="3 5"
            />
          )}
        </g>
      )}
      {rift && (
        <path
          data-testid="rift"
          pointerEvents="stroke"
          data-hint={t`A network partition: no packet crosses this line.`}
          d={line(jagged(rift))}
          stroke="var(--danger)"
          strokeWidth="2.5"
        />
      )}
      {lostPath.length > 0 && (
        <path
          d={line(lostPath)}
          pointerEvents="stroke"
          data-hint={t`The path of an earlier attempt, which was lost`}
          stroke="var(--danger)"
          strokeWidth="4"
          strokeDasharray="8 5"
        />
      )}
      {path.length > 0 && (
        <path
          data-testid="request-path"
          pointerEvents="stroke"
          data-hint={t`The path of the request`}
          d={line(path)}
          stroke={isFailing ? 'var(--danger)' : 'var(--t1)'}
          strokeWidth="4"
          strokeDasharray={isOver && !isFailing ? '3 7' : undefined}
          strokeLinejoin="round"
        />
      )}
      {path.length > 0 && !isFailing && <Arrowheads path={path} />}
    </svg>
  );
}

/** Shows the direction in the middle of each long stretch and at the end of the path. */
function Arrowheads({ path }: { path: readonly Point[] }) {
  const heads = path.slice(1).flatMap((to, index) => {
    const from = path[index]!;
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
    const isLast = index === path.length - 2;
    if (isLast && length > 0) return [`translate(${to.x} ${to.y}) rotate(${angle})`];
    return length > 90 ? [`translate(${(from.x + to.x) / 2} ${(from.y + to.y) / 2}) rotate(${angle})`] : [];
  });
  return heads.map((transform) => <path key={transform} d="M2 0L-11 -8V8Z" transform={transform} fill="var(--t1)" />);
}

function DropMark({ at, radius, label }: { at: Point; radius: number; label: string }) {
  return (
    <div
      role="img"
      aria-label={label}
      data-hint={label}
      data-transient
      style={place({ x: at.x - radius, y: at.y - radius, w: 2 * radius, h: 2 * radius })}
      className="z-10 grid place-items-center rounded-full bg-danger text-on-inverse"
    >
      <X size={18} strokeWidth={3} aria-hidden="true" />
    </div>
  );
}

function Internet({ box }: { box: Box }): JSX.Element {
  return (
    <p
      style={place(box)}
      className="flex items-center gap-1.5 rounded-card border border-node-edge bg-card px-2 font-bold"
    >
      <Globe size={18} aria-hidden="true" />
      {t`Internet`}
    </p>
  );
}

function Client({ model, route, layout }: { model: RouteModel; route: Route | null; layout: RouteLayout }) {
  const { client: box, isLow } = layout;
  const origin = route?.flow.origin ?? { kind: 'outside' };
  const node = origin.kind === 'outside' ? '' : origin.machine;
  const [Icon, name, where] =
    origin.kind === 'container'
      ? [Package, model.client ?? '', t`container on ${node}`]
      : origin.kind === 'host'
        ? [SquareTerminal, t`Client`, t`shell on ${node}`]
        : [Laptop, t`Client`, t`outside the cluster`];
  const isOneLine = box.h < 40;
  const nameWidth = box.w - 42;
  const isSmall = isLow || name.length * 9.5 > nameWidth;
  const request = route ? `${origin.kind === 'outside' && box.w > 150 ? 'curl ' : ''}${targetName(route.flow)}` : '';
  return (
    <div
      style={place(box)}
      data-hint={t`The sender of the request`}
      className={`flex rounded-card border border-node-edge bg-card px-2 ${isOneLine ? 'items-center gap-2' : 'flex-col justify-center'}`}
    >
      <p className={`flex items-center gap-1.5 font-bold ${isSmall ? 'text-small/4' : 'text-large'}`}>
        <Icon size={isSmall ? 16 : 18} aria-hidden="true" className="flex-none" />
        <span className="truncate" data-hint={name}>
          {nameLines(name, Math.floor(nameWidth / NAME_CHARACTER_WIDTH), false)}
        </span>
      </p>
      {!isOneLine && <p className="truncate text-caption text-t2">{where}</p>}
      <p className="truncate font-mono text-caption" data-hint={request}>
        {request}
      </p>
    </div>
  );
}

function Captions({
  layout,
  model: { network, service, port, story, subject },
}: {
  layout: RouteLayout;
  model: RouteModel;
}) {
  const color = useNetworkColour()(network?.name ?? '');
  const align = layout.isColumn ? 'justify-end' : 'text-right';
  const name = network?.name ?? '';
  const serviceName = useShortNames()(service?.name ?? '');
  const isSmall = layout.isLow || Math.max(name.length, serviceName.length) > LONG_CAPTION;
  const heading = isSmall ? 'text-small/4' : 'text-lens';
  const count = layout.moreNodes?.count ?? 0;
  return (
    <>
      {network && layout.overlayLabel && (
        <p style={place(layout.overlayLabel)} className={`flex flex-col ${align}`}>
          <b style={{ color }} data-hint={name} className={`truncate ${heading}`}>
            {network.isMesh
              ? t`Routing mesh`
              : nameLines(name, Math.floor(layout.overlayLabel.w / NAME_CHARACTER_WIDTH), false)}
          </b>
          <span className="text-caption text-t2">{network.isMesh ? t`${name} network` : t`overlay network`}</span>
        </p>
      )}
      {layout.portLabel && port !== null && (service || network?.isMesh) && (
        <p style={place(layout.portLabel)} className="text-caption text-t2">
          {t`published port`}
        </p>
      )}
      {layout.tasksLabel && service && !layout.moreNodes && (
        <p style={place(layout.tasksLabel)} className="flex flex-col text-right">
          <b className={`line-clamp-2 flex-none break-words ${heading}`}>{t`Tasks of ${serviceName}`}</b>
          {layout.tasksLabel.h >= 48 && (
            <span className="text-caption text-t2">
              {story && story.outside !== 'client'
                ? t`and the caller`
                : subject?.hasOthers
                  ? t`and other affected tasks`
                  : t`one container each`}
            </span>
          )}
        </p>
      )}
      {layout.moreNodes && (
        <p style={place(layout.moreNodes.box)} className={`flex flex-col justify-end text-small text-t2 ${align}`}>
          {plural(count, { one: '# more node is not shown', other: '# more nodes are not shown' })}
        </p>
      )}
    </>
  );
}

interface NodeProps extends Pick<Props, 'model' | 'route' | 'canSend'> {
  node: NodeLayout;
  isColumn: boolean;
  isLow: boolean;
}

function NodeContents({ node: layout, model, route, canSend, isColumn, isLow }: NodeProps) {
  const {
    node: { name: node, conditions, problems, port: state, isLeader, isCandidate },
    tasks,
    more,
    label,
  } = layout;
  const sendRequest = useSendRequest();
  const isEntry = route?.entry === node;
  const { port } = model;
  const portLook = isEntry
    ? 'border-t1 bg-inverse font-bold text-on-inverse'
    : state === 'open'
      ? 'border-line2 bg-card enabled:hover:bg-raise'
      : 'border-dashed border-line2 bg-stage text-t3 line-through enabled:hover:bg-raise';
  const count = more?.count ?? 0;
  const notes = [...conditions.map((condition) => conditionNote(condition).text), ...problems];
  const allProblems = notes.join(' · ');
  // The first note may stand beside the name. The others share the line below it.
  const hasFirstBeside =
    !isColumn &&
    (node.length + (isLeader ? 3 : 1)) * HEADING_CHARACTER_WIDTH + notesWidth(notes.slice(0, 1)) <= label.w;
  const fitting = Math.max(
    1,
    notes.findLastIndex((_, last) => notesWidth(notes.slice(Number(hasFirstBeside), last + 1)) <= label.w) + 1,
  );
  return (
    <>
      <button
        type="button"
        {...objectProps(`machine:${node}`)}
        data-hint={allProblems || nodeHint(node)}
        style={place(label)}
        className={`flex ${isColumn ? 'flex-col justify-between text-left' : 'flex-wrap content-center items-center gap-x-2'}`}
      >
        <b className={`truncate ${isLow || label.w < 100 ? 'text-lens' : 'text-heading'}`}>
          {node}{' '}
          {isLeader && (
            <Crown
              role="img"
              aria-label={t`Leader`}
              data-hint={t`Leader`}
              size={14}
              fill="currentColor"
              className="inline align-baseline text-accent"
            />
          )}
        </b>
        {isCandidate && notes.length < (hasFirstBeside ? 2 : 1) && (
          <span className="text-caption/4 font-semibold text-accent">{t`Candidate`}</span>
        )}
        {notes.map((text, index) => (
          <span key={text} className={index < fitting ? 'flex max-w-full text-caption/4' : 'sr-only'}>
            {conditions[index] && notesWidth([text]) <= label.w + SYMBOL_WIDTH / 2 ? (
              <ConditionLabel condition={conditions[index]} />
            ) : (
              <span className="truncate font-semibold text-danger">{text}</span>
            )}
          </span>
        ))}
      </button>
      {port !== null && (
        <button
          type="button"
          disabled={!canSend}
          data-shows={`port:${node}/${port}/tcp`}
          aria-label={t`Send a request to ${node}:${port}`}
          data-hint={state === 'open' ? `curl ${node}:${port}` : t`Port ${port} is closed on ${node}`}
          onClick={() => void sendRequest(node, port)}
          style={place(layout.port)}
          className={`z-6 rounded-control border font-mono text-body ${portLook}`}
        >
          :{port}
        </button>
      )}
      {port === null && (route ? isEntry && route.via === 'vip' : model.list?.machine === node) && (
        <p
          style={place(layout.port)}
          data-hint={t`Virtual IP: the service's one address, which leads to one of its tasks`}
          className="grid place-items-center rounded-control bg-inverse text-center text-caption/3 font-bold text-on-inverse"
        >
          {model.subject ? t`Virtual IP` : 'VIP'}
        </p>
      )}
      {tasks.map(({ task, box }) => (
        <TaskButton key={task.ref} task={task} box={box} model={model} route={route} />
      ))}
      {more && (
        <p style={place(more.box)} className="pointer-events-none grid place-items-center text-small text-t2">
          {t`+${count} more`}
        </p>
      )}
    </>
  );
}

/** A task's fault takes priority over the response, and the response over the story. */
function noteOf({ isGone, condition, news, guest }: DiagramTask, hasAnswered: boolean): string {
  const { look } = condition;
  if (isGone || hasStopped(condition)) return t`not running`;
  if (look === 'stranded') return t`old container`;
  const progress = news ?? (guest ? t`caller` : look === 'starting' ? t`starting` : '');
  return troubleWord(condition) || (hasAnswered ? t`answered` : progress);
}

function TaskButton({
  task,
  box,
  model,
  route,
}: Pick<Props, 'model' | 'route'> & { task: DiagramTask; box: Box }): JSX.Element {
  const { look, belief } = task.condition;
  const highlight = useHighlight();
  const paint = useTaskStyle({ look, hueIndex: (task.guest ?? model.service)?.hueIndex ?? NO_SERVICE }, 'line');
  const isChosen = task.ref === route?.task?.ref;
  const note = noteOf(task, isChosen && route?.status === 'answered');
  const own = model.calls.filter((call) => task.ref === `task:${call.task}`);
  const spare = box.w - 10 - task.name.length * NAME_CHARACTER_WIDTH;
  const calls = latestCalls(own, [3, 2].find((most) => callMarksWidth(latestCalls(own, most)) <= spare) ?? 1);
  const nameWidth = box.w - callMarksWidth(calls);
  const lines = nameLines(task.name, Math.floor((nameWidth - 8) / NAME_CHARACTER_WIDTH), box.h >= 32);
  const isNoteBelow = box.h >= 18 + 14 * lines.length && box.w >= Math.max(76, note.length * NOTE_CHARACTER_WIDTH);
  const isNoteBeside = !isNoteBelow && notesWidth([note]) <= spare - callMarksWidth(calls) + SYMBOL_WIDTH / 2;
  // A client of a published port never meets the tasks' addresses.
  const hasAddress = model.port === null && box.h >= 42 + 14 * lines.length && box.w >= 90;
  return (
    <button
      type="button"
      data-hint={[task.fullName, belief].filter(Boolean).join(' · ')}
      aria-current={isChosen || undefined}
      {...objectProps(task.ref)}
      style={{ ...place(box), ...paint }}
      data-look={look}
      className={`flex items-center justify-center px-1 ${TASK_SURFACE} ${isNoteBeside ? 'gap-1.5' : 'flex-col'} ${highlight(task.ref)}`}
    >
      <b
        className={`flex items-center gap-0.5 whitespace-pre ${box.h >= 40 && nameWidth >= task.name.length * 9.5 ? 'text-large' : 'text-small/3.5'}`}
      >
        {lines.join('\n')}
        <CallMarks calls={calls} />
      </b>
      {hasAddress && task.address && <code className="text-caption/3.5">{task.address}</code>}
      {note && (
        <span
          className={
            isNoteBelow || isNoteBeside
              ? 'flex items-center gap-0.5 text-caption/3.5 whitespace-nowrap text-(--state-ink)'
              : 'sr-only'
          }
        >
          {note === t`answered` && <Check size={13} strokeWidth={3} aria-hidden="true" />}
          {note}
        </span>
      )}
    </button>
  );
}
