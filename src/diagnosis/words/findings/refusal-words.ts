/** User-facing sentences about failed commands and stack files, shared by several findings. */

import { t } from '@lingui/core/macro';

export const dotEnvRemedy = (): string =>
  t`In the folder of .env, export its variables with \`set -a; . ./.env; set +a\`, and deploy again. A value with spaces needs quotes.`;

export const anyAddressCause = (): string => t`A service cannot be bound to one address.`;

export const anyAddressRemedy = (): string =>
  t`Do not publish a port that only other services need, or block it in the firewall's DOCKER-USER chain.`;

export const startOrderRemedy = (): string =>
  t`Let the program retry its connections, or let it exit so that Swarm restarts it.`;

/** `command` is empty if only the shell has reported the failure. */
export const failedText = (command: string, node: string): string =>
  command ? t`\`${command}\` failed on ${node}.` : t`The command failed on ${node}.`;
