/** Renders a static block of a lesson's step or a slide: a paragraph, list, table, file, image or figure. */
import type { ComponentType, JSX } from 'react';
import type { Block } from '../../../course/format/blocks.ts';
import { well } from '../../components/surfaces.ts';
import { Figure } from './figures/figure.tsx';
import { ManagersFigure } from './figures/managers.tsx';
import { LessonImage } from './lesson-image.tsx';
import { LessonText } from './lesson-text.tsx';

export function ContentBlock({ block }: { block: Block }): JSX.Element | null {
  switch (block.kind) {
    case 'paragraph':
      return (
        <p>
          <LessonText text={block.text} />
        </p>
      );
    case 'note':
      return (
        <p className={`${well} px-3 py-1.5 text-prominent text-t2`}>
          <LessonText text={block.text} />
        </p>
      );
    case 'list': {
      const List = block.ordered ? 'ol' : 'ul';
      return (
        <List className={`space-y-1.5 pl-5 marker:text-t2 ${block.ordered ? 'list-decimal' : 'list-disc'}`}>
          {[...block.items.entries()].map(([index, item]) => (
            <li key={index}>
              <LessonText text={item} />
            </li>
          ))}
        </List>
      );
    }
    case 'table':
      return <Table {...block} Cell={LessonText} />;
    case 'code':
      return <Excerpt {...block} />;
    case 'image':
      return <LessonImage {...block} />;
    case 'figure':
      return <Figure name={block.name} />;
    case 'managers':
      return <ManagersFigure managers={block.managers} />;
    case 'buttons':
    case 'question':
      return null;
  }
}

interface TableProps<Text> {
  head: readonly Text[];
  rows: readonly (readonly Text[])[];
  Cell: ComponentType<{ text: Text }>;
}

export function Table<Text>({ head, rows, Cell }: TableProps<Text>): JSX.Element {
  return (
    <div className="overflow-x-auto">
      <table className="w-full text-left text-body wrap-normal">
        <thead>
          <tr>
            {[...head.entries()].map(([column, cell]) => (
              <th key={column} scope="col" className="pr-2.5 pb-1 align-bottom font-semibold text-t2 last:pr-0">
                <Cell text={cell} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...rows.entries()].map(([index, row]) => (
            <tr key={index} className="border-t border-line">
              {[...row.entries()].map(([column, cell]) => (
                <td key={column} className="py-1 pr-2.5 align-top last:pr-0">
                  <Cell text={cell} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A file or some output. Lines do not wrap, because indentation has meaning in YAML. */
function Excerpt({ text, file, highlighted }: Extract<Block, { kind: 'code' }>): JSX.Element {
  return (
    <figure translate="no" className={`${well} overflow-hidden font-mono text-small`}>
      {file && <figcaption className="border-b border-line px-2.5 py-0.5 text-t2">{file}</figcaption>}
      <pre className="overflow-x-auto py-1.5">
        <code className="grid w-max min-w-full">
          {[...text.split('\n').entries()].map(([index, line]) => {
            const isMarked = highlighted.includes(index + 1);
            const Line = isMarked ? 'mark' : 'span';
            const lineClass = isMarked ? 'border-accent bg-accent-soft text-t1' : 'border-transparent';
            return (
              <Line key={index} className={`border-l-[3px] px-[7px] ${lineClass}`}>
                {`${line}\n`}
              </Line>
            );
          })}
        </code>
      </pre>
    </figure>
  );
}
