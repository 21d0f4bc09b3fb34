/** The user-facing text for the finding that a stack differs from its file. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { code, shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'stack-differs'> = ({ subject, figures }) => {
  const [services, names] = [shortList(figures.services), shortList(figures.names.map(code))];
  const command = `docker service inspect --pretty ${subject.name}`;
  switch (figures.is) {
    case 'left-behind':
      return {
        symptom: t`The file no longer has ${services}, which only \`--prune\` would remove.`,
        cause: t`By default, a deployment only creates and updates.`,
        command: `docker stack services ${figures.stack}`,
        remedy: t`Deploy again with \`--prune\`, or use \`docker service rm\`.`,
      };
    case 'unset':
      return {
        symptom: plural(figures.names.length, {
          one: `The variable ${names} was unset, and became empty.`,
          other: `The variables ${names} were unset, and became empty.`,
        }),
        cause: t`Docker fills in only the variables that the shell exports.`,
        details: t`This affects ${services}.`,
        command,
        remedy: t`Run \`export NAME=VALUE\`, and deploy again. For a dollar sign that the container should get, write \`$$\`.`,
      };
    case 'ignored':
      return {
        symptom: t`Swarm ignores the file's ${names}.`,
        cause: t`Such keys work only with \`docker compose\`.`,
        details: t`This affects ${services}.`,
        command,
      };
  }
};
