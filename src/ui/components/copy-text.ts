/** Copies text to the clipboard and returns a message that says whether it worked. */
import { t } from '@lingui/core/macro';
export function copyText(text: string): Promise<string> {
  const write = navigator.clipboard?.writeText(text) ?? Promise.reject(new Error('no clipboard'));
  return write.then(
    () => t`Copied`,
    () => t`The browser blocked access to the clipboard`,
  );
}
