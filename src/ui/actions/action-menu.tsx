/** The context menu of a node, task or service. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect } from 'react';
import { FixedAnchor } from '../components/fixed-anchor.tsx';
import { AnchoredMenu, type MenuItem } from '../components/menu.tsx';
import { useIsPhone } from '../state/breakpoints.ts';
import { type OpenMenu, useCluster } from '../state/cluster-store.ts';
import { type Action, actionsFor, type Subject, subjectName, subjectOf } from './actions.ts';
import { altKeyCandidates } from './keyboard.ts';
import { performAction, performKey } from './perform.ts';
import { isTyped } from './typing.ts';

/** More rare actions than this go one level down. */
const MAX_RARE_ITEMS = 2;

export default function ActionMenu(): JSX.Element | null {
  const menu = useCluster((state) => state.menu);
  const subject = menu && subjectOf(useCluster.getState().snapshot, menu.ref);
  const isEmpty = menu !== null && actionsFor(subject).length === 0;
  useEffect(() => {
    if (isEmpty) useCluster.getState().closeMenu();
  }, [isEmpty]);
  return subject && !isEmpty ? (
    <ContextMenu key={`${menu.ref} ${menu.x} ${menu.y}`} menu={menu} subject={subject} />
  ) : null;
}

/** Returns the shortcuts that a key press may mean. Without Alt it means none if typing goes to a terminal. */
function shortcutKeysOf(event: KeyboardEvent): string[] {
  if (event.altKey) return altKeyCandidates(event);
  return isTyped(event.key) ? [] : [event.key];
}

function ContextMenu({ menu, subject }: { menu: OpenMenu; subject: Subject }): JSX.Element {
  const isPhone = useIsPhone();
  const { picked, closeMenu } = useCluster.getState();
  useEffect(() => {
    // The keys that the menu lists take precedence over its type-ahead.
    const onKeyDown = (event: KeyboardEvent): void => {
      const keys = shortcutKeysOf(event);
      if (event.ctrlKey || event.metaKey || !keys.some((key) => performKey(key, menu.ref))) return;
      event.preventDefault();
      event.stopPropagation();
      closeMenu();
    };
    addEventListener('keydown', onKeyDown, true);
    addEventListener('resize', closeMenu);
    return () => {
      removeEventListener('keydown', onKeyDown, true);
      removeEventListener('resize', closeMenu);
    };
  }, [menu.ref, closeMenu]);

  // The number of other selected objects, to which an action applies too.
  const others = picked.includes(menu.ref) ? picked.length - 1 : 0;
  const offered = actionsFor(subject).filter(
    ({ isInCableMenu, isDebug }) => (isInCableMenu || !menu.isOfCable) && !(isDebug && others > 0),
  );
  const itemsOf = (actions: readonly Action[]): MenuItem[] => {
    const reasons = actions.map((action) => action.disabledReason(subject));
    return actions.map((action, index) => ({
      id: action.id,
      label: action.label(subject),
      // A reason that several items share is given only at the first.
      description: reasons.indexOf(reasons[index]!) === index ? reasons[index] : null,
      disabled: reasons[index] !== null,
      shortcut: action.key,
      onAction: () => performAction(action, menu.ref),
    }));
  };
  const name = subjectName(subject);
  const rare = offered.filter(({ isRare }) => isRare);
  const nested = rare.length > MAX_RARE_ITEMS ? rare : [];
  const sections = [
    {
      title: others > 0 ? t`${name} and ${others} more` : name,
      items: itemsOf(offered.filter((action) => !nested.includes(action))),
    },
    { items: nested.length > 0 ? [{ label: t`More faults`, submenu: itemsOf(nested) }] : [] },
  ];
  return (
    <FixedAnchor box={menu}>
      {(anchor) => (
        <AnchoredMenu
          anchor={anchor}
          label={name}
          placement={isPhone ? 'bottom' : 'right top'}
          sections={sections}
          onClose={closeMenu}
        />
      )}
    </FixedAnchor>
  );
}
