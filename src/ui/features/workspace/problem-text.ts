/** Explains an error in the editor with the words that the caption has for a refused deployment. */
import { usageErrorText } from '../../../diagnosis/findings/command-refused/misfit-words.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { fileMismatchText } from '../../../diagnosis/words/mismatches/file-text.ts';
import type { EditorProblem } from '../../../protocol/editor.ts';

/** Returns an empty string if Docker's message says all that is known. */
export function explanationOfProblem({ message, misfit, mismatch }: EditorProblem): string {
  const { symptom, cause } = {
    ...(misfit && usageErrorText('docker stack deploy', { ...misfit, message })),
    ...(mismatch && fileMismatchText(mismatch)),
  };
  return sentences(symptom, cause);
}
