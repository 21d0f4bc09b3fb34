/**
 * Keeps the page working under a translator, which may replace, merge, copy and reorder the parts of a sentence. React
 * still holds the original nodes: it would fail to remove them, and update them unseen. So a translated block gets its
 * original nodes back just before the page writes to one of them. The translator then translates the block again.
 *
 * Nothing is intercepted until a translator shows itself. From then on, every change that the page did not make counts
 * as a translation, whatever its shape.
 */
import { i18n } from '#i18n';
import { interceptWrites } from './intercept-writes.ts';
import { renewSentences } from './renew-sentences.ts';
import { rememberOriginals, restoreAround } from './translated-blocks.ts';

export function tolerateTranslator(): void {
  let isTranslated = false;
  // A translator shows itself by changing `<html lang>` or by adding `<font>` elements.
  const onMutations = (records: MutationRecord[]): void => {
    if (!isTranslated) {
      isTranslated = document.documentElement.lang !== i18n.locale || records.some(addsFont);
      if (!isTranslated) return;
      guardWrites(observer);
    }
    rememberOriginals(records);
  };
  const observer = new MutationObserver(onMutations);
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
  new MutationObserver(() => onMutations(observer.takeRecords())).observe(document.documentElement, {
    attributeFilter: ['lang'],
  });
  // An automatic translation may have begun before this script.
  onMutations([]);
}

/** Returns true if the record adds a `<font>`, which translators create and the page never does. */
function addsFont({ addedNodes }: MutationRecord): boolean {
  for (const node of addedNodes) if (node.nodeName === 'FONT') return true;
  return false;
}

/** Takes the records of the page's writes away from `observer`, which is left with the translator's. */
function guardWrites(observer: MutationObserver): void {
  const changed: Node[] = [];
  const ownRecords: MutationRecord[] = [];
  let isWriting = false;
  const runAsPageWrite = (write: () => unknown): unknown => {
    const translatorRecords = observer.takeRecords();
    if (translatorRecords.length > 0) rememberOriginals(translatorRecords);
    isWriting = true;
    try {
      return write();
    } finally {
      isWriting = false;
      ownRecords.push(...observer.takeRecords());
    }
  };
  // Runs once after each batch of writes by the page.
  const finish = (): void => {
    const nodes = changed.splice(0);
    // A translator that runs as a script of the page is intercepted too. Its `<font>` elements give it away.
    if (ownRecords.some(addsFont)) rememberOriginals(ownRecords);
    else runAsPageWrite(() => renewSentences(nodes));
    ownRecords.length = 0;
  };
  interceptWrites((node, write) => {
    if (isWriting) return write();
    const isFirstOfBatch = changed.push(node) === 1;
    if (isFirstOfBatch) queueMicrotask(finish);
    return runAsPageWrite(() => {
      changed.push(...restoreAround(node));
      return write();
    });
  });
}
