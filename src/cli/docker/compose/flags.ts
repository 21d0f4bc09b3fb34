/** Flags of the commands of `docker compose`. Source: `compose: cmd/compose/up.go` and its neighbours. */
import { flagLines } from '../../flags/flag-lines.ts';
import { boolFlag, intFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';

const texts = { valueWord: 'stringArray' };

/** A number of seconds. `changed` tells whether it was given. */
export const timeout = intFlag({
  name: 'timeout',
  shorthand: 't',
  description: 'Seconds that a container has to stop before it is killed',
});

export const removeOrphans = boolFlag({
  name: 'remove-orphans',
  description: 'Remove containers of services that the files do not name any more',
});

export const index = intFlag({ name: 'index', description: 'Number of the container, if the service has several' });

export const protocol = stringFlag({
  name: 'protocol',
  default: 'tcp',
  description: 'tcp or udp',
  values: ['tcp', 'udp'],
});

export const quiet = boolFlag({ name: 'quiet', shorthand: 'q', description: 'Show no progress' });

/** Flags that `up` and `create` share. */
export const createFlags = {
  build: boolFlag({ name: 'build', description: 'Build images first' }),
  forceRecreate: boolFlag({ name: 'force-recreate', description: 'Make containers anew even if nothing has changed' }),
  noBuild: boolFlag({ name: 'no-build', description: 'Build no image, whatever the files say' }),
  noRecreate: boolFlag({ name: 'no-recreate', description: 'Leave containers that are there as they are' }),
  pull: stringFlag({
    name: 'pull',
    default: 'policy',
    description: 'When to pull images ("always"|"missing"|"never")',
    values: ['always', 'missing', 'never'],
  }),
  quietPull: boolFlag({ name: 'quiet-pull', description: 'Pull without showing progress' }),
  removeOrphans,
  scale: stringListFlag({
    name: 'scale',
    description: 'How many containers a service is to have (SERVICE=NUM), whatever the files say',
    ...texts,
  }),
};

export const upFlags = {
  ...createFlags,
  abortOnExit: boolFlag({ name: 'abort-on-container-exit', description: 'Stop all containers when one has stopped' }),
  abortOnFailure: boolFlag({
    name: 'abort-on-container-failure',
    description: 'Stop all containers when one has failed',
  }),
  alwaysRecreateDeps: boolFlag({
    name: 'always-recreate-deps',
    description: 'Make also those anew that the services depend on',
  }),
  attach: stringListFlag({ name: 'attach', description: 'Show the output of these services alone', ...texts }),
  attachDependencies: boolFlag({
    name: 'attach-dependencies',
    description: 'Show also the output of what the services depend on',
  }),
  detach: boolFlag({ name: 'detach', shorthand: 'd', description: 'Leave the containers running in the background' }),
  exitCodeFrom: stringFlag({
    name: 'exit-code-from',
    description: "End with this service's exit code; as --abort-on-container-exit",
  }),
  noAttach: stringListFlag({ name: 'no-attach', description: 'Do not show the output of these services', ...texts }),
  noColor: boolFlag({ name: 'no-color', description: 'Print without colours' }),
  noDeps: boolFlag({ name: 'no-deps', description: 'Leave out what the services depend on' }),
  noPrefix: boolFlag({ name: 'no-log-prefix', description: "Print lines without the container's name" }),
  noStart: boolFlag({ name: 'no-start', description: 'Make the containers, but do not start them' }),
  renewVolumes: boolFlag({
    name: 'renew-anon-volumes',
    shorthand: 'V',
    description: 'Begin with empty volumes where they have no name',
  }),
  timeout,
  timestamps: boolFlag({ name: 'timestamps', description: 'Print when each line was written' }),
  wait: boolFlag({ name: 'wait', description: 'Wait until all services run and are healthy; as --detach' }),
  waitTimeout: intFlag({ name: 'wait-timeout', description: 'Seconds to wait for that at most' }),
};

export const downFlags = {
  removeOrphans,
  rmi: stringFlag({
    name: 'rmi',
    description: 'Remove images, too: "all", or those without a name of their own ("local")',
    values: ['local', 'all'],
  }),
  timeout,
  volumes: boolFlag({ name: 'volumes', shorthand: 'v', description: 'Remove volumes, too' }),
};

export const psFlags = {
  all: boolFlag({ name: 'all', shorthand: 'a', description: 'List also those that do not run' }),
  filter: stringFlag({ name: 'filter', description: 'List only those with a state ("status=running")' }),
  format: stringFlag({ name: 'format', default: 'table', description: "'table', 'json', or a Go template" }),
  noTrunc: boolFlag({ name: 'no-trunc', description: 'Cut nothing short' }),
  orphans: boolFlag({
    name: 'orphans',
    default: true,
    description: 'List also those of services that the files do not name',
  }),
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Print IDs alone' }),
  services: boolFlag({ name: 'services', description: 'Print names of services' }),
  status: stringListFlag({
    name: 'status',
    description: 'List those in a state: paused, restarting, removing, running, dead, created, exited',
    ...texts,
    values: ['paused', 'restarting', 'removing', 'running', 'dead', 'created', 'exited'],
  }),
};

export const lsFlags = {
  all: boolFlag({ name: 'all', shorthand: 'a', description: 'List also projects that have stopped' }),
  filter: stringFlag({ name: 'filter', description: 'List only projects with a name ("name=shop")' }),
  format: stringFlag({ name: 'format', default: 'table', description: "'table' or 'json'", values: ['table', 'json'] }),
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Print names alone' }),
};

export const imagesFlags = {
  format: lsFlags.format,
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Print IDs alone' }),
};

export const logsFlags = {
  follow: boolFlag({ name: 'follow', shorthand: 'f', description: 'Keep printing new lines' }),
  index,
  noColor: upFlags.noColor,
  noPrefix: upFlags.noPrefix,
  since: stringFlag({ name: 'since', description: 'Begin at a time ("2013-01-02T13:23:37Z") or so long ago ("42m")' }),
  tail: stringFlag({
    name: 'tail',
    shorthand: 'n',
    default: 'all',
    description: 'Print so many lines from the end of each',
  }),
  timestamps: boolFlag({ name: 'timestamps', shorthand: 't', description: 'Print when each line was written' }),
  until: stringFlag({ name: 'until', description: 'End at a time ("2013-01-02T13:23:37Z") or so long ago ("42m")' }),
};

export const buildFlags = {
  buildArg: stringListFlag({ name: 'build-arg', description: 'Variables of the build', ...texts }),
  noCache: boolFlag({ name: 'no-cache', description: 'Use nothing of earlier builds' }),
  pull: boolFlag({ name: 'pull', description: 'Look for newer base images first' }),
  push: boolFlag({ name: 'push', description: 'Push the images afterwards' }),
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Print nothing' }),
  withDependencies: boolFlag({ name: 'with-dependencies', description: 'Build also what the services depend on' }),
};

export const pullFlags = {
  ignoreBuildable: boolFlag({ name: 'ignore-buildable', description: 'Leave out images that can be built' }),
  ignoreFailures: boolFlag({ name: 'ignore-pull-failures', description: 'Go on where an image cannot be pulled' }),
  includeDeps: boolFlag({ name: 'include-deps', description: 'Pull also for what the services depend on' }),
  policy: stringFlag({
    name: 'policy',
    description: 'When to pull ("missing"|"always")',
    values: ['missing', 'always'],
  }),
  quiet,
};

export const pushFlags = {
  ignoreFailures: boolFlag({ name: 'ignore-push-failures', description: 'Go on where an image cannot be pushed' }),
  includeDeps: boolFlag({ name: 'include-deps', description: 'Push also for what the services depend on' }),
  quiet,
};

export const configFlags = {
  format: stringFlag({ name: 'format', default: 'yaml', description: "'yaml' or 'json'", values: ['yaml', 'json'] }),
  hash: stringFlag({ name: 'hash', description: 'Print by what services are told from what they were ("*": all)' }),
  images: boolFlag({ name: 'images', description: 'Print names of images' }),
  output: stringFlag({ name: 'output', shorthand: 'o', description: 'File to write to' }),
  profiles: boolFlag({ name: 'profiles', description: 'Print names of profiles' }),
  quiet: boolFlag({ name: 'quiet', shorthand: 'q', description: 'Check the files and print nothing' }),
  services: boolFlag({ name: 'services', description: 'Print names of services' }),
  volumes: boolFlag({ name: 'volumes', description: 'Print names of volumes' }),
};

export const rmFlags = {
  force: boolFlag({ name: 'force', shorthand: 'f', description: 'Do not ask' }),
  stop: boolFlag({ name: 'stop', shorthand: 's', description: 'Stop the containers first' }),
  volumes: boolFlag({ name: 'volumes', shorthand: 'v', description: 'Remove their volumes without a name, too' }),
};

export const killFlags = {
  removeOrphans,
  signal: stringFlag({ name: 'signal', shorthand: 's', default: 'SIGKILL', description: 'Signal to send' }),
};

export const restartFlags = {
  noDeps: boolFlag({ name: 'no-deps', description: 'Leave out what depends on the services' }),
  timeout,
};

const env = stringListFlag({ name: 'env', shorthand: 'e', description: 'Environment variables', ...texts });
const user = stringFlag({ name: 'user', shorthand: 'u', description: 'User to run as' });
const workdir = stringFlag({ name: 'workdir', shorthand: 'w', description: 'Working directory in the container' });
const noTty = boolFlag({ name: 'no-TTY', shorthand: 'T', description: 'Give it no terminal' });
const interactive = boolFlag({
  name: 'interactive',
  shorthand: 'i',
  default: true,
  description: 'Keep standard input open',
});
const tty = boolFlag({ name: 'tty', shorthand: 't', default: true, description: 'Give it a terminal', hidden: true });

export const execFlags = {
  detach: boolFlag({ name: 'detach', shorthand: 'd', description: 'Leave the command running in the background' }),
  env,
  index,
  interactive: { ...interactive, hidden: true },
  noTty,
  privileged: boolFlag({ name: 'privileged', description: 'Give the command all rights' }),
  tty,
  user,
  workdir,
};

export const runFlags = {
  build: createFlags.build,
  capAdd: stringListFlag({ name: 'cap-add', description: 'Linux capabilities to add' }),
  capDrop: stringListFlag({ name: 'cap-drop', description: 'Linux capabilities to take away' }),
  detach: boolFlag({
    name: 'detach',
    shorthand: 'd',
    description: 'Leave it running in the background and print its name',
  }),
  entrypoint: stringFlag({ name: 'entrypoint', description: "Program to run instead of the image's" }),
  env,
  interactive,
  label: stringListFlag({ name: 'label', shorthand: 'l', description: 'Labels', ...texts }),
  name: stringFlag({ name: 'name', description: 'Name of the container' }),
  noDeps: boolFlag({ name: 'no-deps', description: 'Do not start what the service depends on' }),
  noTty,
  publish: stringListFlag({ name: 'publish', shorthand: 'p', description: 'Ports to publish', ...texts }),
  quietPull: createFlags.quietPull,
  removeOrphans,
  rm: boolFlag({ name: 'rm', description: 'Remove the container when it ends' }),
  servicePorts: boolFlag({ name: 'service-ports', shorthand: 'P', description: "Publish the service's ports" }),
  tty,
  useAliases: boolFlag({ name: 'use-aliases', description: "Let others find it by the service's names" }),
  user,
  volume: stringListFlag({ name: 'volume', shorthand: 'v', description: 'Volumes and folders to mount', ...texts }),
  workdir,
};

export const statsFlags = {
  all: psFlags.all,
  format: stringFlag({ name: 'format', description: "'table', 'json', or a Go template" }),
  noStream: boolFlag({ name: 'no-stream', description: 'Print once and end' }),
  noTrunc: psFlags.noTrunc,
};

export const versionFlags = {
  format: stringFlag({ name: 'format', shorthand: 'f', description: "'pretty' or 'json'", values: ['pretty', 'json'] }),
  short: boolFlag({ name: 'short', description: 'Print the version alone' }),
};

/** Simplified: these flags are accepted and ignored. */
export const yes = flagLines('-y, --yes  Do not ask')[0]!;
