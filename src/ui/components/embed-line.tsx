/** Shows the `<iframe>` code for an address, with a button that copies it. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { escapeHtml } from '../../lib/escape-html.ts';
import { LinkLine } from './link-line.tsx';

export const EMBED_SIZE = { width: 960, height: 600 } as const;

export function EmbedLine(props: { source: string; title: string; children?: ReactNode }): JSX.Element {
  const { source, title, children } = props;
  const { width, height } = EMBED_SIZE;
  const code = `<iframe src="${escapeHtml(source)}" title="${escapeHtml(title)}" width="${width}" height="${height}" style="border:0" allow="fullscreen"></iframe>`;
  return (
    <LinkLine key={code} address={code} label={t`Embed code`} copiedText={t`Code copied.`}>
      {children}
    </LinkLine>
  );
}
