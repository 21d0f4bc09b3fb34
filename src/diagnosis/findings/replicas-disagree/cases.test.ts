// @module-tag slow
import { curl, deployProgram, LISTEN, OWN_PROGRAM_START } from '../../../testing/fixtures/ui/own-program.ts';
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const twoReplicas = (...lines: string[]): string[] => deployProgram([...lines, LISTEN], { options: '--replicas 2' });
const POST = curl('/', 1, '-d milk');
const TEXT = "app.use(express.text({ type: '*/*' }));";

testSentences(
  [
    {
      name: 'a session in memory, whose last request succeeds',
      moves: [
        ...twoReplicas(
          "let isKnown = false; app.get('/in', (_, response) => response.cookie('sid', (isKnown = true)).end());",
          "app.get('/me', (_, response) => response.sendStatus(isKnown ? 200 : 401));",
        ),
        curl('/in', 1, '-c jar'),
        curl('/me', 4, '-b jar'),
      ],
      says: /^shop\.\d answers HTTP 401 to a session from shop\.\d\. Each replica has its own memory/,
    },
    {
      name: 'an upload in the files of one container',
      moves: [
        ...twoReplicas(
          TEXT,
          "app.post('/', ({ body }, response) => response.send(require('fs').writeFileSync('/tmp/a', body)));",
          "app.use(express.static('/tmp'));",
        ),
        POST,
        curl('/a?token=secret', 2),
      ],
      says: /^shop\.\d answers GET \/a with HTTP 404, unlike shop\.\d\./,
    },
    {
      name: 'a file that appears in a volume which both share',
      moves: [
        ...deployProgram(
          [
            "app.get('/save', (_, response) => response.send(require('fs').writeFileSync('/data/a', 'milk')));",
            "app.use(express.static('/data'));",
            LISTEN,
          ],
          { options: '--replicas 2 --mount src=files,dst=/data' },
        ),
        curl('/a'),
        curl('/save', 2),
        curl('/a'),
      ],
      says: /were spread over 2 containers/,
      neverShows: { code: 'replicas-disagree' },
    },
    {
      name: 'a counter',
      moves: [...twoReplicas("let n = 0; app.get('/', (_, response) => response.json(++n));"), curl('/', 4)],
      says: /^shop\.\d and shop\.\d each keep their own count\./,
    },
    {
      name: 'a list',
      moves: [
        ...twoReplicas(
          TEXT,
          "const all = []; app.all('/', ({ body }, response) => response.json(body ? all.push(body) : all));",
        ),
        POST,
        curl('/', 2),
      ],
      says: /^shop\.\d answers GET \/ without the change that shop\.\d received\./,
    },
    {
      name: 'a host name, the time and a random number are no state',
      moves: [
        ...twoReplicas(
          "app.all('/', (_, response) => response.json([require('os').hostname(), Date.now(), Math.random()]));",
        ),
        POST,
        curl('/', 6),
      ],
      says: /were spread over 2 containers/,
      neverShows: { code: 'replicas-disagree' },
    },
  ].map((one) => ({ ...one, start: OWN_PROGRAM_START })),
);
