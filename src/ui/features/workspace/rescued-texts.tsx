/** Shows a notice for each editor that ended with unsaved text, so that the user can recover or discard it. */

import { t } from '@lingui/core/macro';
import { type JSX, useState } from 'react';
import { Button } from '../../components/button.tsx';
import { copyText } from '../../components/copy-text.ts';
import { downloadText } from '../../components/download.ts';
import { noticeCard } from '../../components/notice-card.ts';
import { useCapability } from '../../state/capabilities.ts';
import { isAbsent, useClusterOwner } from '../../state/cluster-owner.ts';
import { showTerminal } from '../../state/dock.ts';
import { discardRescued, type RescuedText, useEditors } from '../../state/open-editors.ts';
import { useTerminalHost } from '../../state/terminal-host.ts';
import { send } from '../../state/worker-client.ts';

export default function RescuedTexts(): JSX.Element[] {
  const owner = useClusterOwner();
  return useEditors((state) => state.rescued)
    .filter(({ student }) => !isAbsent(student, owner))
    .map((rescued) => <Notice key={rescued.key} rescued={rescued} />);
}

function whatHappened({ program, host, name }: RescuedText): string {
  if (!program) return t`You had not saved ${name} on ${host}.`;
  return name === ''
    ? t`${program} on ${host} ended before you saved.`
    : t`${program} on ${host} ended before you saved ${name}.`;
}

function Notice({ rescued }: { rescued: RescuedText }): JSX.Element {
  const { program, name, text } = rescued;
  const [copied, setCopied] = useState('');
  const hasShells = useCapability('shells');
  const target = useTerminalHost();
  const fileName = name.slice(name.lastIndexOf('/') + 1) || (program ?? 'nano');
  // As in nano after a hangup, the suffix keeps the original file from being overwritten.
  const copyName = `${fileName}.save`;
  const writeTo = (to: string): void => {
    showTerminal();
    send({ type: 'terminal-drop', host: to, files: [{ name: copyName, text }] });
  };
  return (
    <aside aria-label={t`Unsaved text`} className={`${noticeCard} flex-wrap items-center gap-x-1.5! pr-3!`}>
      <p role="alert" className="w-full wrap-anywhere">
        {whatHappened(rescued)} {t`Your text is kept until you discard it or leave the page.`}
      </p>
      {hasShells && target && (
        <Button tooltip={t`Writes ${copyName} to the terminal's directory.`} onClick={() => writeTo(target)}>
          {t`Write to ${target}`}
        </Button>
      )}
      <Button onClick={() => void copyText(text).then(setCopied)}>{t`Copy`}</Button>
      <Button onClick={() => downloadText(fileName, text)}>{t`Download`}</Button>
      <Button data-destructive variant="quiet" onClick={() => discardRescued(rescued)}>{t`Discard`}</Button>
      <p role="status" className="text-small text-t2">
        {copied}
      </p>
    </aside>
  );
}
