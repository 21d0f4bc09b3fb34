/** Shows the newest response that a visitor (a simulated user) got. A click opens that page in the Browser panel. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { dropReasonText } from '../../../../diagnosis/words/reasons.ts';
import { itemCount } from '../../../../diagnosis/words/visits.ts';
import type { SeenAnswer, VisitedApplication } from '../../../../protocol/visitors.ts';
import { setPlaying } from '../../../actions/time-control.ts';
import { well } from '../../../components/surfaces.ts';
import { openPage } from '../../../state/requested-page.ts';
import { ShareBar, versionShares } from './share-bar.tsx';

interface Props {
  application: VisitedApplication;
  onOpen?: () => void;
}

export function AnswerView({ application, onOpen }: Props): JSX.Element {
  const { answer } = application;
  const colours = answer?.outcome === 'bad' ? 'rounded-control bg-danger-soft text-danger' : well;
  const frame = `relative flex h-10 w-full phone:h-11 flex-col justify-center overflow-hidden px-1 text-center text-small leading-4 ${colours}`;
  const content = answer && <Content answer={answer} versions={versionShares(application)} />;
  if (!answer) return <div className={frame}>{content}</div>;
  const hint = t`What a visitor sees. Open it in the Browser.`;
  const open = (): void => {
    onOpen?.();
    setPlaying(true);
    openPage(answer.url);
  };
  return (
    <button
      type="button"
      data-hint={hint}
      aria-description={hint}
      className={`${frame} hover:inset-ring hover:inset-ring-t2`}
      onClick={open}
    >
      {content}
    </button>
  );
}

/** Shows a bar (the versions' shares, or else the page's own, such as votes) or the text, over a footer with counts. */
function Content({ answer, versions }: { answer: SeenAnswer; versions: SeenAnswer['bar'] | null }): JSX.Element {
  const { bar, count, version } = answer;
  // The result page draws equal halves before the first vote.
  const pageParts = count?.value === 0 ? [] : bar;
  const parts = versions ?? (bar?.length ? pageParts : null);
  const items = count && itemCount(count.value, count.items);
  // The database's count beside it can be newer.
  const footer = [items && (bar?.length ? t`${items} last seen` : items), !versions && version]
    .filter(Boolean)
    .join(' · ');
  const text = answerText(answer);
  if (!parts && (!footer || footer === text)) return <span className="line-clamp-2 wrap-anywhere">{text}</span>;
  return (
    <>
      {parts ? <ShareBar parts={parts} /> : <span className="truncate">{text}</span>}{' '}
      <span className="truncate font-semibold">{footer || text}</span>
    </>
  );
}

function answerText({ outcome, status, text, lacks }: SeenAnswer): string {
  if (typeof status === 'string') return dropReasonText(status);
  if (outcome === 'setup') return t`Installation page`;
  if (lacks) return t`The page lacks “${lacks}”`;
  if (!text) return status === 0 ? t`Connected` : `HTTP ${status}`;
  return status >= 400 && !text.includes(String(status)) ? `${status} ${text}` : text;
}
