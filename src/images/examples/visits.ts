/** How visitors use the example applications. A front end is known by its image, whatever its service is called. */
import { behaviourOf, definesApplication } from '../../docker/behaviour/labels.ts';
import type { Visit } from '../../docker/behaviour/visits.ts';
import type { Image } from '../../engine/runtime/container.ts';
import { metadataOfImage } from '../catalogue/metadata.ts';
import { blogSourceOf } from './recognition.ts';

const reject = '<p class="error">{}</p>';

const shop: Visit[] = [
  {
    name: 'The shop',
    request: 'GET /',
    weight: 2,
    reject,
    counts: 'invoices',
    count: '<h2>Invoices*<p>{}</p>',
    show: 'in total*</td><td>{}</td>*<td>{}</td>',
    version: '<h2>Customers {} ',
  },
  {
    name: 'Invoicing',
    request: 'POST /',
    body: 'create=invoice&customer={1|2}&product={1|2|3}&quantity={1|2|5}',
    reject,
    adds: 'invoices',
  },
];

/** By the name of the front end's program. */
export const EXAMPLE_VISITS: Readonly<Record<string, readonly Visit[]>> = {
  vote: [{ name: 'Voting', request: 'POST /', body: 'vote={a|a|a|b|b}', expect: '✓', adds: 'votes' }],
  'vote-result': [
    {
      name: 'The result page',
      request: 'GET /',
      weight: 2,
      counts: 'votes',
      count: '"votes">{}</p>',
      // The page asks its database once a second.
      lag: '1050ms',
      bar: '<h2>{}</h2>*">{}%',
    },
  ],
  blog: [
    {
      name: 'Reading',
      request: 'GET /',
      weight: 3,
      reject,
      counts: 'posts',
      count: '</form>*<p>{} post',
      show: '<h3>{}</h3>',
      version: '<small>{} from',
    },
    {
      name: 'Posting',
      request: 'POST /posts',
      body: 'title={Hello+from|Rain+in|A+day+in|Coffee+in}+{Oslo|Lima|Accra|Hanoi|Perth}&body=By+visitor+{n}.',
      reject,
      adds: 'posts',
    },
  ],
  'demo-gateway': shop,
  'demo-webapp': shop,
  drupal: [
    { name: 'The site', request: 'GET /', expect: 'Welcome', reject, setup: '/core/install.php', show: '<h1>{}</h1>' },
  ],
};

/** The `visits` setting replaces an example's own. */
export function visitsOf(image: Image | null, labels: Readonly<Record<string, string>>): readonly Visit[] | null {
  const behaviour = behaviourOf({ ...image?.labels, ...labels });
  if (behaviour.visits || definesApplication(behaviour)) return behaviour.visits ?? [];
  if (!image) return null;
  return EXAMPLE_VISITS[blogSourceOf(image) ? 'blog' : (metadataOfImage(image)?.program ?? '')] ?? [];
}
