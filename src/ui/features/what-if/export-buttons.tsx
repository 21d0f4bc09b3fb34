/** Copies the link to a question, or downloads its answer. The user first chooses which of their own text leaves. */
import { t } from '@lingui/core/macro';
import { Download, Link } from 'lucide-react';
import { type JSX, useState } from 'react';
import type { SharedItem } from '../../../protocol/own-text.ts';
import type { Variant } from '../../../protocol/what-if.ts';
import { LinkChoice } from '../../actions/own-text/link-choice.tsx';
import { TEXT_CHOICE_WIDTH, TextChoice } from '../../actions/own-text/text-choice.tsx';
import { listSharedTexts } from '../../actions/share-link.ts';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Menu } from '../../components/menu.tsx';
import { answerPicture, downloadCsv, downloadPicture } from './download.ts';
import { linkToQuestion, linkToReadyQuestion } from './link.ts';

interface Props {
  variants: readonly Pick<Variant, 'name' | 'runs'>[];
  picture?: () => Promise<HTMLCanvasElement>;
}

interface Asking {
  isLink: boolean;
  items: readonly SharedItem[];
  proceed(included: string[]): Promise<unknown>;
}

/** A download shows the question's commands, and nothing else of the user's. */
const listLines = async (ticks?: string[]): Promise<SharedItem[]> =>
  (await listSharedTexts(ticks)).filter(({ kind }) => kind === 'line');

export function ExportButtons({ variants, picture = answerPicture }: Props): JSX.Element {
  const [note, setNote] = useState('');
  const [asking, setAsking] = useState<Asking | null>(null);
  const report = ({ message }: Error): void => setNote(message);
  const ask = (isLink: boolean, proceed: Asking['proceed']): void =>
    void (isLink ? listSharedTexts() : listLines())
      .then((items) => (items.length > 0 ? setAsking({ isLink, items, proceed }) : proceed([])))
      .catch(report);
  const copyLink = (): void => {
    const ready = linkToReadyQuestion();
    if (ready) void copyText(ready).then(setNote, report);
    else ask(true, (included) => linkToQuestion(included).then(copyText).then(setNote));
  };
  const onChosen = (included: string[]): void => {
    setAsking(null);
    asking!.proceed(included).catch(report);
  };
  const items = [
    { label: t`Picture (PNG)`, onAction: () => ask(false, () => picture().then(downloadPicture)) },
    { label: t`All runs (CSV)`, onAction: () => ask(false, () => downloadCsv(variants)) },
  ];
  return (
    <>
      <span role="status" className="max-w-64 text-small text-t2 empty:hidden">
        {note}
      </span>
      <Button data-not-pictured variant="quiet" size="large" icon={Link} onClick={copyLink}>
        {t`Copy link`}
      </Button>
      <Menu
        data-not-pictured
        variant="quiet"
        size="large"
        icon={Download}
        chevron={false}
        placement="top end"
        sections={[{ items }]}
      >
        {t`Download`}
      </Menu>
      {asking && (
        <Dialog
          title={asking.isLink ? t`Copy link` : t`Download`}
          onClose={() => setAsking(null)}
          width={TEXT_CHOICE_WIDTH}
        >
          {asking.isLink ? (
            <LinkChoice exit="what-if" items={asking.items} onChosen={onChosen} />
          ) : (
            <TextChoice
              exit="what-if-download"
              items={asking.items}
              intro={t`The question has commands that you wrote:`}
              warning={t`Whoever has the file can read what it holds.`}
              buttons={[t`Download without my text`, t`Download with the ticked text`]}
              preview={listLines}
              onChosen={onChosen}
            />
          )}
        </Dialog>
      )}
    </>
  );
}
