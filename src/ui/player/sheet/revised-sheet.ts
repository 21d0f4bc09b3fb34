/** Carries a user's corrections and results over to a new version of a lab sheet, whose blocks may have moved. */
import { diffArrays } from 'diff';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import type { SheetBlock, SheetDocument, SheetPart } from '../../../course/sheets/sheet.ts';

type ByPart<Row> = Readonly<Record<string, Row>>;

/** Matches the parts by a diff. One whose text has changed loses its correction and result, so the new text shows. */
export function revisedSheet<End>(
  own: SheetDocument,
  ends: ByPart<End>,
  latest: SheetDocument,
): { document: SheetDocument; ends: ByPart<End> } {
  const { source, location, title, corrections, pages: listed = [] } = latest;
  // The user may have followed links to further pages.
  const pages = [
    ...listed,
    ...(own.pages ?? []).filter((page) => !listed.some((one) => one.location === page.location)),
  ];
  const { hasFormat1Parts } = Object.keys(corrections).length > 0 ? latest : own;
  const revised = { ...own, source, location, title, hasFormat1Parts, pages: pages.length > 0 ? pages : undefined };
  const [before, now] = [partsOf(own), partsOf(revised)];
  const ids: [old: string, now: string][] = [];
  for (const { added, removed, count } of diffArrays(before.map(keyIn(own)), now.map(keyIn(revised)))) {
    const [olds, news] = [before.splice(0, added ? 0 : count), now.splice(0, removed ? 0 : count)];
    if (!added && !removed) for (const [index, { id }] of olds.entries()) ids.push([id, news[index]!.id]);
  }
  const moved = <Row>(rows: ByPart<Row>): ByPart<Row> =>
    Object.fromEntries(ids.filter(([old]) => old in rows).map(([old, id]) => [id, rows[old]!]));
  return {
    document: { ...revised, corrections: { ...corrections, ...moved(own.corrections) } },
    ends: moved(ends),
  };
}

/** Returns a function that gives a part's key for the diff. The key includes the part's page. */
const keyIn =
  ({ pages = [] }: SheetDocument) =>
  ({ text, page }: SheetPart): string =>
    `${pages[page - 1]?.location ?? ''} ${text}`;

const partsOf = (document: SheetDocument): SheetPart[] =>
  readSheet({ ...document, corrections: {} }).blocks.flatMap(partsIn);

/** Includes the commands within sentences. */
function partsIn(block: SheetBlock): readonly SheetPart[] {
  if (block.kind === 'code') return block.parts;
  if (block.kind === 'quote') return block.blocks.flatMap(partsIn);
  if (block.kind === 'list') return block.items.flat().flatMap(partsIn);
  const text =
    block.kind === 'paragraph' ? block.text : block.kind === 'table' ? [block.head, ...block.rows].flat(2) : [];
  return text.flatMap((inline) => (inline.kind === 'command' ? inline.part : []));
}
