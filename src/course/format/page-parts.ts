/** The parts of the page that a lesson's step can hide. Elements name theirs in `data-layer` or `data-control`. */

/** A lesson's words for the layers of the Overview. The nodes themselves are always shown. */
export const LAYERS = ['tasks', 'managers', 'network'] as const;

/** The layers that have a switch, each with the lesson's word that includes it. */
export const PART_OF_LAYER = {
  services: 'tasks',
  managers: 'managers',
  networks: 'network',
  clients: 'network',
  volumes: 'tasks',
  gossip: 'network',
} as const;
export type Layer = keyof typeof PART_OF_LAYER;
export const SWITCHED_LAYERS = Object.keys(PART_OF_LAYER) as Layer[];
/** The switches that a step sets. */
export type RequestedLayers = Partial<Record<Layer, 'on' | 'off'>>;

const CONTROLS = [
  'faults',
  'start',
  'moves',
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
  'caption',
  'problems',
  'kill-leader',
  'send',
] as const;

/** Without `cluster`, the lesson's text has the page to itself. */
export const PAGE_PARTS = [...LAYERS, ...CONTROLS, 'cluster'] as const;
export type PagePart = (typeof PAGE_PARTS)[number];

/** The drawings that a step can ask for, each with the layers that it needs. Elements name theirs in `data-drawing`. */
export const DRAWING_LAYERS = {
  session: ['managers'],
  'node-heartbeat': ['managers'],
  assignment: ['managers', 'tasks'],
  slot: ['tasks'],
  ranking: ['managers', 'tasks'],
  leader: ['managers', 'tasks'],
  backends: ['network', 'tasks'],
  probe: ['tasks'],
  gossip: ['network', 'tasks'],
  requests: ['network', 'tasks'],
  volume: ['tasks'],
  secret: ['managers', 'tasks'],
  certificate: ['managers'],
  zone: [],
  loop: ['managers', 'tasks'],
  replaced: ['tasks'],
  image: ['tasks'],
  id: ['tasks'],
  registry: [],
  template: ['tasks'],
  mount: ['tasks'],
  grant: ['tasks'],
  store: ['managers'],
  desired: ['managers'],
  cores: ['tasks'],
  trust: ['managers'],
  token: ['managers'],
  limit: ['tasks'],
  file: ['tasks'],
} as const;
export type Drawing = keyof typeof DRAWING_LAYERS;
export const DRAWINGS = Object.keys(DRAWING_LAYERS) as Drawing[];

/** Maps each drawing to its subject, such as a service or a label's key. If that is empty, the view chooses one. */
export type RequestedDrawings = Partial<Record<Drawing, string>>;
