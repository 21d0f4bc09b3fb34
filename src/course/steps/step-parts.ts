/**
 * Decides which parts of the page a lesson step hides, so that a beginner sees only what matters. A part is a control
 * (such as the fault buttons) or a layer of the Overview (tasks, managers, network). A control is shown in the steps
 * that need it. A layer appears in the first step that needs it, and stays. A step needs what its text names, what its
 * actions (moves) and goals are about, and the controls for whatever the learner must do without a button.
 */
import { isRaftMove } from '../../protocol/faults.ts';
import { type Check, leafChecksOf } from '../format/check.ts';
import { asksForHistory, buttonsOf, type Lesson, movesOf, type Step, solutionOf } from '../format/lesson.ts';
import { type Move, parseMove } from '../format/move.ts';
import {
  DRAWING_LAYERS,
  DRAWINGS,
  LAYERS,
  PAGE_PARTS,
  PART_OF_LAYER,
  type PagePart,
  SWITCHED_LAYERS,
} from '../format/page-parts.ts';
import { hasKnownLanguage, namedParts } from './named-parts.ts';

/** The parts that a challenge shows. It may be solved in any way, so the learner can see all and start a node. */
const CHALLENGE_PARTS: readonly PagePart[] = [...LAYERS, 'views', 'history', 'start', 'caption', 'problems', 'send'];

/** The parts that following a request always needs: its path, its caption, and Previous and Next. */
export const FOLLOW_PARTS: readonly PagePart[] = ['tasks', 'network', 'caption', 'history'];

/** The part that each control implies: the one that it is drawn in, or Start for Kill. */
const IMPLIED_PART: Partial<Record<PagePart, PagePart>> = {
  faults: 'start',
  scale: 'tasks',
  add: 'tasks',
  filter: 'tasks',
  clients: 'network',
  story: 'caption',
  problems: 'caption',
  'kill-leader': 'caption',
};

/** Returns the parts that a step hides, and none for the closing screen. `networks` are the cluster's network names. */
export function hiddenParts(lesson: Lesson, index: number, networks: readonly string[] = []): PagePart[] {
  const step = lesson.steps[index];
  if (!step || !hasKnownLanguage(lesson)) return [];
  const unwanted = [...(lesson.hide ?? []), ...(step.hide ?? [])];
  const stepsSoFar = lesson.steps.slice(0, index + 1);
  const views = new Set(stepsSoFar.map(({ view }, at) => view ?? (at === 0 ? (lesson.view ?? 'cluster') : null)));
  views.delete(null);
  const view = stepsSoFar.findLast(({ view }) => view)?.view ?? lesson.view;
  const isAboutRequests = step.follow === true || (view === 'network' && step.goals !== undefined);
  const earlier = stepsSoFar.flatMap((one) => neededParts(one, networks));
  // These parts are shown unless the lesson hides them. Those that the step needs are shown in any case.
  const offered: PagePart[] = [
    'cluster',
    // After a fault, Swarm waits for a long time, and the caption says what for.
    ...partsIf(
      solutionOf(step).some((move) => move.kind === 'fault' && !isRaftMove(move.fault)),
      'caption',
    ),
    // The caption names who answered a request. After `run`, that could give away the answer to the step's question.
    ...partsIf(isAboutRequests && !(step.run && step.predict), 'caption'),
    ...LAYERS.filter((layer) => earlier.includes(layer)),
    ...(views.size > 1 ? (['views'] as const) : []),
    ...(step.kind === 'challenge' ? CHALLENGE_PARTS : []),
    ...(stepsSoFar.some(({ kind }) => kind === 'challenge') ? LAYERS : []),
  ];
  const shown = new Set([...neededParts(step, networks), ...offered.filter((part) => !unwanted.includes(part))]);
  return PAGE_PARTS.filter((part) => !shown.has(part));
}

function neededParts(step: Step, networks: readonly string[]): PagePart[] {
  const movesWithoutButton = [...(step.solution ?? []), ...(step.alternative ?? [])].map(parseMove);
  const checks = (step.goals ?? []).flatMap(({ check }) => leafChecksOf(check));
  const actsWithoutButtons = step.solution !== undefined || buttonsOf(step).length === 0;
  const parts = [
    ...(step.show ?? []),
    ...namedParts(step, networks),
    ...settingParts(step),
    ...partsIf(usesCluster(step), 'cluster'),
    ...movesOf(step).flatMap(moveLayers),
    ...checks.flatMap(checkLayers),
    ...(actsWithoutButtons ? [...movesWithoutButton.flatMap(moveControls), ...checks.flatMap(checkControls)] : []),
  ];
  return parts.flatMap((part) => [part, IMPLIED_PART[part] ?? part]);
}

