/** What became of copying a text, in words. */
import { t } from '@lingui/core/macro';
export function copyText(text: string): Promise<string> {
  const write = navigator.clipboard?.writeText(text) ?? Promise.reject(new Error('no clipboard'));
  return write.then(
    () => t`Copied`,
    () => t`This browser does not let the page copy`,
  );
}
