/** A machine's memory as a list of pages that are never changed, so that lists share those that are equal. */

export type Pages = readonly ArrayBuffer[];

export const PAGE_BYTES = 4096;
const PAGE_WORDS = PAGE_BYTES / 4;

export const EMPTY_PAGE = new ArrayBuffer(PAGE_BYTES);

/** Cuts a memory into pages. It takes those that are equal from the same place in `known`, or all of the first list. */
export function pagesOf(memory: ArrayBuffer, known: readonly Pages[]): Pages {
  const words = new Int32Array(memory);
  const pages = Array.from({ length: memory.byteLength / PAGE_BYTES }, (_, index) => {
    let tried: ArrayBuffer | undefined;
    for (const list of known) {
      const page = list[index] ?? EMPTY_PAGE;
      if (page !== tried && isAt(words, index * PAGE_WORDS, new Int32Array(page))) return page;
      tried = page;
    }
    return memory.slice(index * PAGE_BYTES, (index + 1) * PAGE_BYTES);
  });
  const [first] = known;
  return first?.length === pages.length && pages.every((page, index) => page === first[index]) ? first : pages;
}

function isAt(words: Int32Array, start: number, page: Int32Array): boolean {
  for (let i = 0; i < PAGE_WORDS; i++) if (words[start + i] !== page[i]) return false;
  return true;
}

/** Writes pages into a memory of their size, which holds `before`, if that is known. */
export function writePages(memory: ArrayBuffer, pages: Pages, before: Pages | null): void {
  const bytes = new Uint8Array(memory);
  pages.forEach((page, index) => {
    if (!before || page !== (before[index] ?? EMPTY_PAGE)) bytes.set(new Uint8Array(page), index * PAGE_BYTES);
  });
}
