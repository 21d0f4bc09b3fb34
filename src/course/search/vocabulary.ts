/** The search's stop words and synonyms. A translation adds its own to the English ones. */
import { t } from '@lingui/core/macro';

/** The stop words, which the search ignores. */
export const STOP_WORDS: string = [
  'a an the this that these those it its they them their there i me my we our you your s of to in on at for from by with into',
  'as about and or but if so than then is are was were be been being am do does did have has had can could should would will may',
  'get gets got use used uses using any some also just even actually exactly really please explain tell mean means meaning',
  'happen happens way ways possible specific particular certain given already difference differences between vs versus purpose',
  'define definition describe concept overview basics thats whats him her he she someone something like via within inside',
  t`what which who how why when where`,
].join(' ');

/** Any question about Swarm may name these, so they count for little beside its other words. */
export const TOPIC_WORDS: string = `swarm cluster mode flag option work ${t`command need must current main whether another new different only value`}`;

export const ASKS_FOR_COMMAND: string = t`how to, how do I, how can I, command, flag, option`;
export const ASKS_FOR_MEANING: string = t`what, why, how does, difference, vs, mean, purpose, definition, explain`;
export const COMPARISON_WORDS: string = t`vs, versus, and, or`;

export const NUMBER_WORDS: string = t`one two three four five six seven eight nine`;

/** Each line lists words and phrases that find each other. */
export const SYNONYMS: readonly string[] = [
  'mtls, mutual tls',
  'tls, ssl',
  'healthcheck, health check',
  'swarm, cluster',
  'ca, certificate authority',
  'vip, virtual ip',
  'dnsrr, dns round robin',
  'lb, load balancer',
  'yaml, yml, compose file, stack file',
  'ingress, routing mesh',
  'env, environment',
  'max, maximum, at most',
  'min, minimum, at least',
  'rollback, roll back, revert, undo',
  'autolock, auto lock, lock',
  'backup, back up',
  'raft, consensus',
  'db, database',
  t`certificate, cert`,
  t`reschedule, self-healing, failover, replace tasks, tasks are replaced`,
  t`move, migrate, relocate`,
  t`mounted, appears`,
  t`host mode, bypass the routing mesh`,
  t`quorum, majority`,
  t`node, host, machine, server`,
  t`manager, master`,
  t`replica, instance, copy`,
  t`task, container`,
  t`create, make, start, launch, deploy`,
  t`swarm init, create a swarm, create a cluster, start a swarm, new swarm, new cluster`,
  t`init, initialize, initialise, set up, setup`,
  t`join, add node, add worker, add manager`,
  t`remove, rm, delete, destroy, tear down`,
  t`list, ls, show, see, view, display, check, find, retrieve`,
  t`inspect, details, detailed, information, info`,
  t`update, upgrade, change, modify, edit`,
  t`scale, increase, decrease, number of replicas, replica count`,
  t`fail, failure, die, dies, dead, crash, goes down, lose, lost, loss, unavailable`,
  t`fault tolerance, tolerate, survive, high availability, ha`,
  t`recover, recovery, restore`,
  t`publish, expose, port mapping`,
  t`drain, maintenance, evacuate`,
  t`constraint, constrain, pin, restrict, placement, affinity`,
  t`spread, distribute, evenly, rebalance`,
  t`global, every node, each node, all nodes, one per node`,
  t`secret, password, credentials, sensitive`,
  t`encrypt, secure, protect`,
  t`rotate, renew, regenerate`,
  t`volume, storage, persistent`,
  t`communicate, talk, reach, connect, traffic`,
  t`service discovery, dns, name resolution, resolve`,
  t`leader election, elect, vote`,
  t`partition, split brain`,
  t`memory, ram`,
  t`leave, quit, exit the swarm`,
  t`ignored, unsupported, not supported`,
  t`high availability, highly available, redundancy`,
  t`add, attach, put, give, assign`,
  t`existing, running`,
  t`limit, cap`,
  t`preference, pref`,
  t`life cycle, lifecycle`,
  t`enable, turn on, activate`,
  t`recommended, best, ideal, optimal`,
  t`component, part, architecture`,
  t`type, kind`,
  t`downtime, outage, gap`,
  t`outside, external`,
  t`firewall, open ports, swarm ports, ports does swarm, required ports`,
  t`application, app`,
  t`status, state`,
  t`store, keep, save`,
  t`several, multiple, multi, across`,
  t`how many, number`,
];
