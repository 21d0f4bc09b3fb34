/** A lesson's blocks as HTML that needs neither scripts nor a cluster. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import type { Block, Inline, Text } from '../../../course/format/blocks.ts';
import { glossary, isTermId } from '../../../course/glossary/glossary.ts';
import { Figure } from '../../player/text/figures/figure.tsx';
import { ManagersFigure } from '../../player/text/figures/managers.tsx';
import { MANAGER_COUNTS, quorumOf, toleratedFailures } from '../../player/text/figures/quorum.ts';

export function PlainBlock({ block }: { block: Block }): ReactNode {
  switch (block.kind) {
    case 'paragraph':
    case 'note':
      return (
        <p className={block.kind === 'note' ? 'note' : undefined}>
          <PlainText text={block.text} />
        </p>
      );
    case 'list':
      return block.ordered ? <ol>{textElements('li', block.items)}</ol> : <ul>{textElements('li', block.items)}</ul>;
    case 'table':
      return (
        <table>
          <thead>
            <tr>{textElements('th', block.head)}</tr>
          </thead>
          <tbody>
            {[...block.rows.entries()].map(([index, row]) => (
              <tr key={index}>{textElements('td', row)}</tr>
            ))}
          </tbody>
        </table>
      );
    case 'code':
      return (
        <figure className="excerpt" translate="no">
          {block.file && <figcaption>{block.file}</figcaption>}
          <Listing>
            {[...block.text.split('\n').entries()].map(([index, line]) =>
              block.highlighted.includes(index + 1) ? <mark key={index}>{`${line}\n`}</mark> : `${line}\n`,
            )}
          </Listing>
        </figure>
      );
    case 'image':
      return block.url === null ? <p>{block.alt}</p> : <img src={block.url} alt={block.alt} />;
    case 'figure':
      return block.name === 'quorum-table' ? <QuorumTable /> : <Figure name={block.name} />;
    case 'managers':
      return <ManagersFigure managers={block.managers} />;
    case 'buttons':
    case 'question':
      return null;
  }
}

function textElements(Tag: 'li' | 'th' | 'td', texts: readonly Text[]): JSX.Element[] {
  return [...texts.entries()].map(([index, text]) => (
    <Tag key={index}>
      <PlainText text={text} />
    </Tag>
  ));
}

export function Listing({ children }: { children: ReactNode }): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <pre translate="no" tabIndex={0}>
      {children}
    </pre>
  );
}

/** Wraps each flag in a span, so that no line breaks at its dashes. */
export function CodeText({ text }: { text: string }): ReactNode[] {
  const parts = [...text.split(/(?<=^| )(-[\w-]+)/).entries()];
  return parts.map(([index, part]) => (index % 2 ? <span key={index}>{part}</span> : part));
}

export function PlainText({ text }: { text: Text }): JSX.Element[] {
  return [...text.entries()].map(([index, inline]) => <PlainInline key={index} inline={inline} />);
}

function PlainInline({ inline }: { inline: Inline }): ReactNode {
  switch (inline.kind) {
    case 'text':
      return inline.text;
    case 'code':
      return (
        <code translate="no">
          <CodeText text={inline.text} />
        </code>
      );
    case 'emphasis':
      return <em>{inline.text}</em>;
    case 'strong':
      return <strong>{inline.text}</strong>;
    case 'link':
      return <a href={inline.url}>{inline.text}</a>;
    case 'term':
      if (!isTermId(inline.term)) return inline.text;
      return (
        <a className="term" href={`#term-${inline.term}`} title={glossary[inline.term].definition}>
          {inline.text}
        </a>
      );
  }
}

/** A static quorum table. The lesson player's version is made of buttons. */
function QuorumTable(): JSX.Element {
  const rows = [
    { name: t`Managers`, count: (managers: number) => managers },
    { name: t`Quorum`, count: quorumOf },
    { name: t`Can fail`, count: toleratedFailures },
  ];
  return (
    <table aria-label={t`Quorum and fault tolerance`}>
      <tbody>
        {rows.map(({ name, count }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {MANAGER_COUNTS.map((managers) => (
              <td key={managers}>{count(managers)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
