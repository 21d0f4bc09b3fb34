// @module-tag slow
/** A `RUN` step fails the build if it certainly would in Docker, and never otherwise. */
import { expect, test } from 'vitest';
import { type CommandResult, swarmOf } from '../../fixtures/cli-user.ts';

const user = swarmOf(1, 0);
const FILES = {
  'package.json': '{"scripts": {"build": "vite build"}}\n',
  'package-lock.json': '{}\n',
  'requirements.txt': 'flask\n',
  'index.php': 'hi\n',
  'go.mod': 'module shop\n',
  'check.sh': '#!/bin/sh\necho checking\nexit 4\n',
  'setup.sh': '#!/bin/bash\n[[ -d /tmp ]] && echo ready > /state\n',
};
await user.ok('node1', 'mkdir app');
for (const [name, text] of Object.entries(FILES)) user.file('node1', `app/${name}`, text);

function build(dockerfile: string, options = '--no-cache'): Promise<CommandResult> {
  user.file('node1', 'app/Dockerfile', `FROM ${dockerfile}\n`);
  return user.run('node1', `docker build ${options} -t mine app`);
}

test.each<[dockerfile: string, exit: number, output: string]>([
  ['alpine\nRUN false', 1, "The command '/bin/sh -c false' returned a non-zero code: 1"],
  ['acme/base\nRUN echo before; exit 3', 3, 'before\nThe command'],
  ['alpine\nRUN ["sh", "-c", "exit 5"]', 5, "The command 'sh -c exit 5' returned"],
  ['alpine\nRUN apt-get update', 127, '/bin/sh: apt-get: not found'],
  ['node:26-slim\nWORKDIR /app\nRUN apt-get install curl', 100, 'E: Unable to locate package curl'],
  ['node:26\nCOPY . .\nRUN npm ci && apt install -y curl vim', 100, 'E: Unable to locate package vim'],
  [
    'debian\nRUN apt-get update && apt-get install -y jq && rm -rf /var/lib/apt/lists/*\nRUN apt-get -y install git',
    100,
    'E: Unable to locate package git',
  ],
  ['node:26-slim\nRUN apt-get update && apt-get install curl', 1, 'Do you want to continue? [Y/n] Abort.'],
  ['ubuntu\nRUN apt update\nRUN apt install --no-install-recommends python3', 1, 'Abort.'],
  ['node:26-slim\nRUN apk add curl', 127, 'apk: not found'],
  ['debian\nRUN apk add curl', 127, '/bin/sh: 1: apk: not found'],
  ['ubuntu\nRUN cd /tmp && A=1 yum install -y curl', 127, 'yum: not found'],
  ['node:22-alpine\nRUN npm ci\nRUN npm test && apt-get update', 127, 'apt-get: not found'],
  ['eclipse-temurin:21-alpine\nRUN apt-get update', 127, 'apt-get: not found'],
  ['python:3.13-alpine\nRUN ["apt-get", "update"]', 1, 'exec: "apt-get": executable file not found in $PATH'],
  ['alpine\nSHELL ["/bin/bash", "-c"]\nRUN true', 1, 'exec: "/bin/bash": stat /bin/bash: no such file'],
  ['scratch\nRUN echo hi', 1, 'exec: "/bin/sh": stat /bin/sh: no such file'],
  ['alpine\nRUN curl example.com', 127, 'curl: not found'],
  ['alpine\nRUN ehco hi', 127, 'ehco: not found'],
  ['ubuntu\nRUN sudo apt-get update', 127, 'sudo: not found'],
  ['debian\nRUN apt-get update\nRUN curl example.com', 127, 'curl: not found'],
  ['python:3.13-slim\nRUN npm install', 127, 'npm: not found'],
  ['alpine\nRUN useradd app', 127, 'useradd: not found'],
  ['alpine\nRUN cd /app', 2, "can't cd to /app"],
  ['alpine\nRUN mkdir /a\nRUN mkdir /a', 1, 'File exists'],
  ['alpine\nRUN echo hi > /site/index.html', 1, "can't create /site/index.html"],
  ['nginx\nRUN cat /etc/nosuchfile', 1, 'No such file'],
  ['node:22\nWORKDIR /usr/src/app\nCOPY . .\nRUN cat server.js', 1, 'No such file'],
  ['alpine\nRUN chmod +x /start.sh', 1, 'No such file'],
  ['alpine\nRUN ./start.sh', 127, './start.sh: not found'],
  ['alpine\nRUN echo true > /s && /s', 126, 'Permission denied'],
  ['alpine\nCOPY check.sh /\nRUN /check.sh', 4, 'checking'],
  ['alpine\nCOPY requirements.txt /\nRUN grep -q django requirements.txt', 1, 'non-zero code: 1'],
  ['alpine\nARG VERSION\nRUN test -n "$VERSION"', 1, 'non-zero code: 1'],
  ['node:22\nRUN npm ci && echo "open', 2, 'unterminated quoted string'],
  ['node:22\nRUN set -e; npm ci; false; echo no', 1, 'non-zero code: 1'],
  ['debian\nRUN [[ -d /tmp ]]', 127, '[[: not found'],
  ['python:3.13\nRUN python -m venv /v && source /v/bin/activate', 127, 'source: not found'],
  ['alpine\nRUN <<EOF\necho one\nexit 6\nEOF', 6, 'one\n'],
])('FROM %j fails', async (dockerfile, exit, output) => {
  const result = await build(dockerfile);
  expect(result.screen.replaceAll('\n', '')).toContain(output.replaceAll('\n', ''));
  expect(result.screen).not.toContain('Successfully');
  expect(result.exit).toBe(exit);
});

