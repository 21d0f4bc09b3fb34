/** Words the steps that make a swarm of bare hosts. */
import { t } from '@lingui/core/macro';
import type { ExportStep } from '../../../protocol/project-plan.ts';

export function installStep(usesNfs: boolean): ExportStep {
  return {
    text: t`On every host, install Docker unless it has it, here on Debian or Ubuntu. Then log in again, so that \`docker\` needs no \`sudo\`.`,
    commands: [
      'curl -fsSL https://get.docker.com | sudo sh',
      'sudo usermod -aG docker "$USER"',
      ...(usesNfs ? ['sudo apt-get install -y nfs-common'] : []),
    ],
  };
}

const DROP_IN = '/etc/systemd/system/docker.service.d';

/**
 * Docker forwards a published port before ufw sees it, so only `DOCKER-USER` can close it. A host's own connections
 * are not forwarded, and pass. `docker_gwbridge` leads to the routing mesh, so containers still reach that port elsewhere.
 */
export function closingSteps(ports: readonly number[]): ExportStep[] {
  const commands = ports.flatMap((port) => {
    const rule = `DOCKER-USER -o docker_gwbridge -p tcp -m conntrack --ctorigdstport ${port} --ctdir ORIGINAL -j DROP`;
    return [
      `sudo iptables -I ${rule}`,
      `sudo tee ${DROP_IN}/close-${port}.conf <<'EOF'
[Service]
ExecStartPre=-iptables -N DOCKER-USER
ExecStartPre=sh -c 'iptables -C ${rule} || iptables -I ${rule}'
EOF`,
    ];
  });
  const text = t`On every host, also on each that you add later, close the registry's port. Docker opens it on all nodes, even past \`ufw\`, and whoever can push there can run code in your swarm. Each host still reaches it at 127.0.0.1. The file restores the rule after a reboot.`;
  return ports.length > 0
    ? [{ text, commands: [`sudo mkdir -p ${DROP_IN}`, ...commands, 'sudo systemctl daemon-reload'] }]
    : [];
}

/** The managers come first, because a host that has joined as a worker refuses their command. */
export function swarmSteps(needsWorker: boolean): ExportStep[] {
  return [
    {
      text: t`On the first host, make a swarm, unless you have one. Put in its address for ADDRESS. Between the hosts, and to nobody else, open the ports 2377/tcp, 7946/tcp, 7946/udp and 4789/udp. Do not use the join command that this prints yet.`,
      commands: ['docker swarm init --advertise-addr ADDRESS'],
    },
    {
      text: t`On the first host, print the join command for managers, and run that on two other hosts. The swarm survives the loss of a manager only if it has three.`,
      commands: ['docker swarm join-token manager'],
    },
    {
      text: [
        t`On the first host, print the join command for workers, and run that on any remaining hosts.`,
        ...(needsWorker ? [t`This stack needs at least one worker.`] : []),
      ].join(' '),
      commands: ['docker swarm join-token worker'],
    },
  ];
}
