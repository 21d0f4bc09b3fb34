/**
 * Computes one animation frame of the Overview's marks: the messages and requests that move through the diagram. Each
 * becomes a sprite (a dot, a cross, or a label called a callout) and perhaps a trail (its highlighted path). Messages
 * follow the arcs between the nodes, and requests follow the network lines. Positions are diagram pixels.
 */

import { t } from '@lingui/core/macro';
import { serviceIdentity } from '../../../look/identity.ts';
import type { Theme } from '../../../look/palette.ts';
import { lengthOf, type Measure, pointAlong, withArrowhead } from '../../shared/geometry.ts';
import { arrowAlong } from '../../shared/marks/dot.ts';
import { marksAt, nextChange } from '../../shared/marks/mark.ts';
import { type MessageMark, messageMarks } from '../../shared/marks/message-marks.ts';
import { isSessionMessage } from '../../shared/marks/message-styles.ts';
import { endingRequestMarks, type RequestMark, requestMarks } from '../../shared/marks/request-marks.ts';
import { type FrameInput, type MarkFrame, positionOnLine, type Sprite, type Trail } from '../../shared/marks/sprite.ts';
import type { StaticLabels } from '../labels/label.ts';
import {
  type MovingLabel,
  placeMovingLabels,
  placeNote,
  type TrafficNote,
  withoutLabel,
} from '../labels/moving-labels.ts';
import { arcOf } from '../layout/arcs.ts';
import { breakFraction } from '../layout/groups.ts';
import type { Layout } from '../layout/layout.ts';
import { requestRoute } from '../layout/routes.ts';
import { LEADER_COMPONENT_COUNT } from '../model/task-progress.ts';
import { outcomeText, requestText } from './request-text.ts';
import { withoutCrowding } from './spacing.ts';

export interface MarkContext {
  layout: Layout;
  labels: StaticLabels;
  measure: Measure;
  theme: Theme;
  /** The user has selected a request. At the moment of its end, it is shown alone. */
  hasChosenRequest: boolean;
  /** The caption highlights some objects, so routine traffic gets no labels. */
  hasSubject?: boolean;
  /** Requests typed in a terminal are left out if they ended before this time. */
  requestsFrom?: number;
}

interface MarkParts {
  sprite?: MovingLabel;
  trail?: Trail | false;
  /** Static text below the clients' line. */
  note?: Sprite & TrafficNote;
}

const MAX_TILES_FOR_LABELS = 5;

/** A dot has no text, and a cross has one character. */
const hasLabel = ({ text = '' }: MovingLabel): boolean => text.length > 1;

/** With reduced motion, a request's label stands this far before the task's wire. */
const REDUCED_MOTION_OFFSET = 48;

/**
 * Selects the marks that are in flight, draws each, leaves one of them its label, and moves the labels clear of the
 * rest. `changesAt` in the result is the virtual time at which a new frame is needed.
 */