test.each([
  `node:22-alpine AS build
WORKDIR /app
COPY package*.json ./
RUN npm ci && npm run build && cp -r dist /out && cd /out && test -f not-found.html
RUN addgroup -S app && adduser -S app -G app && chown -R app:app /app
FROM nginx:alpine
COPY --from=build /out /site
RUN cat /site/index.html && rm /etc/nginx/conf.d/default.conf /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh`,
  `python:3.13-slim
RUN python -m venv /opt/venv && . /opt/venv/bin/activate && pip install gunicorn
RUN apt-get update && apt-get install -y --no-install-recommends build-essential \\
  && rm -rf /var/lib/apt/lists/* && gcc --version && gunicorn --version
RUN useradd -m app && cd /home/app && mkdir data`,
  `golang:1.24 AS build
COPY go.mod /go/src/shop/
RUN cd src/shop && go mod download && CGO_ENABLED=0 go build -o /shop . && ls -l /shop
FROM alpine
COPY --from=build /shop /shop
RUN /shop --version`,
  'php:8.4-apache\nRUN mv "$PHP_INI_DIR/php.ini-production" "$PHP_INI_DIR/php.ini"',
  'php:8.4-apache\nCOPY index.php /var/www/html/\nRUN cat index.php',
  'php:8.4-fpm\nRUN docker-php-ext-install pdo && curl -sS https://getcomposer.org/installer | php && mv composer.phar /bin/c',
  'nginx\nRUN grep -q worker_processes /etc/nginx/nginx.conf && nginx -t',
  'nginx\nRUN mkdir /var/www && mkdir /etc/nginx/ssl && ls /docker-entrypoint.d',
  'node:22\nRUN set -u; test -n "$NODE_VERSION"',
  'node:22\nRUN v=$NODE_VERSION; [ -n "$v" ] || exit 1',
  'node:22\nRUN for v in $NODE_VERSION; do exit 0; done; exit 1',
  'node:22\nRUN [ "$(npx semver 1)" = 1 ] || exit 1',
  'node:22\nRUN node -v > /v\nRUN grep -q v22 /v',
  'node:22\nRUN if npm ls left-pad; then exit 1; fi',
  'node:22\nRUN npm ls left-pad && exit 1; echo fine',
  'node:22\nRUN npm ls left-pad; [ $? = 1 ]',
  'node:22\nRUN ! npm ls left-pad',
  'debian\nRUN case "$(dpkg --print-architecture)" in amd64) ;; *) exit 1;; esac',
  'alpine\nARG TARGETARCH\nRUN case $TARGETARCH in amd64) ;; *) exit 1;; esac',
  'debian\nRUN . /etc/os-release && test -n "$VERSION_CODENAME"',
  'debian\nRUN ls /etc/apt/sources.list.d/* | grep -q debian',
  'debian\nRUN set -- /etc/apt/*/*.sources; [ "$1" != "/etc/apt/*/*.sources" ]',
  'debian\nRUN grep -q bookworm < /etc/apt/sources.list.d/debian.sources',
  'debian\nRUN echo root:x | chpasswd',
  'node:26\nRUN apt-get install curl git',
  'node:26-slim\nRUN apt-get update\nRUN apt-get install -qq curl',
  'node:26-slim\nRUN apt-get -o Acquire::Retries=3 update && apt-get -qy install curl',
  'debian\nRUN apt-get update && echo y | apt-get install curl',
  'debian\nRUN apt-get install -y curl || true',
  'php:8.4\nRUN curl -fsSL https://example.com/setup | bash -\nRUN apt-get install -y vim',
  'debian\nRUN --mount=type=cache,target=/var/lib/apt apt-get install -y curl',
  'acme/base\nRUN apt-get install curl',
  'debian\nRUN update-alternatives --list awk',
  'alpine\nRUN set -e; command -v apt-get && apt-get update; apk add curl; curl example.com',
  'alpine\nRUN apk add nodejs\nRUN node -v',
  'alpine\nRUN wget -O /a.tgz https://example.com/a.tgz && tar xzf /a.tgz && cd a && ./configure && make',
  'alpine\nADD https://example.com/a.txt /a.txt\nRUN cat /a.txt',
  'alpine\nRUN --mount=type=secret,id=a,target=/a cat /a',
  'alpine\nRUN --network=none ["ldconfig", "/"]',
  'python:3.13\nRUN <<EOF\n#!/usr/bin/env python\nprint("a")\nEOF',
  `node@sha256:${'a'.repeat(64)}\nRUN apk add git`,
  'alpine\nWORKDIR /a\nVOLUME /v\nWORKDIR /b\nRUN cd /a && cd /v',
  'wordpress:cli\nRUN apk add git',
  'mysql:8.0-debian\nRUN apt-get update',
  'acme/base\nRUN cd /app && ./build',
  'debian\nRUN rm /bin/sh && ln -s /bin/bash /bin/sh\nRUN [[ -d /tmp ]] && source /etc/profile',
  'alpine\nRUN while true; do :; done',
])('FROM %j goes on, and says what it assumes', async (dockerfile) => {
  const { exit, screen } = await build(dockerfile);
  expect(screen).toMatch(/^swarmscope: .*assumed[\s\S]*Successfully built/m);
  expect(screen).not.toMatch(/No such file|not found/);
  expect(exit).toBe(0);
});

