/**
 * The recordings come from Docker 20.10, and the simulator follows Docker 28. A recorded line whose wording has changed since is
 * reworded here, so that its step is still compared. Steps whose behaviour has changed are in `known-differences.ts`.
 */

interface Rewording {
  readonly recorded: RegExp;
  readonly now: string;
  /** The file of moby 28.2.2 that has the new text. */
  readonly source: string;
}

const REWORDINGS: readonly Rewording[] = [
  {
    recorded: /Invalid filter 'status=(\w+)'/,
    now: "invalid filter 'status=$1': invalid value for state ($1): must be one of created, running, paused, restarting, removing, exited, dead",
    source: 'daemon/list.go',
  },
  { recorded: /Invalid filter '/, now: "invalid filter '", source: 'api/types/filters/errors.go' },
  { recorded: /Invalid signal: /, now: 'invalid signal: ', source: 'vendor/github.com/moby/sys/signal/signal.go' },
  {
    recorded: /Cannot kill container: /,
    now: 'cannot kill container: ',
    source: 'api/server/router/container/container_routes.go',
  },
  {
    recorded: /(?<=daemon: )strconv.Atoi: parsing "(\w+)"/,
    now: "invalid filter 'exited=$1': $&",
    source: 'daemon/list.go',
  },
  {
    recorded: /Unrecognised filter value for health: (\w+)/,
    now: "invalid filter 'health=$1': invalid value for health ($1): must be one of none, starting, healthy, unhealthy",
    source: 'daemon/list.go',
  },
  { recorded: /no such container (\w+)$/, now: 'No such container: $1', source: 'container/view.go' },
  {
    recorded: /You cannot remove a running container (\w{12}).*/,
    now: 'cannot remove container "$1": container is running: stop the container before removing or force remove',
    source: 'daemon/delete.go',
  },
  {
    recorded: /Invalid subnet (\S+) : .*/,
    now: 'invalid network config:\ninvalid subnet $1: invalid CIDR block notation',
    source: 'api/types/network/ipam.go',
  },
  { recorded: /Range of CPUs is/, now: 'range of CPUs is', source: 'daemon/daemon_unix.go' },
  { recorded: /no such image: \S+ No such image/, now: 'No such image', source: 'daemon/images/image.go' },
  {
    recorded: /container cannot be disconnected from host network or connected to host network/,
    now: 'cannot connect container to host network - container must be created in host network mode',
    source: 'runconfig/errors.go',
  },
  {
    recorded:
      /(?<=docker: Error response from daemon: )(?=driver failed programming|Could not attach to network|attaching to network failed|network \S+ not found)/,
    now: 'failed to set up container networking: ',
    source: 'daemon/start_linux.go',
  },
];

/** Returns a recorded line as Docker 28 words it, which may take several lines. */
export function inDocker28(line: string): string[] {
  return REWORDINGS.reduce((text, { recorded, now }) => text.replace(recorded, now), line).split('\n');
}
