/** The button beside Tools that unfolds Services and Clients, and folds them again. */
import { t } from '@lingui/core/macro';
import { PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import type { JSX } from 'react';
import { IconButton } from '../../../components/button.tsx';
import { toggleSidebar } from '../../../state/sidebar.ts';

/** The width of the picture's corner that it takes together with Tools. */
export const CORNER_WIDTH = 72;

export function SidebarToggle({ isFolded }: { isFolded: boolean }): JSX.Element {
  return (
    <IconButton
      size="small"
      icon={isFolded ? PanelLeftOpen : PanelLeftClose}
      aria-label={t`Services and clients`}
      aria-expanded={!isFolded}
      className="absolute top-0 right-10.5 z-10"
      onClick={toggleSidebar}
    />
  );
}