export function markFrame(context: MarkContext, clock: FrameInput): MarkFrame {
  const { layout, labels, measure, hasChosenRequest, requestsFrom = 0 } = context;
  const { snapshot, now, speed } = clock;
  if (snapshot.followed) return { sprites: [], trails: [], changesAt: Number.POSITIVE_INFINITY };
  const { layers, only } = layout.model;
  const isOnArc = ({ kind, from, to }: MessageMark): boolean =>
    isSessionMessage(kind)
      ? !only || [from, to].some((name) => layout.cards.get(name)?.node.session)
      : only !== 'sessions';
  const messages = layers.includes('managers') ? messageMarks(snapshot, speed, 'sessions').filter(isOnArc) : [];
  const fadesRoutineTraffic = messages.some(({ label }) => label) || isBriefPhase(snapshot);
  const chosenRequests = hasChosenRequest ? endingRequestMarks(snapshot) : [];
  // A crowded diagram counts as busy, because a request's label and its trail would run over the tasks.
  const isCrowded =
    layout.isSideways || [...layout.cards.values()].some(({ tiles }) => tiles.length > MAX_TILES_FOR_LABELS);
  const isBusy =
    context.hasSubject || layout.model.islands.length > 0 || (isCrowded && !layout.model.drawings.includes('requests'));
  // The clients' requests get no labels while anything else needs attention. A story in its `recap` has ended.
  const isNarrating = (snapshot.story?.phase.is ?? 'recap') !== 'recap';
  const isCalmed = layout.model.isCalmed || isBusy || fadesRoutineTraffic || isNarrating;
  const [hasClients, hasNetworks] = [layers.includes('clients'), layers.includes('networks')];
  const hasInternal = hasNetworks && !layout.model.hidesInternalTraffic;
  const isShown = ({ request: { kind, endedAt } }: RequestMark): boolean =>
    kind === 'typed' ? endedAt >= requestsFrom : kind === 'load' ? hasClients : hasInternal;
  const steadyRequests = hasClients || hasNetworks ? requestMarks(snapshot, speed, isCalmed).filter(isShown) : [];
  const requests = chosenRequests.length > 0 ? chosenRequests : steadyRequests;
  // A message that will arrive gets its label before one that is lost does.
  const isLost = ({ message }: MessageMark): number => Number(message.dropped !== undefined);
  // Lost messages are hidden while a labelled one travels, because a cross on a shared arc would seem to stop it.
  const isInTheWay = (mark: MessageMark): boolean => layout.model.isSending && mark.isLost && mark.kind !== 'vote';
  const shownMessages = marksAt(messages, now)
    .filter((mark) => !isInTheWay(mark))
    .sort((a, b) => isLost(a) - isLost(b));
  const parts = [
    ...shownMessages.map((mark) => faded(messageParts(mark, context, clock), fadesRoutineTraffic && mark.isRoutine)),
    leaderTaskParts(context, clock, shownMessages),
    ...withOneLabel(marksAt(requests, now), layout).map((mark) =>
      faded(requestParts(mark, context, clock), fadesRoutineTraffic && !mark.isLabelled),
    ),
  ];
  const drawnSprites = parts.flatMap(({ sprite }) => sprite ?? []);
  // There is one callout at a time. Only the outcome of the user's own request is written beside it.
  const mayBeCallout = ({ isOptional, className }: MovingLabel): boolean =>
    !(isOptional && isBusy && className.includes('failed'));
  const callout = drawnSprites.find((sprite) => hasLabel(sprite) && mayBeCallout(sprite));
  const yieldsToCallout = ({ text = '', way, isOptional }: MovingLabel): boolean =>
    text.length > 1 && (way !== undefined || isOptional === true || text === callout?.text);
  const sprites = drawnSprites.map((sprite) =>
    sprite !== callout && yieldsToCallout(sprite) ? withoutLabel(sprite) : sprite,
  );
  const labelled = sprites.filter(hasLabel);
  // Moving labels may run into each other at any time, so a new frame is then requested at once.
  const mayCollide = labelled.length > 1 && labelled.some(({ glide }) => glide);
  const notes = isBusy || callout ? [] : parts.flatMap(({ note }) => note ?? []).slice(0, 1);
  const occupied = [...labels.occupied, ...notes.map(({ box }) => box)];
  // In a sideways diagram, the arcs have no space for labels, so those go in the title line.
  const lane = { ...labels.bounds, h: layout.isSideways ? layout.title.h : (layout.boxes[0]?.y ?? 0) };
  return {
    sprites: [
      ...withoutCrowding(placeMovingLabels(sprites, { labels: { ...labels, occupied }, measure, lane }), clock),
      ...notes,
    ],
    trails: parts.flatMap(({ trail }) => trail || []),
    changesAt: mayCollide ? now : nextChange([...messages, ...requests], now),
  };
}

/** Of the requests that ask for a label, the first that can be drawn gets it. */
function withOneLabel(marks: readonly RequestMark[], layout: Layout): RequestMark[] {
  const first = marks.find(({ isLabelled, request }) => isLabelled && requestRoute(layout, request));
  const others = marks.flatMap((mark) => (mark === first ? [] : { ...mark, isLabelled: false }));
  return first ? [first, ...others] : others;
}

