/** The open menu, popover and tooltip. React Aria positions them and handles focus, keys and dismissal. */

import { Check, ChevronRight } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useLayoutEffect, useMemo } from 'react';
import {
  Dialog,
  Header,
  Keyboard,
  Menu,
  MenuItem,
  MenuSection,
  Popover,
  type PopoverProps,
  SubmenuTrigger,
  setInteractionModality,
  Text,
  Tooltip,
  TooltipTriggerStateContext,
} from 'react-aria-components';
import { useReplayedKeys } from './early-keys.ts';
import type { AnchoredMenuProps, AnchoredPopoverProps, MenuItem as Item } from './overlay-props.ts';
import { shortcutName } from './shortcut.ts';
import { floatingCard } from './surfaces.ts';

const surface = `${floatingCard} max-w-[calc(100vw-24px)] overflow-auto text-t1 outline-none`;

/** Presentation mode zooms only the content, because React Aria places the box in the window's pixels. */
const ZOOMED = '[zoom:var(--overlay-zoom,1)]';

/** Everything outside a modal `<dialog>` is inert, so an overlay that opens from one is rendered inside it. */
function useAnchor(anchor: Element) {
  return useMemo(
    () => ({ triggerRef: { current: anchor }, UNSTABLE_portalContainer: anchor.closest('dialog') ?? document.body }),
    [anchor],
  );
}

/** Returns the focus to the anchor if closing left it nowhere, which happens when a replayed key closes the overlay. */
function useFocusFallback(anchor: Element): void {
  useEffect(
    () => () => {
      requestAnimationFrame(() => {
        if (document.activeElement === document.body && anchor instanceof HTMLElement) anchor.focus();
      });
    },
    [anchor],
  );
}

/**
 * Makes an overlay take the focus at once. React Aria treats the click that Enter or Space causes as a screen reader's.
 * It then waits for every transition on the page to end, and leaves the focus on the box instead of its first item.
 */
function useImmediateFocus(): void {
  useLayoutEffect(() => setInteractionModality(document.querySelector(':focus-visible') ? 'keyboard' : 'pointer'), []);
}

export function MenuOverlay(props: AnchoredMenuProps) {
  const { anchor, label, sections, placement = 'bottom start', focus = true, onClose } = props;
  useReplayedKeys();
  return (
    <Surface anchor={anchor} onOpenChange={onClose} placement={placement} offset={4} aria-label={label}>
      <Menu
        aria-label={label}
        autoFocus={focus}
        onClose={onClose}
        shouldFocusWrap
        className={`${ZOOMED} min-w-44 outline-none`}
      >
        {sections
          .filter(({ items }) => items.length > 0)
          .map(({ title, selection, items }, index) => {
            const idOf = (item: Item) => `${index}:${item.id ?? item.label}`;
            return (
              <MenuSection
                // biome-ignore lint/suspicious/noArrayIndexKey: sections have no identity besides their position.
                key={index}
                selectionMode={selection ?? 'none'}
                selectedKeys={items.filter((item) => item.checked).map(idOf)}
                shouldCloseOnSelect
                className="border-line p-1 not-first:border-t"
              >
                {title && <Header className="px-2 pt-1 pb-0.5 text-small font-semibold text-t3">{title}</Header>}
                {items.map((item) =>
                  item.submenu ? (
                    <Submenu key={idOf(item)} id={idOf(item)} item={item} onClose={onClose} />
                  ) : (
                    <Row key={idOf(item)} id={idOf(item)} item={item} isSelectable={selection !== undefined} />
                  ),
                )}
              </MenuSection>
            );
          })}
      </Menu>
    </Surface>
  );
}

/** A narrower window has no room for two menus side by side. */
const SIDE_BY_SIDE_FROM = 720;

function Submenu({ id, item, onClose }: { id: string; item: Item; onClose: () => void }) {
  const placement = innerWidth < SIDE_BY_SIDE_FROM ? 'bottom start' : 'end top';
  return (
    <SubmenuTrigger>
      <Row id={id} item={item} isSelectable={false} />
      <Popover placement={placement} offset={2} data-overlay="" className={surface}>
        <Menu onClose={onClose} shouldFocusWrap className={`${ZOOMED} min-w-44 p-1 outline-none`}>
          {item.submenu?.map((one) => (
            <Row key={one.id ?? one.label} id={one.id ?? one.label} item={one} isSelectable={false} />
          ))}
        </Menu>
      </Popover>
    </SubmenuTrigger>
  );
}

function Row({ id, item, isSelectable }: { id: string; item: Item; isSelectable: boolean }) {
  const { label, description, shortcut, onAction } = item;
  const Icon = item.checked ? Check : item.icon;
  return (
    <MenuItem
      id={id}
      textValue={label}
      isDisabled={item.disabled ?? false}
      {...(onAction && { onAction })}
      className={`flex min-h-7 cursor-pointer items-center gap-2 rounded-control px-2 py-[3px] data-disabled:cursor-default data-disabled:opacity-45 data-focused:bg-raise data-open:bg-raise phone:min-h-11 ${item.danger ? 'text-danger' : ''}`}
    >
      {Icon ? (
        <Icon size={16} aria-hidden="true" className="flex-none" />
      ) : (
        isSelectable && <span className="w-4 flex-none" />
      )}
      <span className="grid min-w-0 flex-1">
        <Text slot="label" translate={item.isName ? 'no' : undefined}>
          {label}
        </Text>
        {description && (
          <Text slot="description" className="max-w-80 text-small text-t2">
            {description}
          </Text>
        )}
      </span>
      {item.submenu && <ChevronRight size={16} aria-hidden="true" className="flex-none" />}
      {shortcut && (
        <Keyboard translate="no" className="pl-4 text-small text-t2">
          {shortcutName(shortcut)}
        </Keyboard>
      )}
    </MenuItem>
  );
}

export function PopoverOverlay({ anchor, title, placement = 'bottom start', onClose, children }: AnchoredPopoverProps) {
  useReplayedKeys();
  useFocusFallback(anchor);
  return (
    <Surface anchor={anchor} onOpenChange={onClose} placement={placement} offset={6}>
      <Dialog aria-label={title} className={`${ZOOMED} p-3 outline-none`}>
        {children}
      </Dialog>
    </Surface>
  );
}

interface TooltipOverlayProps {
  id: string;
  anchor: Element;
  /** The theme of what lies behind it, if that differs from the page's. */
  theme?: 'dark' | undefined;
  onClose(): void;
  children: ReactNode;
}

export function TooltipOverlay(props: TooltipOverlayProps) {
  // React Aria's tooltip reads its state from the context that its own trigger would provide.
  const state = { isOpen: true, shouldSkipAnimation: true, open: () => {}, close: props.onClose };
  return (
    <TooltipTriggerStateContext value={state}>
      <Tooltip
        {...useAnchor(props.anchor)}
        offset={6}
        data-theme={props.theme}
        className="pointer-events-none max-w-[min(420px*var(--overlay-zoom,1),100vw-24px)] rounded-control bg-inverse text-small text-on-inverse"
      >
        <span id={props.id} className={`${ZOOMED} block px-2 py-1 whitespace-pre-line`}>
          {props.children}
        </span>
      </Tooltip>
    </TooltipTriggerStateContext>
  );
}

function Surface({ anchor, ...popover }: PopoverProps & { anchor: Element }): JSX.Element {
  useImmediateFocus();
  return <Popover {...useAnchor(anchor)} {...popover} isOpen data-overlay="" className={surface} />;
}
