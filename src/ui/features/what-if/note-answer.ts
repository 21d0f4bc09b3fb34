/** Notes an answered question in the history, so that it becomes a chapter if the lecture is kept as a lesson. */
import { COMMANDS, type Inquiry } from '../../../protocol/what-if.ts';
import { call } from '../../state/worker-client.ts';
import type { Verdict } from './verdict.ts';

/** A question with a cluster or an action of its own is no part of the lecture's history. */
export async function noteAnswer(inquiry: Inquiry, title: string, { headline, rest }: Verdict): Promise<void> {
  const { subject, isPrice, target, setting, value } = inquiry;
  if (subject?.is !== 'history' || isPrice || target) return;
  const { actions } = await call({ call: 'what-if-actions' });
  const action = actions.find(({ subject: { from, to } }) => from < subject.to && to > subject.from);
  if (!action) return;
  const change = setting === COMMANDS ? { setting, value, commands: inquiry.commands } : { setting, value };
  await call({
    call: 'note',
    note: { is: 'asked', actedAt: action.at, title, answer: [headline, ...rest], ...change },
  });
}
