/** The rules that `iptables` and `ufw` have put into a host's filter table. Docker's own rules are derived instead. */

/** The supported matches, in the order in which iptables prints them. */
export const FIREWALL_OPTIONS = [
  '-s',
  '-d',
  '-i',
  '-o',
  '-p',
  '--sport',
  '--dport',
  '--dports',
  '--icmp-type',
  '--state',
  '--ctstate',
  '--ctorigdst',
  '--ctorigdstport',
  '--ctdir',
  '--pol',
  '--comment',
] as const;
export type FirewallOption = (typeof FIREWALL_OPTIONS)[number];

export interface FirewallRule {
  /** A value that starts with `!` is negated. */
  readonly matches: Readonly<Partial<Record<FirewallOption, string>>>;
  /** `ACCEPT`, `DROP`, `REJECT`, `RETURN` or a chain. */
  readonly target: string;
}

export const UFW_ACTIONS = ['allow', 'deny', 'reject'] as const;
export type UfwAction = (typeof UFW_ACTIONS)[number];

/** An empty text means any. */
export interface UfwRule {
  readonly action: UfwAction;
  readonly protocol: string;
  readonly from: string;
  readonly to: string;
  readonly port: string;
  readonly device: string;
  /** The application profile that supplied the port. */
  readonly profile: string;
  readonly comment: string;
  /** True for the IPv6 twin of a rule. It is only listed, because hosts have no IPv6. */
  readonly v6: boolean;
}

export interface Firewall {
  /** The policy of `INPUT`. */
  readonly policy: 'ACCEPT' | 'DROP';
  /** `INPUT`, `DOCKER-USER` and the chains of ufw. */
  readonly chains: Readonly<Record<string, readonly FirewallRule[]>>;
  /** The machines whose link to this host was cut by an `INPUT` rule. They still reach its containers. */
  readonly inputCuts: readonly string[];
  readonly ufw: { readonly enabled: boolean; readonly incoming: UfwAction; readonly rules: readonly UfwRule[] };
}

export const NO_FIREWALL: Firewall = {
  policy: 'ACCEPT',
  chains: {},
  inputCuts: [],
  ufw: { enabled: false, incoming: 'deny', rules: [] },
};

/** The tool or chain whose rules block a port. */
export type BlockedBy = 'ufw' | 'INPUT' | 'DOCKER-USER';

export interface ClosedPort {
  port: number;
  protocol: 'tcp' | 'udp';
  /** The packets of encrypted overlay networks still get through. */
  exceptIpsec?: true;
  /** Absent if the fault `port-close` closed it, so that `port-open` opens it. */
  by?: BlockedBy;
}

/** A port that the rules close to some senders only. */
export interface FilteredPort extends ClosedPort {
  /** The names of those hosts. */
  hosts: string[];
  /** The address of the clients outside, if they are among them. */
  clients?: string;
}
