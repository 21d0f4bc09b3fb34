/** Describes the pictures on the cards of Essentials and the scenarios. `npm run cards` takes them. */
import { MOMENTS, type Moment } from './moments.ts';

export interface Card extends Partial<Moment> {
  /** A selector. The picture is as wide as its elements and the margin on either side. */
  subject: string;
  margin?: number;
  /** Aligns the picture with the subject's top (0), middle (0.5, the default) or bottom (1). */
  anchor?: number;
}

const NODES = '[data-ref^="machine:"]';
const SERVICES = '[data-ref^="service:"]';
const SERVICE_CARDS = `li:has(${SERVICES})`;
const LAPTOP = [1366, 650] as const;

const nodes = (...numbers: number[]): string => numbers.map((number) => `[data-ref="machine:node${number}"]`).join();
const application = (start: string): Card => ({ start, view: 'application', subject: SERVICES, margin: 22 });
const blog: Card = { start: 'blog', subject: nodes(2), margin: 50, anchor: 0.5 };

export const CARDS: Readonly<Record<string, Card>> = {
  'lesson-ten-minutes': { ...MOMENTS['missed-heartbeats'], window: LAPTOP, subject: nodes(4, 5) },
  'lesson-init-and-join': { ...MOMENTS['join-tokens'], window: LAPTOP, subject: nodes(1, 3), anchor: 0 },
  'lesson-who-is-who': { window: LAPTOP, subject: nodes(3, 4), anchor: 0 },
  'lesson-create-and-scale': { window: LAPTOP, subject: SERVICE_CARDS, margin: 16 },
  'lesson-rush-hour': { steps: [{ click: 'Rush hour' }, { advance: 30 }], window: LAPTOP, subject: nodes(1, 2) },
  'lesson-leader-dies': { ...MOMENTS.vote, window: LAPTOP, subject: nodes(1, 3), anchor: 1.15 },
  'lesson-drupal-and-postgres': application('drupal'),
  'lesson-routing-mesh': { view: 'network', window: [1100, 635], subject: nodes(2, 5), anchor: 0 },
  'lesson-stack': {
    start: '1+2',
    steps: [
      { run: "echo 'services: { web: { image: nginx }, db: { image: redis } }' > site.yml" },
      { run: 'docker stack deploy -d -c site.yml site' },
      { advance: 20 },
    ],
    draw: ['file'],
    window: LAPTOP,
    subject: `[data-drawing=file], ${SERVICE_CARDS}`,
    anchor: 0,
  },
  'lesson-blog': blog,
  'lesson-voting-stack': application('voting-app'),
  'lesson-shop': application('microservices'),

  'scenario-first-swarm': { subject: NODES, anchor: 1 },
  'scenario-my-app': {
    ...application('my-app'),
    steps: [
      { run: 'cd notes && docker compose -f stack.yml build --push && docker stack deploy -d -c stack.yml notes' },
      { advance: 20 },
    ],
    window: [1500, 760],
  },
  'scenario-voting-app': application('voting-app'),
  'scenario-drupal': application('drupal'),
  'scenario-blog': blog,
  'scenario-microservices': application('microservices'),
  'scenario-blank': { start: 'blank', subject: NODES },
  'scenario-laptop': { start: 'laptop', subject: NODES, margin: 80 },
  'scenario-tutorial': { start: 'tutorial', window: [760, 760], subject: NODES },
  'scenario-1+2': { start: '1+2', subject: NODES, anchor: 0.9 },
  'scenario-3+2': { start: '3+2', subject: NODES, anchor: 1 },
  'scenario-5+5': { start: '5+5', window: [1240, 760], subject: NODES, anchor: 1 },
  sizes: { start: '50x400', subject: 'canvas', margin: -340, anchor: 0.3 },
};
