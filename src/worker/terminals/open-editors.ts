/**
 * Texts that are open in editors of pages: the programs that opened them wait here, and answer what the pages ask about them. A world's
 * terminals are shared by all pages that look at it, and so are its editors: each page shows them, and whoever closes one closes it.
 */

import type { CancelSignal } from '../../protocol/api.ts';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../../protocol/editor.ts';
import type { EditedText } from '../../shell/process.ts';

/** What a program ends with that was interrupted. */
const INTERRUPTED = 130;

interface Open {
  document: EditorDocument;
  text: EditedText;
  close(exit: number): void;
}

export class OpenEditors {
  readonly #open = new Map<number, Open>();
  #last = 0;
  /** Told of each text that is opened, and of each that is no longer open. */
  readonly #on: { opened(document: EditorDocument): void; gone(editor: number): void };

  constructor(on: { opened(document: EditorDocument): void; gone(editor: number): void }) {
    this.#on = on;
  }

  /** Opens a text; resolves to its program's exit status when it has been closed, or the program interrupted. */
  open(host: string, text: EditedText, signal: CancelSignal): Promise<number> {
    const { answer: _, ...facts } = text;
    const document: EditorDocument = { id: ++this.#last, host, ...facts };
    return new Promise((resolve) => {
      const interrupted = (): void => this.close(document.id, INTERRUPTED);
      const close = (exit: number): void => {
        signal.removeEventListener('abort', interrupted);
        this.#open.delete(document.id);
        this.#on.gone(document.id);
        resolve(exit);
      };
      this.#open.set(document.id, { document, text, close });
      signal.addEventListener('abort', interrupted);
      this.#on.opened(document);
    });
  }

  /** Null: it is not open any more. */
  answer(editor: number, question: EditorQuestion): EditorAnswer | null {
    return this.#open.get(editor)?.text.answer(question) ?? null;
  }

  close(editor: number, exit: number): void {
    this.#open.get(editor)?.close(exit);
  }

  /** For a page that comes later. */
  documents(): EditorDocument[] {
    return [...this.#open.values()].map(({ document }) => document);
  }
}
