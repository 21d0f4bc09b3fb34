/** Picks seeded faults and commands that a curious student might try on a lesson's cluster. */
import type { Rng } from '../../course/incidents/rng.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Returns the actions of one piece of mischief that is possible in this cluster. */
export function mischiefFor({ machines, services, networks = [], links = [], quorum }: Snapshot, rng: Rng): string[] {
  const running = machines.filter(({ power, daemon }) => power && daemon === 'running');
  const choices = machines.filter(({ power }) => !power).map(({ name }) => [`!power-on ${name}`]);
  if (links.length > 0) choices.push([`!links-mend ${machines.map(({ name }) => name).join(' ')}`]);
  if (running.length === 0) return choices.length > 0 ? rng.pick(choices) : [];
  const { name: host, cable, role } = rng.pick(running);
  choices.push(
    [`!power-off ${host}`],
    [`!power-off ${host}`, 'wait 45', `!power-on ${host}`],
    [`!daemon-stop ${host}`],
    [cable ? `!cable-cut ${host}` : `!cable-mend ${host}`],
    [`!port-close ${host} ${rng.pick(['2377/tcp', '4789/udp', '7946/udp'])}`],
    [`!disk-full ${host}`],
    [role ? `${host}: docker swarm leave --force` : `${host}: docker swarm init --advertise-addr eth0`],
  );
  if (machines.length > 1) choices.push([`!partition ${host}`], [`!machine-remove ${host}`]);
  if (!quorum?.leader) return rng.pick(choices);
  const commands = [
    `node update --availability ${rng.pick(['drain', 'pause', 'active'])} ${host}`,
    `node ${role === 'manager' ? 'demote' : 'promote'} ${host}`,
    `node rm --force ${host}`,
  ];
  if (services.length > 0) {
    const { name } = rng.pick(services);
    commands.push(
      `service rm ${name}`,
      `service scale -d ${name}=${rng.pick([0, 1, 7])}`,
      `service update -d --image nginx:nosuchtag ${name}`,
    );
  }
  if (networks.length > 1) commands.push(`network rm ${rng.pick(networks.filter(({ ingress }) => !ingress)).name}`);
  return rng.pick([...choices, ...commands.map((command) => [`${quorum.leader}: docker ${command}`])]);
}
