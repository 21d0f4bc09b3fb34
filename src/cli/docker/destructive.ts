/** Destructive commands, whose effect is worth previewing before Enter is pressed. */

const destructive: readonly RegExp[] = [
  /^docker (?:service|stack|node|network|secret|config|volume|container|image|context) (?:rm|remove|down)\b/,
  /^docker (?:rm|rmi|kill|stop|restart|pause)\b/,
  /^docker container (?:kill|stop|restart|pause)\b/,
  /^docker (?:system|container|image|network|volume|builder) prune\b/,
  /^docker swarm (?:leave|init .*--force-new-cluster)\b/,
  /^docker node demote\b/,
  /^docker node update\b.*(?:--availability[ =](?:drain|pause)|--role[ =]worker)\b/,
  /^docker service scale\b.*=\d/,
  /^docker service (?:update|rollback) \S/,
  /^docker stack deploy\b.*\S+ \S+/,
  /^docker[ -]compose (?:-\S+ \S+ )*(?:down|kill|pause|restart|rm|stop)\b/,
  /^docker-machine (?:kill|stop|restart|rm) \S/,
];

/** Returns true if any command on the line is destructive. */
export function isDestructive(line: string): boolean {
  return line
    .split(/&&|\|\||[;|\n]|\bxargs\b/)
    .map(withoutRootFlags)
    .some((command) => destructive.some((pattern) => pattern.test(command)));
}

/** `docker -H tcp://... service rm` as `docker service rm`. */
function withoutRootFlags(command: string): string {
  const words = command.trim().replaceAll(/\s+/g, ' ');
  return words.replace(/^docker(?: -(?:H|c|l|-host|-context|-log-level) \S+| -\S+)+ /, 'docker ');
}
