/** Shows a command, a file name or output, which the browser must not translate. */
import type { ComponentProps, JSX } from 'react';

export const Code = (props: ComponentProps<'code'>): JSX.Element => <code translate="no" {...props} />;

export const CodeLines = (props: ComponentProps<'pre'>): JSX.Element => <pre translate="no" {...props} />;
