/** The user-facing text for the finding that a request hit an unpublished port. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { code } from '../../words/wording.ts';

export const words: FindingTextBuilder<'port-not-published'> = ({
  subject: { name: node },
  figures: { port, elsewhere, inner, outside },
}) => {
  const { service = '', published = 0 } = inner ?? {};
  const entry = outside?.entry;
  const option = code(`-p ${port}:CONTAINER_PORT`);
  return {
    symptom: !outside
      ? t`${node} refused the request, because nothing publishes port ${port} there.`
      : outside.isLaptop
        ? t`The laptop is no swarm node, so it refused.`
        : t`${node} is no swarm node, so it refused.`,
    cause: entry
      ? t`A request to port ${port} works only on a node, such as ${entry}.`
      : elsewhere
        ? t`A container publishes that port only on its own node, ${elsewhere}.`
        : inner
          ? t`${service} publishes its port ${port} as ${published}, since the port to call comes first in the pair.`
          : outside
            ? t`Nothing publishes port ${port} on the other machines either.`
            : t`A service or container gets requests from outside only while it runs, and with ${option}.`,
    command: '',
  };
};
