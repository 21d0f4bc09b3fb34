/**
 * The rule of a hop for people. In English it stands as the engine gives it; another language finds it here. What iptables prints stays as it is on
 * a real host.
 */
import { reasonText, reworded, type Wordings } from './reason-text.ts';

const wordings: Wordings = [
  // Rules as iptables lists them.
  [/^((?:mangle|filter|DOCKER:|DOCKER-INGRESS:) .*)$/, (rule) => rule],
  [/^as the connection before: (.+)$/, (rule) => `as the connection before: ${hopRule(rule)}`],
  // Names and the way out.
  [/^nobody knows the name (.+)$/, (name) => `nobody knows the name ${name}`],
  [
    /^127\.0\.0\.11: (\S+) is no name of docker's; asked outside: (.*)$/,
    (name, address) => `127.0.0.11: ${name} is no name of docker's; asked outside: ${address}`,
  ],
  [
    /^127\.0\.0\.11: (\S+) on (\S+) is (.+) \(shuffled at every query\)$/,
    (name, network, addresses) => `127.0.0.11: ${name} on ${network} is ${addresses} (shuffled at every query)`,
  ],
  [
    /^127\.0\.0\.11: (\S+) on (\S+) is (.+)$/,
    (name, network, addresses) => `127.0.0.11: ${name} on ${network} is ${addresses}`,
  ],
  [
    /^(\S+): ([^;]+); the client takes the next address of (\S+): (\S+)$/,
    (tried, why, name, address) =>
      `${tried}: ${reasonText(why)}; the client takes the next address of ${name}: ${address}`,
  ],
  [/^(\S+) talks to itself$/, (who) => `${who} talks to itself`],
  [
    /^(\S+) sends by (\S+): (\S+) is on (\S+)$/,
    (who, device, to, network) => `${who} sends by ${device}: ${to} is on ${network}`,
  ],
  [
    /^(\S+) has no route to (\S+): it is on (.*), which is internal$/,
    (who, to, networks) => `${who} has no route to ${to}: it is on ${networks}, which is internal`,
  ],
  [
    /^(\S+) is on none of (.*): default route by (\S+)$/,
    (to, networks, device) => `${to} is on none of ${networks}: default route by ${device}`,
  ],
  [/^a process on (\S+) asks its own host$/, (host) => `a process on ${host} asks its own host`],
  [/^a process on (\S+) sends by eth0$/, (host) => `a process on ${host} sends by eth0`],
  [/^a client outside the cluster sends to (\S+)$/, (host) => `a client outside the cluster sends to ${host}`],
  [
    /^(\S+) is no machine of this network: default route, and nobody answers$/,
    (to) => `${to} is no machine of this network: default route, and nobody answers`,
  ],
  // Between machines.
  [/^(\S+) to (\S+): ESP around (.+)$/, (from, to, outer) => `${from} to ${to}: ESP around ${outer}`],
  [/^(\S+) to (\S+): (UDP .+)$/, (from, to, outer) => `${from} to ${to}: ${outer}`],
  [/^sent again \((\d+)\. time\)$/, (count) => `sent again (${count}. time)`],
  [/^(\S+) to (\S+)$/, (from, to) => `${from} to ${to}`],
  [
    /^lost between (.+) and (.+?): (.+)$/,
    (from, to, why) => `lost between ${endText(from)} and ${endText(to)}: ${reasonText(why)}`,
  ],
  // Doors and addresses rewritten.
  [
    /^no rule for (\w+) port (\d+), and nothing listens on it$/,
    (protocol, port) => `no rule for ${protocol} port ${port}, and nothing listens on it`,
  ],
  [/^its container has no interface on this host$/, () => 'its container has no interface on this host'],
  [
    /^(\S+): its containers may not talk to each other \(enable_icc=false\)$/,
    (bridge) => `${bridge}: its containers may not talk to each other (enable_icc=false)`,
  ],
  [/^(\S+): (\S+) is this host$/, (bridge, address) => `${bridge}: ${address} is this host`],
  [/^masquerade undone: (\S+) becomes (\S+)$/, (from, to) => `masquerade undone: ${from} becomes ${to}`],
  [/^(\w+) undone: port (\d+) becomes (\d+)$/, (rule, from, to) => `${rule} undone: port ${from} becomes ${to}`],
  [/^(\w+) undone: (\S+) becomes (\S+)$/, (rule, from, to) => `${rule} undone: ${from} becomes ${to}`],
  [/^(nat .+): port (\d+) becomes (\d+)$/, (rule, from, to) => `${rule}: port ${from} becomes ${to}`],
  [
    /^(nat .+): (\S+) becomes (\S+), so that the answer comes back here$/,
    (rule, from, to) => `${rule}: ${from} becomes ${to}, so that the answer comes back here`,
  ],
  [/^(nat .+): (\S+) becomes (\S+)$/, (rule, from, to) => `${rule}: ${from} becomes ${to}`],
  // Load balancers.
  [/^enters the ingress sandbox by eth1$/, () => 'enters the ingress sandbox by eth1'],
  [/^leaves the ingress sandbox by eth1$/, () => 'leaves the ingress sandbox by eth1'],
  [
    /^(lb-\S+): (\S+) is the virtual IP of (\S+), held by this node's load balancer$/,
    (balancer, address, service) =>
      `${balancer}: ${address} is the virtual IP of ${service}, held by this node's load balancer`,
  ],
  [/^(lb-\S+): out to the client$/, (balancer) => `${balancer}: out to the client`],
  [/^(FWM \d+ rr): 1 destination, next is (.+)$/, (mark, next) => `${mark}: 1 destination, next is ${next}`],
  [
    /^(FWM \d+ rr): (\d+) destinations, next is (.+)$/,
    (mark, count, next) => `${mark}: ${count} destinations, next is ${next}`,
  ],
  [/^no destination with a weight$/, () => 'no destination with a weight'],
  // Bridges and capsules.
  [/^br0: (\S+) is (\S+), on this machine$/, (address, who) => `br0: ${address} is ${who}, on this machine`],
  [/^br0: back to where it came from$/, () => 'br0: back to where it came from'],
  [/^br0: nobody here has (\S+) any more$/, (address) => `br0: nobody here has ${address} any more`],
  [
    /^nobody on this network is known to have (\S+)$/,
    (address) => `nobody on this network is known to have ${address}`,
  ],
  [
    /^vxlan0: (\S+) is behind (\S+): wrapped in (UDP \d+, VNI \d+), then (ESP .+), key (\d+)$/,
    (address, peer, outer, esp, key) =>
      `vxlan0: ${address} is behind ${peer}: wrapped in ${outer}, then ${esp}, key ${key}`,
  ],
  [
    /^vxlan0: (\S+) is behind (\S+): wrapped in (.+)$/,
    (address, peer, outer) => `vxlan0: ${address} is behind ${peer}: wrapped in ${outer}`,
  ],
  [/^vxlan0: (VNI \d+) is (\S+): unwrapped$/, (vni, network) => `vxlan0: ${vni} is ${network}: unwrapped`],
  [/^vxlan0: unwrapped$/, () => 'vxlan0: unwrapped'],
  [/^vxlan0: wrapped for the way back, (VNI \d+)$/, (vni) => `vxlan0: wrapped for the way back, ${vni}`],
  [/^the peer is gone$/, () => 'the peer is gone'],
  [/^this machine has no such network \(any more\)$/, () => 'this machine has no such network (any more)'],
  [/^(\S+): to (\S+)$/, (bridge, to) => `${bridge}: to ${to}`],
  [/^(\S+): out of (\S+)$/, (bridge, from) => `${bridge}: out of ${from}`],
  // At the other end.
  [/^arrives at (\S+)$/, (host) => `arrives at ${host}`],
  [/^arrives in (\S+)$/, (task) => `arrives in ${task}`],
  [/^leaves (\S+)$/, (place) => `leaves ${place}`],
  [/^the container is gone$/, () => 'the container is gone'],
  [/^(\S+) takes no port (\d+) from ingress$/, (task, port) => `${task} takes no port ${port} from ingress`],
  [/^nothing listens on this machine$/, () => 'nothing listens on this machine'],
  [/^nothing listens on (.+)$/, (end) => `nothing listens on ${end}`],
  [
    /^(\S+) is paused: it takes the connection, and says nothing$/,
    (task) => `${task} is paused: it takes the connection, and says nothing`,
  ],
  [
    /^the load balancer itself answers the ping: that says nothing about tasks$/,
    () => 'the load balancer itself answers the ping: that says nothing about tasks',
  ],
  [/^(\S+) answers the ping$/, (who) => `${who} answers the ping`],
  [/^(\S+) takes the connection$/, (who) => `${who} takes the connection`],
  [/^(\S+) answers$/, (who) => `${who} answers`],
  [/^answers$/, () => 'answers'],
  // Home again.
  [/^answer arrives$/, () => 'answer arrives'],
  [/^answer arrives at the client$/, () => 'answer arrives at the client'],
  [/^answer arrives at (\S+)$/, (who) => `answer arrives at ${who}`],
  [/^answer arrives on (\S+)$/, (host) => `answer arrives on ${host}`],
];

const endText = (end: string): string => (end === 'the client' ? 'the client' : end);

/** Is the rule one that other languages have words for? */
export const isKnownRule = (rule: string): boolean => reworded(rule, wordings) !== null;

/** `web.1 takes the connection`, in the language of the page. */
export const hopRule = (rule: string): string => reworded(rule, wordings) ?? rule;
