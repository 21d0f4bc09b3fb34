/** Renders the blocks of a lab sheet (an imported tutorial). They are plain data, so no HTML reaches the page. */
import { t } from '@lingui/core/macro';
import { Image } from 'lucide-react';
import { type JSX, memo } from 'react';
import type { SheetBlock } from '../../../course/sheets/sheet.ts';
import { Button } from '../../components/button.tsx';
import { allowImagesFrom, useSheet } from '../../player/sheet/sheet-store.ts';
import { Table } from '../../player/text/content-block.tsx';
import { LessonImage } from '../../player/text/lesson-image.tsx';
import { PartCard } from './part-card.tsx';
import { Prose } from './sheet-text.tsx';

/** Renders exactly one element for each block, so that a position in the sheet is the index of a child. */
export const Blocks = memo(function Blocks({ blocks }: { blocks: readonly SheetBlock[] }): JSX.Element[] {
  return [...blocks.entries()].map(([index, block]) => <Block key={index} block={block} />);
});

function Block({ block }: { block: SheetBlock }): JSX.Element {
  switch (block.kind) {
    case 'heading':
      return (
        <h3
          tabIndex={-1}
          className={`font-bold outline-none ${block.depth <= 2 ? 'text-large' : ''} ${block.depth === 0 ? 'mt-6 border-t border-line pt-3' : 'pt-2'}`}
        >
          {block.text}
        </h3>
      );
    case 'paragraph':
      return (
        <div>
          <Prose text={block.text} />
        </div>
      );
    case 'quote':
      return (
        <blockquote className="space-y-2 border-l-[3px] border-line pl-2.5">
          <Blocks blocks={block.blocks} />
        </blockquote>
      );
    case 'list': {
      const { start, items } = block;
      const List = start === null ? 'ul' : 'ol';
      return (
        <List
          start={start ?? undefined}
          className={`space-y-1.5 pl-5 marker:text-t2 ${start === null ? 'list-disc' : 'list-decimal'}`}
        >
          {[...items.entries()].map(([index, item]) => (
            <li key={index} className="space-y-2">
              <Blocks blocks={item} />
            </li>
          ))}
        </List>
      );
    }
    case 'table':
      return <Table {...block} Cell={Prose} />;
    case 'image':
      return <SheetImage {...block} />;
    case 'code':
      return (
        <div className="space-y-1.5">
          {block.parts.map((part) => (
            <PartCard key={part.id} part={part} />
          ))}
        </div>
      );
  }
}

/** Loading a picture tells its host who reads the sheet, so that needs a click. */
function SheetImage({ alt, address }: Extract<SheetBlock, { kind: 'image' }>): JSX.Element {
  const base = useSheet(({ open }) => open?.saved.address) || undefined;
  const allowed = useSheet((state) => state.imageHosts);
  const url = URL.canParse(address, base) ? new URL(address, base) : null;
  const isLocal = url?.origin === location.origin || /^data:image\//i.test(address);
  const description = alt || t`A picture`;
  if (!url || !(isLocal || url.protocol === 'https:')) return <LessonImage kind="image" alt={description} url={null} />;
  const { host } = url;
  if (isLocal || allowed.includes(host)) return <LessonImage kind="image" alt={description} url={url.href} />;
  return (
    <p className="grid grid-cols-1 gap-1 rounded-control border border-dashed border-line2 p-1.5 text-small text-t2">
      {alt}
      <Button
        size="small"
        icon={Image}
        className="h-auto! min-h-6 whitespace-normal!"
        onClick={() => allowImagesFrom(host)}
      >
        {t`Load the pictures from ${host}`}
      </Button>
    </p>
  );
}
