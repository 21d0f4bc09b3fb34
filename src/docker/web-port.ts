/** Guesses which ports speak plain HTTP, for the background clients. Replays of saved work depend on this rule. */
import { NOT_HTTP } from './behaviour/settings.ts';

/** FTP, SSH, mail, DNS, LDAP, Oracle, the second ports of databases and brokers, and Jenkins' agents. */
const OTHER_PROTOCOLS = new Set([
  21, 22, 25, 53, 110, 143, 389, 465, 587, 636, 993, 995, 1025, 1521, 2222, 5671, 7687, 8883, 9300, 26_257, 26_379,
  29_092, 33_060, 50_000,
]);

/** `target` is the container's port, because the published one is arbitrary. 443, 8443 and the like speak TLS. */
export const isWebPort = (target: number): boolean =>
  !NOT_HTTP.has(target) && !OTHER_PROTOCOLS.has(target) && target % 1000 !== 443;