/** These phases take milliseconds. Routine traffic stands still during their slow motion, and must not draw the eye. */
const BRIEF_PHASES: readonly unknown[] = [
  'election',
  'majority',
  'down',
  'membership',
  'storing',
  'stored',
  'created',
  'task-failed',
  'update-started',
];
const isBriefPhase = ({ story }: FrameInput['snapshot']): boolean => BRIEF_PHASES.includes(story?.phase.is);

function faded(parts: MarkParts, isFaded: boolean): MarkParts {
  const { sprite } = parts;
  return sprite && isFaded ? { sprite: { ...withoutLabel(sprite), style: 'opacity: 0.25;' } } : parts;
}

function coloursOf(hueIndex: number | undefined, theme: Theme): string {
  if (hueIndex === undefined) return '';
  const { fill, ink, edge } = serviceIdentity(hueIndex, theme);
  return `--fill: ${fill}; --ink: ${ink}; --edge: ${edge};`;
}

function messageParts(mark: MessageMark, { layout, theme }: MarkContext, clock: FrameInput): MarkParts {
  const { key, kind, phase, label, from, to, message } = mark;
  const line = arcOf(layout, from, to);
  if (!line) return {};
  const style = coloursOf(mark.hueIndex, theme);
  const commonData = { layer: 'managers', from, to, drawing: isSessionMessage(kind) ? kind : undefined };
  const trail = { key, line, style, className: 'overview-way', data: { ...commonData, way: kind } };
  if (phase === 'trail') return { trail: { ...trail, className: 'overview-way passed', fades: mark } };
  const end = mark.isLost ? breakFraction(layout, line) : mark.end;
  const place = positionOnLine({ ...mark, start: phase === 'rests' ? end : mark.start, end }, line, clock);
  const { leftwards } = place.at;

  const data = {
    flight: kind,
    ...commonData,
    secret: message.secrets && label ? '' : undefined,
    arrow: clock.isStill ? '' : undefined,
  };
  const arrowStyle = clock.isStill ? `--arrow: ${arrowAlong(line)};` : '';
  const sprite = { key, className: 'overview-flight', data, style: style + arrowStyle, ...place };
  if (phase === 'rests') return { sprite: withoutLabel({ ...sprite, text: '✕' }) };
  const text = label && messageText(mark, layout, leftwards);
  const arrow = { ...trail, line: withArrowhead(line) };
  return {
    sprite: { ...sprite, text, way: line },
    trail: (label !== '' || kind === 'vote') && !message.dropped && arrow,
  };
}

/**
 * Returns a message's label. It names the nodes where the arc does not: on merged session arcs, and when sideways. A
 * vote always names its sender, because on its way it would seem to come from whichever node is below it.
 */
function messageText(
  { kind, label, from, to, message }: MessageMark,
  { cards, isSideways, model: { leader } }: Layout,
  leftwards: boolean,
): string {
  const [node = from, receiver = to] = [from, to].map((name) => cards.get(name)!.node.shortName);
  const manager = cards.get(from)!.node.session?.lostRelay;
  if (manager && message.kind === 'dispatcher.session')
    return t`${node} reconnects to ${receiver} after losing ${manager}`;
  const isToAll = kind === 'vote' && message.kind.endsWith('-request');
  if (isSideways) return `${node}: ${label}${isToAll ? '' : ` → ${receiver}`}`;
  if (isSessionMessage(kind) && to === leader) return `${node}: ${label}`;
  const end = isSessionMessage(kind) ? receiver : '';
  const text = kind === 'vote' ? `${node}: ${label}` : label;
  return (leftwards ? `${end} ← ${text}` : `${text} → ${end}`).trim();
}

/** Draws the task below the leader's component that handles it, until its assignment is sent. */
function leaderTaskParts(
  { layout, theme }: MarkContext,
  { snapshot }: FrameInput,
  marks: readonly MessageMark[],
): MarkParts {
  const { passage, leader, loop } = layout.model;
  if (!passage || !leader || loop || passage.results.length >= LEADER_COMPONENT_COUNT) return {};
  const { task, label, results, hueIndex } = passage;
  const box = layout.openLeader;
  const at = box && { x: box.x + (box.w * (results.length + 0.5)) / LEADER_COMPONENT_COUNT, y: box.y + box.h + 14 };
  const sent = [...marks.map(({ message }) => message), ...(snapshot.recentMessages ?? [])];
  if (!at || sent.some(({ newTasks }) => newTasks?.includes(task))) return {};
  const data = { flight: 'passage', layer: 'managers', from: leader, to: leader };
  const style = coloursOf(hueIndex, theme);
  return { sprite: { key: `passage ${task}`, className: 'overview-flight', data, style, text: label, at } };
}

