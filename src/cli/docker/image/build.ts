/**
 * `docker build` with the legacy builder: sends the build context and prints the daemon's output.
 * Source: `cli: cli/command/image/build.go`.
 */

import { validateImage } from '../../../docker/image-reference.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { listFlag } from '../../flags/flag.ts';
import { flagLines } from '../../flags/flag-lines.ts';
import { boolFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';
import { parseLabel, toRecord } from '../../opts/key-value.ts';
import { CommandFailure, orFail } from '../client.ts';
import { type Command, type CommandContext, exactArgs } from '../command.ts';
import { pairsQuery, readBuildContext, sendBuild, sendingLine } from './send-build.ts';

const buildArgs = stringListFlag({ name: 'build-arg', description: 'Variables of the build' });
const file = stringFlag({ name: 'file', shorthand: 'f', description: 'The Dockerfile (without: PATH/Dockerfile)' });
const idFile = stringFlag({ name: 'iidfile', description: "File for the image's ID" });
const labels = listFlag({ name: 'label', description: 'Labels of the image', parse: parseLabel });
const platform = stringFlag({ name: 'platform', description: 'Platform of the image' });
const pull = boolFlag({ name: 'pull', description: 'Look for a newer base image first' });
const quiet = boolFlag({ name: 'quiet', shorthand: 'q', description: "Print the image's ID alone" });
const noCache = boolFlag({ name: 'no-cache', description: 'Use nothing of earlier builds' });
const target = stringFlag({ name: 'target', description: 'Stop after this stage' });
const tags = listFlag({
  name: 'tag',
  shorthand: 't',
  description: 'Name of the image ("name:tag")',
  parse: (text) => {
    const diagnostic = validateImage(text);
    return diagnostic === null ? { ok: true, value: text } : { ok: false, message: diagnostic };
  },
});
const ignored = flagLines(`
  --add-host list  Names of hosts, and their addresses ("host:ip")
  --cache-from strings  Images to use parts of
  --cgroup-parent string  Control group above that of RUN
  --compress  Send the folder compressed
  --cpu-period int  Period of the CPU quota
  --cpu-quota int  CPU time in a period
  -c, --cpu-shares int  Share of the CPUs, as a weight
  --cpuset-cpus string  CPUs to run on (0-3, 0,1)
  --cpuset-mems string  Memory nodes to use (0-3, 0,1)
  --disable-content-trust  Do not check signatures (default true)
  --force-rm  Remove containers between steps in any case
  --isolation string  How containers are kept apart
  -m, --memory bytes  Memory that RUN may use
  --memory-swap bytes  Memory and swap together
  --network string  Network of RUN (default "default")
  --rm  Remove containers between steps (default true)
  --security-opt strings  Security options
  --shm-size bytes  Size of "/dev/shm"
  --ulimit ulimit  Limits of processes (default [])
`);

/** Docker's deprecation notice for building without buildx. */
export const LEGACY_BUILDER = `DEPRECATED: The legacy builder is deprecated and will be removed in a future release.
            Install the buildx component to build images with BuildKit:
            https://docs.docker.com/go/buildx/

`;

export const buildCommand: Command = {
  kind: 'command',
  name: 'build',
  aliasLine: 'docker image build, docker build, docker builder build',
  usage: '[OPTIONS] PATH | URL | -',
  description: 'Make an image of a Dockerfile',
  notice: LEGACY_BUILDER,
  args: exactArgs(1),
  flags: [buildArgs, file, idFile, labels, noCache, platform, pull, quiet, tags, target, ...ignored],
  run: build,
};

async function build(context: CommandContext): Promise<number> {
  const { api, args, err, flags, out, process } = context;
  const buildContext = orFail(readBuildContext(process, args[0]!, flags.get(file)));
  const isQuiet = flags.get(quiet);
  if (!isQuiet) err(sendingLine(buildContext));
  const query = {
    buildargs: pairsQuery(toRecord(flags.get(buildArgs))),
    labels: pairsQuery(toRecord(flags.get(labels))),
    nocache: flags.get(noCache),
    platform: flags.get(platform) || undefined,
    pull: flags.get(pull),
    q: isQuiet,
    t: flags.get(tags).join(',') || undefined,
    target: flags.get(target) || undefined,
  };
  const stdout = isQuiet ? { write: () => undefined, closed: false, terminal: null } : process.stdout;
  let imageId: string;
  try {
    imageId = await sendBuild(api, buildContext, query, stdout, process.signal);
  } catch (error) {
    // The client exits with the code of the step that has failed.
    const failure = error instanceof CommandFailure && /^The command '.*non-zero code: (\d+)$/s.exec(error.message);
    if (!failure) throw error;
    return context.fail(failure[0], Number(failure[1]));
  }
  if (isQuiet) out(`${imageId}\n`);
  if (flags.get(idFile) !== '') process.host.files.write(resolvePath(process.cwd, flags.get(idFile)), imageId);
  return 0;
}