const partsIf = (condition: boolean, ...parts: PagePart[]): PagePart[] => (condition ? parts : []);

function usesCluster(step: Step): boolean {
  const { goals, kind, view, panels, url, spotlight, draw, layers, follow } = step;
  return movesOf(step).length > 0 || [goals, kind, view, panels, url, spotlight, draw, layers, follow].some(Boolean);
}

function settingParts({ panels = [], url, time, draw = {}, layers = {}, follow = false }: Step): PagePart[] {
  return [
    ...DRAWINGS.flatMap((name) => (name in draw ? DRAWING_LAYERS[name] : [])),
    ...SWITCHED_LAYERS.flatMap((layer) => partsIf(layers[layer] === 'on', PART_OF_LAYER[layer])),
    ...partsIf(asksForHistory(panels), 'history'),
    ...partsIf(panels.includes('terminal'), 'tasks', 'managers'),
    ...partsIf(panels.includes('browser') || url !== undefined || follow, 'tasks', 'network'),
    ...partsIf(time === 'steps', 'story'),
    ...partsIf(time === 'decisions', 'caption'),
  ];
}

const LINK_FAULT = /^(link|partition|port|mtu)/;

function moveLayers(move: Move): PagePart[] {
  switch (move.kind) {
    case 'wait':
      return [];
    case 'request':
      return ['tasks', 'network'];
    case 'clients':
      return ['network'];
    case 'fault':
      return ['tasks', ...partsIf(move.fault.kind !== 'container-crash', 'managers')];
    case 'command':
      // Most commands work only on a manager, so whoever has a terminal must see the roles.
      return [
        'tasks',
        'managers',
        ...partsIf(/network|publish| -p |curl|wget|ping|nslookup|stack|compose/.test(move.command), 'network'),
      ];
  }
}

function moveControls(move: Move): PagePart[] {
  switch (move.kind) {
    case 'wait':
      return [];
    case 'request':
      return ['send'];
    case 'clients':
      return ['clients'];
    case 'fault':
      if (move.fault.kind === 'machine-create') return ['add'];
      if (isRaftMove(move.fault)) return ['moves', 'faults'];
      return [LINK_FAULT.test(move.fault.kind) ? 'tools' : 'faults'];
    case 'command':
      return [
        ...partsIf(/service (scale|update.*--replicas)/.test(move.command), 'scale'),
        ...partsIf(/(service|machine) create/.test(move.command), 'add'),
        ...partsIf(/docker(-machine| container)? (kill|stop|start|restart)/.test(move.command), 'faults'),
      ];
  }
}

const hasAny = (check: Check, ...fields: string[]): boolean => fields.some((field) => field in check);
const isEvent = (check: Check, kinds: RegExp): boolean => 'happened' in check && kinds.test(check.happened);

const NETWORK_FIELDS = ['overlay', 'network', 'port', 'ports', 'mtu'];
const REQUEST_FIELDS = ['answerers', 'failedRequests', 'request', 'queued', 'serves'];

function checkLayers(check: Check): PagePart[] {
  return [
    'tasks',
    ...partsIf(
      hasAny(check, 'node', 'nodes', 'leader', 'managers', 'swarm', 'log', 'raft') || isEvent(check, /^(raft|node)/),
      'managers',
    ),
    ...partsIf(hasAny(check, ...NETWORK_FIELDS, ...REQUEST_FIELDS), 'network'),
    ...partsIf(isEvent(check, /^(packet|net|dns|gossip)/), 'network'),
  ];
}

function checkControls(check: Check): PagePart[] {
  return [
    ...partsIf(
      hasAny(check, 'power', 'leader') || ('node' in check && hasAny(check, 'state', 'reachability')),
      'faults',
    ),
    ...partsIf(isEvent(check, /^(container\.exited|machine|raft|input\.fault)/), 'faults'),
    ...partsIf('service' in check && hasAny(check, 'desired', 'running'), 'scale'),
    ...partsIf(hasAny(check, 'failedRequests', 'answerers'), 'clients', 'send'),
    ...partsIf(isEvent(check, /^(packet|dns)/), 'send'),
    ...partsIf('leader' in check || isEvent(check, /^raft/), 'kill-leader'),
  ];
}
