/** The ports that the nodes of a swarm use among themselves. */

/** TCP. Raft, agents' sessions and joins. */
export const MANAGER_PORT = 2377;
/** TCP and UDP. */
export const GOSSIP_PORT = 7946;
/** UDP. The default data path port of overlay networks. */
export const VXLAN_PORT = 4789;
