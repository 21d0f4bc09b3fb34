import { plural, t } from '@lingui/core/macro';
import { NODE_LS } from '../../words/findings/node-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'node-paused'> = ({ subject: { name: node }, figures: { lacks } }) => {
  const services = listOf(lacks);
  return {
    symptom: t`${node} is paused.`,
    cause: sentences(
      t`Pausing stops no task, but a paused node gets no new ones.`,
      services &&
        plural(lacks.length, {
          one: `The global service ${services} has no task there.`,
          other: `The global services ${services} have no task there.`,
        }),
    ),
    command: NODE_LS,
    remedy: t`To use it again, run docker node update --availability active ${node}.`,
  };
};
