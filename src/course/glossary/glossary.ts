/** The definitions of the terms that lessons link to. */
import { t } from '@lingui/core/macro';

export interface GlossaryEntry {
  name: string;
  /** A few sentences for a reader who knows only `docker run`. */
  definition: string;
}

export const glossary = {
  swarm: {
    name: t`Swarm`,
    definition: t`A group of Docker hosts that run services together and are managed as one cluster.`,
  },
  node: {
    name: t`Node`,
    definition: t`A host whose Docker daemon is part of a swarm. It is either a manager or a worker.`,
  },
  manager: {
    name: t`Manager`,
    definition: t`A node that stores the swarm's state and accepts commands that change it. By default, managers also run tasks.`,
  },
  worker: {
    name: t`Worker`,
    definition: t`A node that only runs the tasks assigned to it. It has no copy of the swarm's state and no vote.`,
  },
  container: {
    name: t`Container`,
    definition: t`An isolated process that was started from an image, with its own files and network interfaces. It stays on one host.`,
  },
  image: {
    name: t`Image`,
    definition: t`A read-only package of a program and the files it needs. A node must have the image before it can start a container from it.`,
  },
  registry: {
    name: t`Registry`,
    definition: t`A server that stores images, such as Docker Hub. Nodes pull images from a registry, never from each other.`,
  },
  service: {
    name: t`Service`,
    definition: t`The desired state of one part of an application: an image, a number of replicas, networks and ports. The swarm runs it as tasks.`,
  },
  task: {
    name: t`Task`,
    definition: t`One attempt to run one container of a service. A task never moves or restarts; a new task replaces it.`,
  },
  'task-state': {
    name: t`Task state`,
    definition: t`A task's place in its life cycle. It only moves forward: New, Pending, Assigned, Accepted, Preparing, Ready, Starting and Running. It ends as Complete, Failed, Shutdown, Rejected or Orphaned.`,
  },
  replica: {
    name: t`Replica`,
    definition: t`One of the identical copies of a service. The swarm keeps one task running for each replica.`,
  },
  slot: {
    name: t`Slot`,
    definition: t`The number of a replica, such as the 3 in web.3. A replacement task takes over the slot of the old one.`,
  },
  stack: {
    name: t`Stack`,
    definition: t`Services, networks and volumes that are deployed together from a Compose file. Their names begin with the name of the stack.`,
  },
  'compose-file': {
    name: t`Compose file`,
    definition: t`A YAML file that describes an application's services, networks and volumes. Docker Compose runs it on one host, and a swarm deploys it as a stack.`,
  },
  'control-plane': {
    name: t`Control plane`,
    definition: t`The part of a swarm that decides what runs where: the managers and their messages to the nodes. Running containers keep serving if it fails.`,
  },
  'data-plane': {
    name: t`Data plane`,
    definition: t`The part of a swarm that does the application's work: the containers and the networks that carry their traffic.`,
  },
  'desired-state': {
    name: t`Desired state`,
    definition: t`What you have declared should be running, such as three replicas of an image. The managers store it and work out the steps to reach it.`,
  },
  reconciliation: {
    name: t`Reconciliation`,
    definition: t`Comparing the actual state with the desired state, and creating or stopping tasks until they match. The leader does this whenever either changes.`,
  },
  orchestrator: {
    name: t`Orchestrator`,
    definition: t`The part of the leader that creates and shuts down tasks so that each service has as many as it should. It does not choose nodes for replicas.`,
  },
  allocator: {
    name: t`Allocator`,
    definition: t`The part of the leader that hands out network resources: subnets, virtual IPs, published ports and the addresses of tasks.`,
  },
  scheduler: {
    name: t`Scheduler`,
    definition: t`The part of the leader that chooses a node for each new task. It filters out unsuitable nodes, then prefers those with the fewest tasks of that service.`,
  },
  dispatcher: {
    name: t`Dispatcher`,
    definition: t`The part of the leader that sends each node its tasks, and receives the node's heartbeats and status reports.`,
  },
  agent: {
    name: t`Agent`,
    definition: t`The part of every node that runs the assigned tasks as containers and reports their status to a manager.`,
  },
  heartbeat: {
    name: t`Heartbeat`,
    definition: t`A regular message that shows that its sender is alive. The leader sends one to each follower every second, and each node sends one to the dispatcher about every 5 seconds.`,
  },
  'join-token': {
    name: t`Join token`,
    definition: t`The secret that a host presents to join a swarm. There is one token for workers and one for managers.`,
  },
  'mutual-tls': {
    name: t`Mutual TLS`,
    definition: t`An encrypted connection in which both sides prove their identity with a certificate. Each node's certificate comes from the swarm and states the node's role.`,
  },
  'certificate-authority': {
    name: t`Certificate authority (CA)`,
    definition: t`The issuer that signs certificates and that all nodes trust. Each swarm has its own root CA, and every manager holds its key.`,
  },
  autolock: {
    name: t`Autolock`,
    definition: t`A setting that encrypts the keys on each manager's disk with an unlock key, which you keep. A manager whose Docker daemon restarts stays locked until you enter it.`,
  },
  'replicated-service': {
    name: t`Replicated service`,
    definition: t`A service that runs the number of tasks that you choose, on nodes that the scheduler chooses. This is the default mode; a global service runs one task on every node instead.`,
  },
  'global-service': {
    name: t`Global service`,
    definition: t`A service that runs one task on every eligible node, including nodes that join later. It has no number of replicas.`,
  },
  job: {
    name: t`Job`,
    definition: t`A service whose tasks run to completion, such as a database migration. A task that exits with code 0 is not replaced.`,
  },
  constraint: {
    name: t`Constraint`,
    definition: t`A rule that limits which nodes may run a service's tasks, such as node.role==worker. If no node matches, the tasks stay Pending.`,
  },
  'placement-preference': {
    name: t`Placement preference`,
    definition: t`A rule that spreads a service's tasks evenly over the values of a node label, such as zones. Unlike a constraint, it excludes no node.`,
  },
  label: {
    name: t`Label`,
    definition: t`A key and value that you attach to a node or another object, such as disk=ssd. Constraints can select nodes by their labels.`,
  },
  reservation: {
    name: t`Reservation`,
    definition: t`The CPU or memory that the scheduler sets aside for a task on its node. Unlike a limit, it does not cap what the container uses.`,
  },
  limit: {
    name: t`Limit`,
    definition: t`The most CPU or memory that a container may use. It is slowed down at its CPU limit, and killed if it needs more memory. The scheduler ignores limits.`,
  },
  drain: {
    name: t`Drain`,
    definition: t`A node availability for maintenance. The node gets no new tasks, and its current tasks are stopped and replaced on other nodes.`,
  },
  rescheduling: {
    name: t`Rescheduling`,
    definition: t`Replacing the tasks of a failed or drained node with new tasks on other nodes. The leader does this by itself, and does not move them back when the node returns.`,
  },
  'restart-policy': {
    name: t`Restart policy`,
    definition: t`A service's rule for whether, when and how often a task that has ended is replaced. By default, it is always replaced after 5 seconds.`,
  },
  'exit-code': {
    name: t`Exit code`,
    definition: t`The number that a container's process leaves when it ends. 0 means success, and 137 means that it was killed.`,
  },
  raft: {
    name: t`Raft`,
    definition: t`The consensus algorithm that keeps the managers' copies of the swarm's state identical. They elect a leader, and each change needs a majority.`,
  },
  leader: {
    name: t`Leader`,
    definition: t`The manager that a majority has elected to make all changes. The other managers forward commands to it.`,
  },
  follower: {
    name: t`Follower`,
    definition: t`A manager that copies the leader's log and votes in elections. Docker lists it as Reachable.`,
  },
  candidate: {
    name: t`Candidate`,
    definition: t`A manager whose election timeout has expired. It starts a new term, votes for itself and asks the others for their votes.`,
  },
  term: {
    name: t`Term`,
    definition: t`A numbered period in Raft that begins with an election and has at most one leader. Each manager has one vote per term.`,
  },
  'election-timeout': {
    name: t`Election timeout`,
    definition: t`How long a follower waits without hearing from a leader before it becomes a candidate. It is random, 10 to 19 seconds in Swarm, so that ties are rare.`,
  },
  'split-vote': {
    name: t`Split vote`,
    definition: t`An election in which several candidates share the votes and none gets a majority. After another timeout, a new election begins.`,
  },
  'pre-vote': {
    name: t`Pre-vote`,
    definition: t`An extension of Raft in which a manager asks whether it could win before it starts a new term. It keeps a returning manager from deposing a working leader. Docker does not turn it on.`,
  },
  quorum: {
    name: t`Quorum`,
    definition: t`The majority of managers that must be up and in contact to elect a leader or commit a change: 2 of 3, or 3 of 5. A manager that is down cannot vote, but still counts towards the total. Without a quorum, tasks keep running, but nothing can be changed or replaced.`,
  },
  log: {
    name: t`Raft log`,
    definition: t`The ordered list of changes to the swarm's state. The leader appends each change as an entry and copies it to the followers.`,
  },
  commit: {
    name: t`Commit`,
    definition: t`The leader commits an entry of its own term once a majority of the managers has stored it, and with it all earlier entries. Only then does the change take effect, and every later leader has it.`,
  },
  'fault-tolerance': {
    name: t`Fault tolerance`,
    definition: t`How many managers may fail without losing the quorum: (N - 1) / 2 of N, rounded down. An even number tolerates no more than the odd number below it, so run 3, 5 or at most 7 managers.`,
  },
  snapshot: {
    name: t`Snapshot`,
    definition: t`A copy of the swarm's whole state up to one log entry, which lets a manager discard older entries. The leader sends it to a follower that needs entries it has discarded.`,
  },
  partition: {
    name: t`Network partition`,
    definition: t`A network failure that splits running nodes into groups that cannot reach each other. To each group, the others look dead.`,
  },
  'split-brain': {
    name: t`Split brain`,
    definition: t`Two parts of a cluster that both accept changes and end up disagreeing. Raft prevents it, because at most one part can have a majority.`,
  },
  'overlay-network': {
    name: t`Overlay network`,
    definition: t`A virtual network that spans nodes. Containers on it reach each other by name, whichever node they run on.`,
  },
  vxlan: {
    name: t`VXLAN`,
    definition: t`The encapsulation that carries overlay traffic between nodes, by wrapping each packet in a UDP packet to port 4789. It does not encrypt.`,
  },
  'swarm-ports': {
    name: t`Swarm ports`,
    definition: t`The ports that must be open between the nodes: 2377/tcp for cluster management, 7946/tcp and udp for gossip, and 4789/udp for overlay traffic.`,
  },
  gossip: {
    name: t`Gossip`,
    definition: t`How nodes tell each other where tasks are, without the managers. Each node passes news to a few others, on port 7946.`,
  },
  ingress: {
    name: t`Ingress network`,
    definition: t`The overlay network that every swarm creates for the routing mesh. It carries requests from a published port to a task.`,
  },
  'routing-mesh': {
    name: t`Routing mesh`,
    definition: t`Every node accepts connections on a published port and forwards each one to a task of the service, even if that task runs on another node.`,
  },
  'published-port': {
    name: t`Published port`,
    definition: t`A port on which clients outside the swarm reach a service. By default it is open on every node; in host mode, only on nodes that run a task of the service.`,
  },
  'service-discovery': {
    name: t`Service discovery`,
    definition: t`Finding a service by its name. Docker's built-in DNS server resolves the name for containers that share a network with the service.`,
  },
  'virtual-ip': {
    name: t`Virtual IP (VIP)`,
    definition: t`A service's stable address on a network. It belongs to no container: a load balancer passes each connection on to one of the tasks.`,
  },
  'load-balancer': {
    name: t`Load balancer`,
    definition: t`A component that spreads incoming connections over several servers. In a swarm, every node has its own.`,
  },
  ipvs: {
    name: t`IPVS`,
    definition: t`IP Virtual Server, the load balancer in the Linux kernel that Swarm uses. It gives each new connection to the next task in turn and does not read HTTP.`,
  },
  'dns-round-robin': {
    name: t`DNS round robin`,
    definition: t`The endpoint mode dnsrr, in which a service has no virtual IP. Its name resolves to the addresses of all its tasks, and the client picks one.`,
  },
  'reverse-proxy': {
    name: t`Reverse proxy`,
    definition: t`A server that receives HTTP requests and forwards them to services. Unlike the routing mesh, it can route by host name, path or cookie.`,
  },
  'sticky-session': {
    name: t`Sticky session`,
    definition: t`Sending all of one user's requests to the same task, usually by means of a cookie. The routing mesh cannot do this, but a reverse proxy can.`,
  },
  mtu: {
    name: t`MTU`,
    definition: t`Maximum transmission unit, the size of the largest packet that a network carries. VXLAN needs 50 bytes, so an overlay on a 1500-byte network has 1450.`,
  },
  'rolling-update': {
    name: t`Rolling update`,
    definition: t`Replacing a service's tasks a few at a time, so that the others keep serving. By default, it replaces one at a time and pauses if a new task fails.`,
  },
  rollback: {
    name: t`Rollback`,
    definition: t`A rolling update back to a service's previous settings. The swarm remembers only one previous version.`,
  },
  'blue-green': {
    name: t`Blue-green deployment`,
    definition: t`Running a new version beside the old one, and then switching the traffic over to it. The old version keeps running, so switching back is quick.`,
  },
  'health-check': {
    name: t`Health check`,
    definition: t`A command that Docker runs regularly inside a container to test it. A task gets requests only once it is healthy, and is replaced if it becomes unhealthy.`,
  },
  secret: {
    name: t`Secret`,
    definition: t`Sensitive data, such as a password, that the managers store encrypted. Only the tasks of services that use it get it, as an in-memory file under /run/secrets.`,
  },
  config: {
    name: t`Config`,
    definition: t`A file that the managers store and deliver to a service's tasks on any node. Unlike a secret, it can be read back through the Docker API.`,
  },
  volume: {
    name: t`Volume`,
    definition: t`Storage that Docker manages and that outlives a container. By default it exists on one node only, so a replacement task on another node does not find the data.`,
  },
  'bind-mount': {
    name: t`Bind mount`,
    definition: t`A file or directory of the host that is made visible inside a container. The path must exist on every node that may run the task.`,
  },
  microservice: {
    name: t`Microservice`,
    definition: t`A small service that does one job in a larger application. It talks to the others over the network, and is scaled and updated on its own.`,
  },
} satisfies Record<string, GlossaryEntry>;

/** A term that a lesson can link to, as in `[a majority](#quorum)`. */
export type TermId = keyof typeof glossary;
export const TERM_IDS = Object.keys(glossary) as TermId[];
export const isTermId = (text: string): text is TermId => Object.hasOwn(glossary, text);
