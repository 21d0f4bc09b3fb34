/** The parts of the page that a lesson's step can hide. Elements name theirs in `data-layer` or `data-control`. */

/** The layers of the Overview. The nodes themselves are always shown. */
export const LAYERS = ['tasks', 'managers', 'network'] as const;

const CONTROLS = [
  'faults',
  'start',
  'scale',
  'add',
  'filter',
  'clients',
  'story',
  'history',
  'suggestions',
  'views',
  'tools',
  'scenario',
  'share',
] as const;

export const PAGE_PARTS = [...LAYERS, ...CONTROLS] as const;
export type PagePart = (typeof PAGE_PARTS)[number];

/** The drawings of mechanisms that a step can ask for. Elements name theirs in `data-drawing`. */
export const DRAWINGS = [
  'session',
  'node-heartbeat',
  'assignment',
  'slot',
  'ranking',
  'leader',
  'backends',
  'probe',
  'gossip',
  'requests',
  'volume',
  'secret',
  'certificate',
  'zone',
] as const;
export type Drawing = (typeof DRAWINGS)[number];

/** Each drawing with its subject, such as a service or a label's key. An empty subject leaves the choice to the picture. */
export type AskedDrawings = Partial<Record<Drawing, string>>;
