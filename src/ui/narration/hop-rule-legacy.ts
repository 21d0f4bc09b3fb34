/**
 * The rule of a hop for people. In English it stands as the engine gives it; another language finds it here. What iptables prints stays as it is on
 * a real host.
 */
import { t } from '@lingui/core/macro';
import { reasonText, reworded, type Wordings } from './reason-text.ts';

const wordings: Wordings = [
  // Rules as iptables lists them.
  [/^((?:mangle|filter|DOCKER:|DOCKER-INGRESS:) .*)$/, (rule) => rule],
  [/^as the connection before: (.+)$/, (rule) => t`as the connection before: ${hopRule(rule)}`],
  // Names and the way out.
  [/^nobody knows the name (.+)$/, (name) => t`nobody knows the name ${name}`],
  [
    /^127\.0\.0\.11: (\S+) is no name of docker's; asked outside: (.*)$/,
    (name, address) => t`127.0.0.11: ${name} is no name of docker's; asked outside: ${address}`,
  ],
  [
    /^127\.0\.0\.11: (\S+) on (\S+) is (.+) \(shuffled at every query\)$/,
    (name, network, addresses) => t`127.0.0.11: ${name} on ${network} is ${addresses} (shuffled at every query)`,
  ],
  [
    /^127\.0\.0\.11: (\S+) on (\S+) is (.+)$/,
    (name, network, addresses) => t`127.0.0.11: ${name} on ${network} is ${addresses}`,
  ],
  [
    /^(\S+): ([^;]+); the client takes the next address of (\S+): (\S+)$/,
    (tried, why, name, address) =>
      t`${tried}: ${reasonText(why)}; the client takes the next address of ${name}: ${address}`,
  ],
  [/^(\S+) talks to itself$/, (who) => t`${who} talks to itself`],
  [
    /^(\S+) sends by (\S+): (\S+) is on (\S+)$/,
    (who, device, to, network) => t`${who} sends by ${device}: ${to} is on ${network}`,
  ],
  [
    /^(\S+) has no route to (\S+): it is on (.*), which is internal$/,
    (who, to, networks) => t`${who} has no route to ${to}: it is on ${networks}, which is internal`,
  ],
  [
    /^(\S+) is on none of (.*): default route by (\S+)$/,
    (to, networks, device) => t`${to} is on none of ${networks}: default route by ${device}`,
  ],
  [/^a process on (\S+) asks its own host$/, (host) => t`a process on ${host} asks its own host`],
  [/^a process on (\S+) sends by eth0$/, (host) => t`a process on ${host} sends by eth0`],
  [/^a client outside the cluster sends to (\S+)$/, (host) => t`a client outside the cluster sends to ${host}`],
  [
    /^(\S+) is no machine of this network: default route, and nobody answers$/,
    (to) => t`${to} is no machine of this network: default route, and nobody answers`,
  ],
  // Between machines.
  [/^(\S+) to (\S+): ESP around (.+)$/, (from, to, outer) => t`${from} to ${to}: ESP around ${outer}`],
  [/^(\S+) to (\S+): (UDP .+)$/, (from, to, outer) => t`${from} to ${to}: ${outer}`],
  [/^sent again \((\d+)\. time\)$/, (count) => t`sent again (${count}. time)`],
  [/^(\S+) to (\S+)$/, (from, to) => t`${from} to ${to}`],
  [
    /^lost between (.+) and (.+?): (.+)$/,
    (from, to, why) => t`lost between ${endText(from)} and ${endText(to)}: ${reasonText(why)}`,
  ],
  // Doors and addresses rewritten.
  [
    /^no rule for (\w+) port (\d+), and nothing listens on it$/,
    (protocol, port) => t`no rule for ${protocol} port ${port}, and nothing listens on it`,
  ],
  [/^its container has no interface on this host$/, () => t`its container has no interface on this host`],
  [
    /^(\S+): its containers may not talk to each other \(enable_icc=false\)$/,
    (bridge) => t`${bridge}: its containers may not talk to each other (enable_icc=false)`,
  ],
  [/^(\S+): (\S+) is this host$/, (bridge, address) => t`${bridge}: ${address} is this host`],
  [/^masquerade undone: (\S+) becomes (\S+)$/, (from, to) => t`masquerade undone: ${from} becomes ${to}`],
  [/^(\w+) undone: port (\d+) becomes (\d+)$/, (rule, from, to) => t`${rule} undone: port ${from} becomes ${to}`],
  [/^(\w+) undone: (\S+) becomes (\S+)$/, (rule, from, to) => t`${rule} undone: ${from} becomes ${to}`],
  [/^(nat .+): port (\d+) becomes (\d+)$/, (rule, from, to) => t`${rule}: port ${from} becomes ${to}`],
  [
    /^(nat .+): (\S+) becomes (\S+), so that the answer comes back here$/,
    (rule, from, to) => t`${rule}: ${from} becomes ${to}, so that the answer comes back here`,
  ],
  [/^(nat .+): (\S+) becomes (\S+)$/, (rule, from, to) => t`${rule}: ${from} becomes ${to}`],
  // Load balancers.
  [/^enters the ingress sandbox by eth1$/, () => t`enters the ingress sandbox by eth1`],
  [/^leaves the ingress sandbox by eth1$/, () => t`leaves the ingress sandbox by eth1`],
  [
    /^(lb-\S+): (\S+) is the virtual IP of (\S+), held by this node's load balancer$/,
    (balancer, address, service) =>
      t`${balancer}: ${address} is the virtual IP of ${service}, held by this node's load balancer`,
  ],
  [/^(lb-\S+): out to the client$/, (balancer) => t`${balancer}: out to the client`],
  [/^(FWM \d+ rr): 1 destination, next is (.+)$/, (mark, next) => t`${mark}: 1 destination, next is ${next}`],
  [
    /^(FWM \d+ rr): (\d+) destinations, next is (.+)$/,
    (mark, count, next) => t`${mark}: ${count} destinations, next is ${next}`,
  ],
  [/^no destination with a weight$/, () => t`no destination with a weight`],
  // Bridges and capsules.
  [/^br0: (\S+) is (\S+), on this machine$/, (address, who) => t`br0: ${address} is ${who}, on this machine`],
  [/^br0: back to where it came from$/, () => t`br0: back to where it came from`],
  [/^br0: nobody here has (\S+) any more$/, (address) => t`br0: nobody here has ${address} any more`],
  [
    /^nobody on this network is known to have (\S+)$/,
    (address) => t`nobody on this network is known to have ${address}`,
  ],
  [
    /^vxlan0: (\S+) is behind (\S+): wrapped in (UDP \d+, VNI \d+), then (ESP .+), key (\d+)$/,
    (address, peer, outer, esp, key) =>
      t`vxlan0: ${address} is behind ${peer}: wrapped in ${outer}, then ${esp}, key ${key}`,
  ],
  [
    /^vxlan0: (\S+) is behind (\S+): wrapped in (.+)$/,
    (address, peer, outer) => t`vxlan0: ${address} is behind ${peer}: wrapped in ${outer}`,
  ],
  [/^vxlan0: (VNI \d+) is (\S+): unwrapped$/, (vni, network) => t`vxlan0: ${vni} is ${network}: unwrapped`],
  [/^vxlan0: unwrapped$/, () => t`vxlan0: unwrapped`],
  [/^vxlan0: wrapped for the way back, (VNI \d+)$/, (vni) => t`vxlan0: wrapped for the way back, ${vni}`],
  [/^the peer is gone$/, () => t`the peer is gone`],
  [/^this machine has no such network \(any more\)$/, () => t`this machine has no such network (any more)`],
  [/^(\S+): to (\S+)$/, (bridge, to) => t`${bridge}: to ${to}`],
  [/^(\S+): out of (\S+)$/, (bridge, from) => t`${bridge}: out of ${from}`],
  // At the other end.
  [/^arrives at (\S+)$/, (host) => t`arrives at ${host}`],
  [/^arrives in (\S+)$/, (task) => t`arrives in ${task}`],
  [/^leaves (\S+)$/, (place) => t`leaves ${place}`],
  [/^the container is gone$/, () => t`the container is gone`],
  [/^(\S+) takes no port (\d+) from ingress$/, (task, port) => t`${task} takes no port ${port} from ingress`],
  [/^nothing listens on this machine$/, () => t`nothing listens on this machine`],
  [/^nothing listens on (.+)$/, (end) => t`nothing listens on ${end}`],
  [
    /^(\S+) is paused: it takes the connection, and says nothing$/,
    (task) => t`${task} is paused: it takes the connection, and says nothing`,
  ],
  [
    /^the load balancer itself answers the ping: that says nothing about tasks$/,
    () => t`the load balancer itself answers the ping: that says nothing about tasks`,
  ],
  [/^(\S+) answers the ping$/, (who) => t`${who} answers the ping`],
  [/^(\S+) takes the connection$/, (who) => t`${who} takes the connection`],
  [/^(\S+) answers$/, (who) => t`${who} answers`],
  [/^answers$/, () => t`answers`],
  // Home again.
  [/^answer arrives$/, () => t`answer arrives`],
  [/^answer arrives at the client$/, () => t`answer arrives at the client`],
  [/^answer arrives at (\S+)$/, (who) => t`answer arrives at ${who}`],
  [/^answer arrives on (\S+)$/, (host) => t`answer arrives on ${host}`],
];

const endText = (end: string): string => (end === 'the client' ? t`the client` : end);

/** Is the rule one that other languages have words for? */
export const isKnownRule = (rule: string): boolean => reworded(rule, wordings) !== null;

/** `web.1 takes the connection`, in the language of the page. */
export const hopRule = (rule: string): string => reworded(rule, wordings) ?? rule;
