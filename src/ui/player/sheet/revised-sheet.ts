/**
 * Carries a user's corrections and results over to a new version of a lab sheet (a runnable Markdown tutorial). Both
 * are stored by the id of a part (a runnable command block or file), and ids change when parts are added or moved.
 */
import { diffArrays } from 'diff';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import type { SheetBlock, SheetDocument, SheetPart } from '../../../course/sheets/sheet.ts';

type ByPart<Row> = Readonly<Record<string, Row>>;

/**
 * Matches the parts by a diff. One whose text has changed loses its correction and result, so the new text shows.
 * `ends` holds the result of each part's last run, by its id.
 */
export function revisedSheet<Result>(
  current: SheetDocument,
  ends: ByPart<Result>,
  latest: SheetDocument,
): { document: SheetDocument; ends: ByPart<Result> } {
  const { source, location, title, corrections, pages: latestPages = [] } = latest;
  // The user may have followed links to further pages.
  const pages = [
    ...latestPages,
    ...(current.pages ?? []).filter((page) => !latestPages.some((one) => one.location === page.location)),
  ];
  const { skippedRules } = Object.keys(corrections).length > 0 ? latest : current;
  const revised = {
    ...current,
    source,
    location,
    title,
    skippedRules,
    pages: pages.length > 0 ? pages : undefined,
  };
  const [before, after] = [partsOf(current), partsOf(revised)];
  // Pairs the old and the new id of each unchanged part. Each run of the diff takes its parts off the two lists.
  const unchangedIds: [old: string, now: string][] = [];
  for (const { added, removed, count } of diffArrays(before.map(diffKeyIn(current)), after.map(diffKeyIn(revised)))) {
    const [oldParts, newParts] = [before.splice(0, added ? 0 : count), after.splice(0, removed ? 0 : count)];
    if (!added && !removed)
      for (const [index, { id }] of oldParts.entries()) unchangedIds.push([id, newParts[index]!.id]);
  }
  const remapIds = <Row>(rows: ByPart<Row>): ByPart<Row> =>
    Object.fromEntries(unchangedIds.filter(([old]) => old in rows).map(([old, id]) => [id, rows[old]!]));
  return {
    document: { ...revised, corrections: { ...corrections, ...remapIds(current.corrections) } },
    ends: remapIds(ends),
  };
}

/** Returns a function that gives a part's key for the diff. The key includes the part's page. */
const diffKeyIn =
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
  if (block.kind !== 'paragraph' && block.kind !== 'table') return [];
  const text = block.kind === 'paragraph' ? block.text : [block.head, ...block.rows].flat(2);
  return text.flatMap((inline) => (inline.kind === 'command' ? inline.part : []));
}
