/** Looks up the network clients by command name. */

import { ab } from './ab.ts';
import type { Client } from './client.ts';
import { curl } from './curl.ts';
import { dig } from './dig.ts';
import { getent } from './getent.ts';
import { host } from './host.ts';
import { mysql, mysqlTools } from './mysql.ts';
import { nc } from './nc.ts';
import { nslookup } from './nslookup.ts';
import { packageManagers, rpmManagers } from './packages.ts';
import { ping } from './ping.ts';
import { createdb, pgIsReady, psql } from './psql.ts';
import { readinessChecks } from './readiness-checks.ts';
import { redisCli } from './redis-cli.ts';
import { netstat, ss } from './sockets.ts';
import { wget } from './wget.ts';

export const clients: ReadonlyMap<string, Client> = new Map(
  [
    ab,
    curl,
    dig,
    getent,
    host,
    mysql,
    nc,
    netstat,
    nslookup,
    pgIsReady,
    ping,
    psql,
    redisCli,
    ss,
    wget,
    ...packageManagers,
    createdb,
    ...mysqlTools,
    ...readinessChecks,
    ...rpmManagers,
    { ...redisCli, name: 'valkey-cli' },
  ].map((client) => [client.name, client]),
);

export const clientNamed = (name: string): Client | undefined => clients.get(name);
