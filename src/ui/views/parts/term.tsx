/** A word in the picture that explains itself on hover, tap and keyboard focus. */
import type { ComponentProps, JSX } from 'react';
import { Tooltip } from '../../components/tooltip.tsx';

export function Term({ explanation, ...props }: { explanation: string } & ComponentProps<'dfn'>): JSX.Element {
  return (
    <Tooltip content={explanation} opensOnTap>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the focus shows the explanation. */}
      <dfn {...props} tabIndex={0} className={`term ${props.className ?? ''}`} />
    </Tooltip>
  );
}