/**
 * Draws a request on its route. Its label names the request while it travels, and the outcome once it `rests` at the
 * end. Returns no parts if the route is not in the diagram.
 */
function requestParts(
  mark: RequestMark,
  { layout, measure, hasChosenRequest }: MarkContext,
  clock: FrameInput,
): MarkParts {
  const { key, request, isLabelled, waitsFor } = mark;
  // A request to an overloaded task gets no cross or red trail, which would blame the network that delivered it.
  const hasFailed = mark.hasFailed && !request.overloaded;
  // The clients' steady traffic gets no callout if its text has a line of its own.
  const footnote = request.kind === 'load' && !hasChosenRequest ? layout.footnote : null;
  const isCallout = isLabelled && !footnote;
  const route = requestRoute(layout, request, isCallout);
  if (!route) return {};
  const { line, target } = route;
  const { isStill } = clock;
  const hasArrived = mark.phase === 'rests' || isStill;
  // A label ends at the foot of the task's wire, where it does not cover the task.
  const reach = Math.min(lengthOf(line), isCallout || hasFailed ? route.labelledFor : Number.POSITIVE_INFINITY);
  const end = reach / (lengthOf(line) || 1);
  const place = isStill
    ? { at: pointAlong(line, hasFailed ? reach : Math.min(reach, route.labelledFor) - REDUCED_MOTION_OFFSET) }
    : positionOnLine({ ...mark, start: mark.start * end, end }, line, clock);
  const task = target?.label;
  const outcome = waitsFor === undefined ? outcomeText(request, task) : t`waiting for ${waitsFor}`;
  const showsOutcome = hasArrived && (!isStill || mark.hasFailed || waitsFor);
  // Where the caption has brought the networks, it also says who has answered.
  const isTold = layout.model.hidesInternalTraffic && request.kind === 'typed' && !mark.hasFailed && !waitsFor;
  const label = isLabelled && !isTold ? (showsOutcome && outcome) || requestText(request, task) : '';
  const { kind, origin, entry, server } = request;
  const flight = origin.kind === 'container' && kind !== 'typed' ? 'internal' : 'request';
  // A failure names its port if the node has several, because the others may work.
  const port =
    request.failure && (layout.cards.get(entry ?? '')?.node.ports.length ?? 0) > 1 ? `:${request.target.port} ` : '';
  const routineClass = kind === 'typed' ? '' : ' routine';
  const sprite: MovingLabel = {
    key,
    isOptional: !hasArrived || !isLabelled || (kind !== 'typed' && request.endedAt !== clock.now),
    className: `overview-flight${hasArrived && mark.hasFailed ? ' failed' : routineClass}`,
    data: { flight, layer: 'network', from: entry ?? '', to: server?.container ?? '' },
    text: hasArrived && hasFailed ? `✕ ${port}${outcome}`.trim() : label,
    ...place,
  };
  const className = `overview-trail${hasFailed ? ' failed' : ''}${kind === 'typed' ? ' typed' : ''}`;
  const trail = isLabelled && { key, line, className, data: { layer: 'network' } };
  const { text = '', data } = sprite;
  if (text.length <= 1) return { sprite: withoutLabel(sprite), trail };
  if (!footnote) return { sprite, trail };
  const anchor = line.findLast(({ y }) => y === layout.clientLine) ?? line[0]!;
  const shape = {
    key: `words ${key}`,
    className: `overview-traffic${hasArrived && mark.hasFailed ? ' failed' : ''}`,
    data,
  };
  return { sprite: withoutLabel(sprite), trail, note: { ...shape, ...placeNote(text, anchor, footnote, measure) } };
}
