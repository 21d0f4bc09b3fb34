/** Reads a remedy as a student would, and returns the moves that it asks for. */
import type { Snapshot } from '../../protocol/snapshot.ts';

type Reading = [sentence: RegExp, moves: (words: string[], snapshot: Snapshot) => string[]];

const onLeader = (command: string): string => `{{leader}}: docker ${command}`;

/** Long enough for an election, and for the leader to give up on a node. */
const UNTIL_DOWN = 'wait 60';

const READINGS: Reading[] = [
  [/^Power on \S+: docker-machine start (\S+)\.$/, ([node]) => [`!power-on ${node}`]],
  [/^Start the daemon on (\S+): (.+)\.$/, ([node, command]) => [`${node}: ${command}`]],
  [/^To give up that attempt, run (.+) on (\S+)\.$/, ([command, node]) => [`${node}: ${command}`]],
  [/^Resume the daemon on (\S+): (.+)\.$/, ([node, command]) => [`${node}: ${command}`]],
  [/^Reconnect (\S+)\.$/, ([node]) => [`!cable-mend ${node}`]],
  [/^Restore the links to (\S+)\.$/, ([node]) => [`!links-mend ${node}`]],
  [/^Restore the links\.$/, (_, { machines }) => machines.map(({ name }) => `!links-mend ${name}`)],
  [/^Open port (\S+) on (\S+)\.$/, ([port, node]) => [`!port-open ${node} ${port}`]],
  [/^Free space on (\S+)\.$/, ([node]) => [`!disk-mend ${node}`]],
  [/^Give (\S+) a faster disk/, ([node]) => [`!disk-mend ${node}`]],
  [/^Correct the clock of (\S+)\.$/, ([node]) => [`!clock-mend ${node}`]],
  [/^Run (docker (?:unpause|swarm leave|swarm init).*) on (node\d+)\.$/, ([command, node]) => [`${node}: ${command}`]],
  [
    /^Run (docker swarm init --force-new-cluster) on a manager that is left\.$/,
    ([command], { machines }) =>
      machines
        .filter(({ role, power, raft }) => role === 'manager' && power && raft)
        .slice(0, 1)
        .map(({ name }) => `${name}: ${command}`),
  ],
  [
    /^Run docker (node demote \S+), and once it is Down, docker (.+)\.$/,
    ([demote, remove]) => [onLeader(demote!), UNTIL_DOWN, onLeader(remove!)],
  ],
  [/^Once it is Down, run docker (.+)\.$/, ([command]) => [UNTIL_DOWN, onLeader(command!)]],
  [/^Run docker (node \S+ \S+), and then docker (.+)\.$/, (commands) => commands.map(onLeader)],
  [/^(?:Run|To use it again, run|Remove its entry:) docker (node .+)\.$/, ([command]) => [onLeader(command!)]],
  [
    /^To start (?:over|it again), run docker service (\S+) (.+)\.$/,
    ([verb, rest]) => [onLeader(`service ${verb} -d ${rest}`)],
  ],
  [/^Correct the name with docker service update (.+), or /, ([flags]) => [onLeader(`service update -d ${flags}`)]],
];

/** Sentences that cannot be followed without thinking, such as those with a condition, give no move. */
export function remedyMoves(remedy: string, snapshot: Snapshot): string[] {
  if (remedy.startsWith('Restore the quorum first.')) return [];
  return remedy.split(/(?<=\.) (?=[A-Z])/).flatMap((sentence) => {
    for (const [pattern, moves] of READINGS) {
      const words = pattern.exec(sentence)?.slice(1);
      if (words) return moves(words, snapshot);
    }
    return [];
  });
}
