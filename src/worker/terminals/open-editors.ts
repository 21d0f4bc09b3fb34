/**
 * Tracks the files that are open in the pages' editors. The program that opened one waits here and answers the pages'
 * questions about it. All pages of a simulation share its editors: each shows them, and any page can close them.
 */

import type { CancelSignal } from '../../protocol/api.ts';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../../protocol/editor.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { EditedText } from '../../shell/process.ts';

/** The exit status of an interrupted program. */
const INTERRUPTED = 130;

interface Open {
  document: EditorDocument;
  text: EditedText;
  close(exit: number): void;
}

export class OpenEditors {
  readonly #open = new Map<number, Open>();
  #last = 0;
  /** Notified when a document is opened or closed. */
  readonly #post: (message: WorkerMessage) => void;

  constructor(post: (message: WorkerMessage) => void) {
    this.#post = post;
  }

  /**
   * Opens a document. Resolves to the program's exit status when the editor is closed or the program is interrupted.
   */
  open(host: string, text: EditedText, signal: CancelSignal): Promise<number> {
    const { answer: _answer, locate, ...facts } = text;
    const place = locate(text.name);
    if (text.name === '') place.path = place.path.replace(/\/?$/, '/');
    const document: EditorDocument = { id: ++this.#last, host, place, ...facts };
    return new Promise((resolve) => {
      const interrupted = (): void => this.close(document.id, INTERRUPTED);
      const close = (exit: number): void => {
        signal.removeEventListener('abort', interrupted);
        this.#open.delete(document.id);
        this.#post({ type: 'editor-gone', editor: document.id });
        resolve(exit);
      };
      this.#open.set(document.id, { document, text, close });
      signal.addEventListener('abort', interrupted);
      this.#post({ type: 'editor-open', document });
    });
  }

  /** Returns null if the editor has been closed. */
  answer(editor: number, question: EditorQuestion): EditorAnswer | null {
    return this.#open.get(editor)?.text.answer(question) ?? null;
  }

  close(editor: number, exit: number): void {
    this.#open.get(editor)?.close(exit);
  }

  /** Lists the open documents for a page that connects later. */
  documents(): EditorDocument[] {
    return [...this.#open.values()].map(({ document }) => document);
  }
}
