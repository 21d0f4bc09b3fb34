/** Notes an answered question in the history, so that it becomes a chapter if the lecture is kept as a lesson. */
import { actionsIn } from '../../../protocol/repeatable.ts';
import { type Answer, COMMANDS, FAILURE, type Inquiry } from '../../../protocol/what-if.ts';
import { call } from '../../state/worker-client.ts';
import { otherOutcomesOf, type Verdict } from './verdict.ts';

/** A question with a cluster or an action of its own is no part of the lecture's history. */
export async function noteAnswer(
  inquiry: Inquiry,
  title: string,
  answer: Answer,
  { headline, rest }: Verdict,
): Promise<void> {
  const { subject, isPrice, target, failure, setting, value } = inquiry;
  if (subject?.is !== 'history' || isPrice || target || failure || setting === FAILURE) return;
  const { actions } = await call({ call: 'what-if-actions' });
  const own = actionsIn(actions, subject);
  if (!own[0]) return;
  const about = [...new Set(own.toReversed().flatMap(({ effects }) => effects))];
  const change = setting === COMMANDS ? { setting, value, commands: inquiry.commands } : { setting, value };
  const wrong = otherOutcomesOf(answer);
  await call({
    call: 'note',
    note: { is: 'asked', actedAt: own[0].until, about, title, answer: [headline, ...rest], wrong, ...change },
  });
}