test.each([
  'alpine\nRUN false; true',
  'alpine\nRUN false | cat\nRUN cd /app || mkdir /app\nRUN cd /app',
  'alpine\nARG A=1\nARG B=$A\nRUN test $B = 1',
  'alpine\nARG V=2\nRUN test "$V" = 2 && touch /t\nRUN cat /t',
  'debian\nSHELL ["/bin/bash", "-o", "pipefail", "-c"]\nRUN [[ -d /tmp ]]',
  'debian\nCOPY setup.sh /\nRUN /setup.sh\nRUN grep ready /state',
])('FROM %j builds without a note', async (dockerfile) => {
  const { exit, screen } = await build(dockerfile);
  expect(screen).not.toContain('swarmscope:');
  expect(exit).toBe(0);
});

test('the rest of a step runs after a command that lacks a file of the real image', async () => {
  await build('node:22\nRUN cp /usr/share/zoneinfo/UTC /etc/localtime && cd /home/node && echo hi > a');
  expect(await user.ok('node1', 'docker run --rm mine cat /home/node/a')).toBe('hi');
});

test('a step prints its output unless it is cached, and a failed one is never cached', async () => {
  const dockerfile = 'alpine\nRUN echo hel""lo\nRUN exit 3';
  expect(await build(dockerfile, '')).toMatchObject({ exit: 3, screen: expect.stringContaining('\nhello\n') });
  const again = await build(dockerfile, '');
  expect(again.screen).toMatch(/lo\n ---> Using cache\n.*\n.*exit 3\n ---> Running in \w+\nThe command/);
  expect(again.exit).toBe(3);
});
