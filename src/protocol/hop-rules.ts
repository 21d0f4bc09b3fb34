/**
 * The rule applied to a packet at one hop, as a code with parameters. `container`, `node`, `network` and `service` are
 * names.
 */
import type { FlowFailureReason } from './network-view.ts';
import type { LinkFailure } from './reasons.ts';

/** The fault behind a dropped packet. */
export type DropDetail =
  | LinkFailure
  | { code: 'daemon-down'; node: string }
  | { code: 'key-mismatch'; from: string; to: string; key: number; known: number[] }
  /** `bytes` includes the tunnel's headers. `network` is the overlay, or null for a packet between hosts. */
  | { code: 'mtu-exceeded'; node: string; mtu: number; bytes: number; network: string | null }
  /** IPVS on `node` has forgotten a connection to `service`. */
  | { code: 'idle-timeout'; node: string; service: string; idleSeconds: number }
  /** `address` is outside the network, but within its subnet. */
  | { code: 'subnet-overlap'; network: string; subnet: string; address: string; ingress: boolean }
  | {
      code:
        | 'overlay-address'
        | 'no-reply'
        | 'not-sent'
        | 'server-closed'
        | 'server-silent'
        | 'still-queued'
        | 'queue-full';
    };

export type HopRule =
  // DNS and routing at the client.
  | { code: 'dns-answer'; name: string; network: string; addresses: readonly string[] }
  | { code: 'dns-forwarded'; name: string; address: string }
  | { code: 'dns-unknown'; name: string }
  | { code: 'next-address'; tried: string; reason: FlowFailureReason; name: string; address: string }
  | { code: 'route'; container: string; device: string; address: string; network: string }
  | { code: 'no-route'; container: string; address: string; networks: string }
  | { code: 'default-route'; address: string; networks: string; device: string }
  | { code: 'host-local' | 'host-sends' | 'client-sends'; node: string }
  | { code: 'unroutable'; address: string }
  // Between nodes. An empty `from` or `to` is outside the cluster.
  | { code: 'wire'; from: string; to: string }
  | { code: 'tunnel'; from: string; to: string; port: number; vni: number; encrypted: boolean }
  | { code: 'to-internet' | 'from-internet' | 'node-in' | 'node-out'; node: string }
  | { code: 'lost'; from: string; to: string; outside: 'client' | 'internet'; detail: DropDetail }
  | { code: 'retransmit'; attempt: number }
  | { code: 'rebalance'; attempt: number; node: string }
  | { code: 'discarded'; detail: DropDetail }
  // Netfilter and bridges. `iptables` is a rule as iptables lists it.
  | { code: 'iptables'; rule: string }
  | { code: 'nat'; target: 'MASQUERADE' | 'SNAT' | 'REDIRECT'; from: string; to: string }
  | { code: 'nat-undone'; target: 'MASQUERADE' | 'SNAT' | 'REDIRECT' | 'DNAT' | 'IPVS'; from: string; to: string }
  | { code: 'conntrack'; rule: HopRule }
  | { code: 'port-unpublished'; protocol: string; port: number }
  | { code: 'icc-disabled'; bridge: string }
  | { code: 'bridge-host'; bridge: string; address: string }
  | { code: 'bridge-to' | 'bridge-from'; bridge: string; container: string }
  | { code: 'bridge-local'; address: string; container: string }
  | { code: 'address-unknown' | 'address-gone'; address: string }
  // Load balancers.
  | { code: 'vip'; network: string; address: string; service: string }
  | { code: 'lb-out'; network: string }
  | { code: 'ipvs'; mark: number; count: number; container: string; address: string }
  // VXLAN.
  | {
      code: 'encapsulate';
      address: string;
      peer: string;
      port: number;
      vni: number;
      esp: { spi: string; key?: number } | null;
    }
  | { code: 'encapsulate-reply'; vni: number }
  | { code: 'decapsulate'; vni: number; network: string }
  // The two ends. `by` is a container or a node.
  | {
      code:
        | 'loopback'
        | 'container-in'
        | 'container-out'
        | 'paused'
        | 'queue-full'
        | 'container-replies'
        | 'reply-at-container';
      container: string;
    }
  | { code: 'no-ingress-port'; container: string; port: number }
  | { code: 'not-listening'; address: string }
  | { code: 'host-process'; process: string; port: number }
  | { code: 'internet-closed'; address: string; port: number }
  | { code: 'internet-replies'; host: string }
  | { code: 'ping-reply' | 'accepted'; by: string }
  | { code: 'reply-at-node'; node: string }
  | {
      code:
        | 'no-interface'
        | 'ingress-in'
        | 'ingress-out'
        | 'no-backend'
        | 'bridge-back'
        | 'decapsulate-reply'
        | 'peer-gone'
        | 'network-absent'
        | 'container-gone'
        | 'node-not-listening'
        | 'lb-ping-reply'
        | 'replies'
        | 'reply-arrives'
        | 'reply-at-client';
    };
