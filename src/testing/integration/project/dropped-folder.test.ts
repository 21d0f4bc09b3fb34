// @module-tag slow
import { expect, test } from 'vitest';
import type { ImportRequest } from '../../../protocol/import.ts';
import { requestOf } from '../../../stacks/docker-output/request-of.ts';
import { connect } from '../../saved-work/page-calls.ts';
import { projectUser } from './project-user.ts';

const review = async (request: ImportRequest) =>
  (
    await connect()({
      call: 'read-import',
      name: 'shop',
      onlyUsed: true,
      buildsCode: true,
      nodes: { managers: 1, workers: 1 },
      ...request,
    })
  ).plan;

const NODE = 'FROM node:26-alpine\nWORKDIR /app\n';
const FILES = {
  'stack.yml': `services:
  api: { image: me/api, ports: ["5000:3000"] }
  crash: { image: crash }
  db: { image: mongo }
  mailer: { build: mailer, ports: ["8025:8025"] }
  site: { image: me/site }
  typo: { image: typo }
`,
  '.gitignore': 'package-lock.json\n.env\n',
  'api/Dockerfile': `${NODE}COPY package.json package-lock.json ./\nRUN npm ci\nCOPY images images\nCOPY . .\nCMD ["node", "--env-file=.env", "app.js"]\n`,
  'api/package.json': '{}',
  'api/package-lock.json': '{}',
  'api/.env': 'GREETING=mine\nAPI_TOKEN=PRIVATE\nOTHER=PRIVATE\n',
  'api/app.js':
    "const { GREETING, API_TOKEN } = process.env;\nrequire('http').createServer((q, r) => r.end(GREETING)).listen(3000);",
  'crash/Dockerfile': `${NODE}CMD ["node", "-e", "throw 1"]\n`,
  'mailer/Dockerfile': 'FROM eclipse-temurin:21\nCOPY target/app.jar .\nCMD ["java", "-jar", "app.jar"]\n',
  'site/Dockerfile': `${NODE}RUN npx vite build\nFROM nginx:1.27\nCOPY --from=0 /app/dist /usr/share/nginx/html\n`,
  'typo/Dockerfile': `${NODE}COPY gone.js .\n`,
};

test('each line says what then runs, the log repeats its reason, and a failed build stops no other service', async () => {
  const plan = await review({ files: FILES, unread: ['api/images/logo.png'] });
  const lines = Object.fromEntries(plan.services.map((line) => [line.name, line]));
  expect(lines).toMatchObject({
    api: { execution: { kind: 'code' }, dockerfile: 'api/Dockerfile' },
    crash: { execution: { kind: 'code' } },
    db: { execution: { kind: 'stand-in', reason: { is: 'software', name: 'mongo' } } },
    mailer: {
      execution: { kind: 'stand-in', reason: { is: 'language', name: 'Java' } },
      standInPorts: expect.arrayContaining([8025]),
    },
    site: { execution: { kind: 'imitated', base: 'nginx:1.27', lacks: ['/app/dist'] } },
    typo: { execution: { kind: 'stand-in', reason: { is: 'image' } }, buildError: expect.stringContaining('gone.js') },
  });
  expect(JSON.stringify(plan.start)).not.toContain('PRIVATE');

  const user = await projectUser(plan.start, '');
  await user.run(`${plan.buildCommands.join(' && ')} && sleep 30`);
  expect(await user.run('curl -s node2:5000')).toBe('mine');
  expect(await user.run('docker service logs shop_mailer')).toContain('because Java does not run here');
  expect((await user.plan()).need).toBeUndefined();
});

test('a line names the build step that did not run, or the mount that hides its output', async () => {
  const built = `${NODE}COPY . .\nRUN npm install && npm run build\n`;
  const files = {
    'stack.yml': `services:
  api: { build: api }
  dev: { build: api, volumes: ["./api:/app"] }
  web: { build: web }
`,
    'api/Dockerfile': `${built}${NODE}COPY --from=0 /app/dist dist\nCMD ["node", "dist/main.js"]\n`,
    'api/package.json': '{"scripts": {"build": "nest build"}, "devDependencies": {"@nestjs/cli": "^11"}}',
    'web/Dockerfile': `${built}CMD ["node", "-e", "setInterval(() => {}, 1e6)"]\n`,
    'web/package.json': '{"scripts": {"build": "vite build"}, "devDependencies": {"vite": "^7"}}',
  };
  const { services } = await review({ files });
  const missing = { is: 'missing-file', file: '/app/dist/main.js' };
  expect(Object.fromEntries(services.map(({ name, execution }) => [name, execution]))).toEqual({
    api: { kind: 'stand-in', reason: { ...missing, skippedBuild: 'nest build' } },
    dev: { kind: 'stand-in', reason: { ...missing, mount: '/app' } },
    web: { kind: 'code', skippedBuild: 'vite build' },
  });
});

test('a repeated import keeps a choice against a build, and the placeholders of the others', async () => {
  const files = {
    'stack.yml': 'services:\n  a: { image: me/a }\n  b: { image: me/b }\n',
    'a/Dockerfile': 'FROM nginx\nCOPY logo.png .\n',
    'a/index.html': '',
    'b/Dockerfile': 'FROM nginx\n',
  };
  const first = await review({ files, unread: ['a/logo.png'], dockerfiles: { b: '' } });
  expect(first.buildCommands.join()).toMatch(/build -t me\/a a,docker push/);
  expect((await review(requestOf(first.start))).buildCommands).toEqual(first.buildCommands);
});

test('a faulty stack file is passed over and named, and so is one without the code', async () => {
  const files = {
    'a-stack.yml': 'services:\n  db: { image: redis, prots: [] }\n',
    'b-stack.yml': 'services:\n  cache: { image: redis }\n',
  };
  const plan = await review({ files });
  expect(plan).toMatchObject({ services: [{ name: 'cache' }], changes: [expect.stringContaining('a-stack.yml:2')] });
  await expect(review({ files, stackFiles: ['a-stack.yml'] })).rejects.toThrow('prots');
  const own = { 'compose.yml': 'services:\n  web: { build: . }\n', Dockerfile: 'FROM nginx\n' };
  expect((await review({ files: { ...files, ...own } })).start.imported.stackFiles).toEqual(['compose.yml']);
});
