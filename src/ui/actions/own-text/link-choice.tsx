/** The choice of the user's own text for a link, with what would differ for its recipient. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { SharedDifference, SharedItem } from '../../../protocol/own-text.ts';
import { call } from '../../state/worker-client.ts';
import { leavingState, listSharedTexts } from '../share-link.ts';
import { TextChoice, type TextChoiceProps } from './text-choice.tsx';

const SHOWN_DIFFERENCES = 3;
let runs = 0;

const mayWrite = ({ kind, text }: SharedItem): boolean =>
  kind === 'exec' || kind === 'input' || ((kind === 'request' || kind === 'visit') && !/^(GET|HEAD) /.test(text));

export function LinkChoice(props: Pick<TextChoiceProps, 'exit' | 'items' | 'onChosen'>): JSX.Element {
  const isWhole = (ticks: string[]): boolean => props.items.every(({ id }) => ticks.includes(id));
  return (
    <TextChoice
      {...props}
      intro={t`A link always holds the cluster's names, images, ports and faults. You also wrote this:`}
      warning={t`Whoever has the link can read what it holds.`}
      buttons={[t`Share without my text`, t`Share with the ticked text`]}
      preview={listSharedTexts}
      outcome={async (ticks, signal) => {
        const differences = isWhole(ticks) ? '' : await recipientsDifferences(ticks, signal);
        const services = differences
          ? t`With only the ticked text: ${differences}`
          : t`With the ticked text, the recipient's services run as yours do.`;
        const lacksData = props.items.some((item) => mayWrite(item) && !ticks.includes(item.id));
        return lacksData ? `${services} ${t`Data from your unticked commands and requests is missing.`}` : services;
      }}
    />
  );
}

/** Replays the link once. Returns the sentences that say what differs, or nothing. */
export async function recipientsDifferences(included: string[], signal: AbortSignal): Promise<string> {
  const run = `shared-${++runs}`;
  const state = await leavingState(included);
  if (signal.aborted) return '';
  signal.addEventListener('abort', () => void call({ call: 'cancel-playtest', run }));
  const { differences } = await call({ call: 'compare-shared', run, ...state });
  const sentences = [...new Set(differences?.map(sentenceOf))];
  const more = sentences.length - SHOWN_DIFFERENCES;
  const rest = more > 0 ? [plural(more, { one: 'One more thing differs.', other: '# more things differ.' })] : [];
  return [...sentences.slice(0, SHOWN_DIFFERENCES), ...rest].join(' ');
}

function sentenceOf(difference: SharedDifference): string {
  switch (difference.code) {
    case 'answer': {
      const { port } = difference;
      return t`Port ${port} gives the recipient another answer.`;
    }
    case 'service': {
      const { name } = difference;
      const [theirs, yours] = [difference.now, difference.saved].map((row) => row?.split(' ')[0]);
      if (theirs === undefined) return t`The recipient has no service ${name}.`;
      const [now, saved] = [difference.now!, difference.saved ?? '–'];
      return theirs === yours || yours === undefined
        ? t`${name} is “${now}” for the recipient, and “${saved}” here.`
        : t`${name} runs ${theirs} tasks for the recipient, and ${yours} here.`;
    }
    case 'node': {
      const { name } = difference;
      return t`The node ${name} is in another state for the recipient.`;
    }
    case 'leader':
      return t`The recipient has another leader.`;
    default:
      return 'input' in difference && difference.input.endsWith('/build')
        ? t`An image cannot be built for the recipient.`
        : t`A command that worked here fails for the recipient.`;
  }
}
