/** Times a student's work on the starter, an Express application with PostgreSQL, and on one ten times as large. */
import { BUILD_NOTES, CheckedStack, DEPLOY_NOTES } from '../../fixtures/checked-stack.ts';
import { processorMs, type Section } from '../measurement.ts';
import { pageSession } from './lecture.ts';

const PSQL = 'docker exec -i $(docker ps -qf name=notes_db) psql -q -U postgres -v ON_ERROR_STOP=1';
const REPORT =
  'SELECT city, count(*), sum(total) FROM orders JOIN customers c ON c.id = customer GROUP BY 1 ORDER BY 3';

const lines = (count: number, line: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => `${line(at + 1)}\n`).join('');

/** For each unit of `size`: five modules of 100 lines, and a dump of 500 rows. */
function filesOf(size: number): Record<string, string> {
  const code = lines(
    100,
    (at) => `export const rule${at} = (order) => order.total > ${at} && order.city !== 'c${at}';`,
  );
  const modules = Array.from({ length: 5 * size }, (_, at) => [`notes/rules${at}.js`, `// Part ${at}\n${code}`]);
  const dump = `CREATE TABLE customers (id SERIAL PRIMARY KEY, email TEXT UNIQUE NOT NULL, city TEXT);
CREATE TABLE orders (id SERIAL PRIMARY KEY, customer INT REFERENCES customers, total NUMERIC(8, 2));
${lines(100 * size, (at) => `INSERT INTO customers (email, city) VALUES ('c${at}@example.com', 'city${at % 20}');`)}
${lines(400 * size, (at) => `INSERT INTO orders (customer, total) VALUES (${1 + (at % (100 * size))}, ${at % 90}.5);`)}`;
  return { ...Object.fromEntries(modules), 'notes/dump.sql': dump };
}

async function* timesOf(size: number): AsyncGenerator<[string, number]> {
  const imports = `cd ~/notes && for file in rules*.js; do echo "import './$file';"; done >> app.js`;
  const scale = `sed -i 's/replicas: 1$/replicas: ${2 * size}/; s/POSTGRES_PASSWORD: example/&\\n    deploy: {placement: {constraints: [node.hostname==node1]}}/' stack.yml`;
  const stack = await CheckedStack.open('my-app', filesOf(size), `${imports} && ${scale}`, 'true');
  const { swarm } = stack;
  let link = '';
  let ticked: string[] = [];
  const works = {
    'Build and push': () => stack.run(BUILD_NOTES),
    async 'Deploy, until the tasks run'() {
      await stack.run(DEPLOY_NOTES);
      await swarm.waitFor('converged');
      await swarm.time.advance(15);
    },
    'Import a dump': () => stack.run(`${PSQL} < dump.sql`),
    'A join': () => stack.run(`${PSQL} -c '${REPORT}'`),
    'Post notes': () => stack.run(`for i in $(seq ${20 * size}); do curl -fsS -d text=note$i node2:8080; done`),
    'The checklist': () => stack.check(),
    async 'Share, until the dialog shows'() {
      const { contents } = await stack.port.call<'list-texts'>({ call: 'list-texts', view: '' });
      ticked = contents.flatMap(({ id, beginsTicked }) => (beginsTicked ? id : []));
    },
    'Share, the replay in the background': () =>
      stack.port.call({ call: 'compare-shared', run: '', view: '', privateValues: ticked }),
    'Share with the ticked text': () => stack.port.call({ call: 'share', view: '', privateValues: ticked }),
    async 'Share with all private values'() {
      ({ link } = await stack.port.call<'share'>({ call: 'share', view: '', privateValues: true }));
    },
    async Open() {
      const { failure } = await pageSession().call({ call: 'open', moment: { link } });
      if (failure) throw new Error(failure);
    },
  };
  for (const [name, work] of Object.entries(works)) yield [name, await processorMs(work)];
}

export const ownApplication: Section = {
  name: 'own-application',
  title: 'Processor time of the work on an own application (one run each)',
  async *run() {
    for (const size of [1, 10])
      for await (const [what, ms] of timesOf(size))
        yield { what: `${what}: ${size} x`, unit: 'ms', values: [ms], better: 'less' };
  },
};
