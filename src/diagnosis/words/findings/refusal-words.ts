/** The sentences about commands that several findings or stories share. */
import { t } from '@lingui/core/macro';

export const dotEnvRemedy = (): string =>
  t`In the folder of .env, export its variables with set -a; . ./.env; set +a, and deploy again. A value with spaces needs quotes.`;

export const anyAddressCause = (): string =>
  t`A service cannot be bound to one address. Its published ports listen on all addresses.`;

export const anyAddressRemedy = (): string =>
  t`Do not publish a port that only other services need, or block it in the firewall's DOCKER-USER chain.`;

export const startOrderRemedy = (): string =>
  t`Let the program retry its connections, or let it exit so that Swarm restarts it.`;

export const leaderCause = (): string => t`A manager passes such a command to the leader, even if it only reads.`;

export const quorumRemedy = (): string =>
  t`Wait for the election. If half of the managers or more are out of reach, bring them back first.`;
