/** Explains why a packet was dropped (MTU, idle timeout, overlapping subnets), and how to fix that. */
import { t } from '@lingui/core/macro';
import type { DropDetail } from '../../protocol/hop-rules.ts';

/** Returns no sentences for a drop that explains itself. */
export function dropRemedy(detail: DropDetail | undefined): string[] {
  switch (detail?.code) {
    case 'mtu-exceeded': {
      const { network, mtu } = detail;
      return network === null ? [t`Give all hosts on a network the same MTU.`] : mtuRemedy(network, mtu);
    }
    case 'idle-timeout':
      return idleRemedy(detail.service);
    case 'subnet-overlap':
      return overlapRemedy(detail.network, detail.ingress);
    default:
      return [];
  }
}

export function idleRemedy(service: string): string[] {
  return [
    t`The load balancer, IPVS, forgets an idle connection without telling either end.`,
    t`Keepalives are sent only if the program turns them on, as \`keepAlive: true\` does in \`pg\`.`,
    t`Send TCP keepalives sooner by updating the calling service with \`--sysctl-add net.ipv4.tcp_keepalive_time=600\`, or bypass the virtual IP of ${service} with \`--endpoint-mode dnsrr\`.`,
  ];
}

/** `docker stack deploy` refuses a network of its own name that it has not created. */
const inStackFile = (): string =>
  t`If a stack created it, set that in the stack file instead, remove the stack and deploy it again.`;

export function mtuRemedy(network: string, mtu: number): string[] {
  const option = `--opt com.docker.network.driver.mtu=${mtu}`;
  return [
    t`Small requests work, while large ones hang.`,
    t`Docker does not adapt an overlay network to the hosts' MTU, and VXLAN adds 50 bytes to each packet.`,
    network === 'ingress'
      ? t`While no service publishes a port, remove ${network} and create it again with \`-d overlay --ingress\` and \`${option}\`.`
      : `${t`While no service uses ${network}, remove it and create it again with \`-d overlay\` and \`${option}\`.`} ${inStackFile()}`,
  ];
}

export function overlapRemedy(network: string, isIngress: boolean): string[] {
  return isIngress
    ? [
        t`The routing mesh takes a client in that subnet for a container, so replies get lost.`,
        t`While no service publishes a port, remove ${network} and create it again with \`-d overlay --ingress\` and a \`--subnet\` that your hosts and clients do not use.`,
      ]
    : [
        t`Containers look for such addresses on their own network, so they cannot reach those hosts.`,
        `${t`While no service uses ${network}, remove it and create it again with \`-d overlay\` and a \`--subnet\` that your hosts do not use.`} ${inStackFile()}`,
      ];
}
