/** Props that ignore the rest of a double click and a held Enter, which would press a button twice or its successor. */
import type { DOMAttributes } from 'react';

export const singlePress: Pick<DOMAttributes<Element>, 'onClickCapture' | 'onKeyDownCapture'> = {
  onClickCapture(event) {
    if (event.detail <= 1) return;
    event.preventDefault();
    event.stopPropagation();
  },
  onKeyDownCapture(event) {
    if (event.repeat && event.key === 'Enter') event.preventDefault();
  },
};
