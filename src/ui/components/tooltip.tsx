/** A hint that appears on hover or keyboard focus, and closes on a key or a press. */

import {
  cloneElement,
  type DOMAttributes,
  type ReactElement,
  type ReactNode,
  Suspense,
  useEffect,
  useId,
  useRef,
  useState,
} from 'react';
import { TooltipOverlay } from './lazy-overlays.ts';
import { isPointerLeftAlone } from './resting-pointer.ts';
import { shortcutName } from './shortcut.ts';

export const HOVER_DELAY_MS = 450;

type Handlers = Pick<
  DOMAttributes<never>,
  'onPointerEnter' | 'onPointerLeave' | 'onPointerDown' | 'onFocus' | 'onBlur'
>;
type TriggerProps = Pick<DOMAttributes<Element>, keyof Handlers | 'onClick'> & {
  'aria-describedby'?: string;
  'data-has-tooltip'?: true;
};

/**
 * Returns the trigger's props, which also call `triggerHandlers`, and the tooltip to render beside it. With
 * `opensOnTap`, a click shows it too. A finger cannot hover, so its first tap only shows it, and its second clicks.
 */
export function useTooltip(
  content: ReactNode,
  shortcut: string | undefined,
  triggerHandlers: Handlers,
  opensOnTap = false,
): { triggerProps: TriggerProps; overlay: ReactNode } {
  const id = useId();
  const [anchor, setAnchor] = useState<Element | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const lastPress = useRef({ isTouch: false, wasOpen: false });
  useEffect(() => () => clearTimeout(timer.current), []);
  useEffect(() => {
    if (!anchor) return;
    const hideOnKey = () => setAnchor(null);
    addEventListener('keydown', hideOnKey, true);
    return () => removeEventListener('keydown', hideOnKey, true);
  }, [anchor]);
  const hide = () => {
    clearTimeout(timer.current);
    setAnchor(null);
  };
  if (!content) return { triggerProps: {}, overlay: null };
  const triggerProps: TriggerProps = {
    'data-has-tooltip': true,
    ...(anchor && { 'aria-describedby': id }),
    onPointerEnter(event) {
      triggerHandlers.onPointerEnter?.(event as never);
      const target = event.currentTarget;
      if (event.pointerType !== 'mouse') return;
      timer.current = setTimeout(() => isPointerLeftAlone() || setAnchor(target), HOVER_DELAY_MS);
    },
    onPointerLeave(event) {
      triggerHandlers.onPointerLeave?.(event as never);
      hide();
    },
    onPointerDown(event) {
      triggerHandlers.onPointerDown?.(event as never);
      lastPress.current = { isTouch: event.pointerType !== 'mouse', wasOpen: anchor !== null };
      hide();
    },
    ...(opensOnTap && {
      onClick(event) {
        const { isTouch, wasOpen } = lastPress.current;
        if (isTouch && wasOpen) return;
        if (isTouch) event.stopPropagation();
        setAnchor(event.currentTarget);
      },
    }),
    onFocus(event) {
      triggerHandlers.onFocus?.(event as never);
      if (event.currentTarget.matches(':focus-visible')) setAnchor(event.currentTarget);
    },
    onBlur(event) {
      triggerHandlers.onBlur?.(event as never);
      hide();
    },
  };
  const overlay = anchor && (
    <Suspense fallback={null}>
      <TooltipOverlay id={id} anchor={anchor} onClose={hide}>
        {content}
        {shortcut && (
          <kbd translate="no" className="ml-2 opacity-80">
            {shortcutName(shortcut)}
          </kbd>
        )}
      </TooltipOverlay>
    </Suspense>
  );
  return { triggerProps, overlay };
}

/** Adds a tooltip to one HTML or SVG element. A `Button` has its own `tooltip` prop. */
export function Tooltip(props: { content: ReactNode; opensOnTap?: boolean; children: ReactElement<Handlers> }) {
  const { triggerProps, overlay } = useTooltip(props.content, undefined, props.children.props, props.opensOnTap);
  return (
    <>
      {cloneElement(props.children, triggerProps)}
      {overlay}
    </>
  );
}
