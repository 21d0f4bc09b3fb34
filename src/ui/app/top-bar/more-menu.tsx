/** The menu of everything that is needed less often. */

import { t } from '@lingui/core/macro';
import {
  AArrowDown,
  AArrowUp,
  CircleQuestionMark,
  Columns2,
  Ellipsis,
  FlaskConical,
  FolderClock,
  GraduationCap,
  Info,
  Languages,
  Moon,
  Presentation,
  Redo2,
  RotateCcw,
  Search,
  Sun,
  Upload,
} from 'lucide-react';
import { retrying } from '../../../lib/retry.ts';
import { canTestFailures } from '../../actions/can-test.ts';
import { chooseLanguage, languageName, otherLanguages } from '../../actions/language.ts';
import { canStartOver, reverse, reversible, startOver } from '../../actions/undo.ts';
import { Menu, type MenuItem, type MenuSection } from '../../components/menu.tsx';
import { isAutosaved } from '../../state/activity/first-record.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { changeSettings } from '../../state/settings.ts';
import { changeTerminalTextSize, nextTerminalTextSize } from '../../state/terminal-text-size.ts';
import { chooseTheme } from '../../state/theme.ts';

export function MoreMenu({ iconOnly, hasTeach }: { iconOnly: boolean; hasTeach: boolean }) {
  return (
    <Menu
      variant="quiet"
      placement="bottom end"
      sections={() => sections(hasTeach)}
      {...(iconOnly ? { icon: Ellipsis, 'aria-label': t`More` } : { children: t`More` })}
    />
  );
}

/** A narrow bar has no room for Teach, so the menu offers it. */
function sections(hasTeach: boolean): MenuSection[] {
  const { theme, snapshot, select } = useCluster.getState();
  const ifSimulated = (item: MenuItem): MenuItem[] => (hasCapability('scenarios') ? [item] : []);
  const isNarrow = isPhoneNow();
  return [
    {
      items: [
        ...(isNarrow && reversible('redo')
          ? [{ label: t`Redo`, icon: Redo2, onAction: () => void reverse('redo') }]
          : []),
        { label: t`Search`, icon: Search, shortcut: 'Ctrl+K', onAction: () => openDialog('palette') },
        ...(isAutosaved() ? [{ label: t`My work`, icon: FolderClock, onAction: () => openDialog('my-work') }] : []),
        ...(hasTeach ? ifSimulated({ label: t`Teach`, icon: GraduationCap, onAction: () => openDialog('teach') }) : []),
        ...(document.getElementById('open-button')?.clientWidth === 0
          ? [{ label: t`Open`, icon: Upload, onAction: () => openDialog('open') }]
          : []),
        {
          label: t`Quorum and swarm settings`,
          icon: Info,
          disabled: !snapshot?.quorum,
          onAction: () => select('swarm:quorum'),
        },
        ...(canTestFailures() ? [{ label: t`Failure test`, icon: FlaskConical, onAction: openFailureTest }] : []),
        ...(canStartOver() ? [{ label: t`Start over`, icon: RotateCcw, onAction: () => void startOver() }] : []),
        ...ifSimulated({ label: t`Compare side by side`, icon: Columns2, onAction: () => openDialog('compare') }),
      ],
    },
    {
      items: [
        ...(isNarrow
          ? []
          : [
              {
                label: t`Presentation mode`,
                icon: Presentation,
                shortcut: 'V',
                onAction: () => changeSettings({ presentationMode: true }),
              },
            ]),
        theme === 'dark'
          ? { label: t`Light theme`, icon: Sun, onAction: () => chooseTheme('light') }
          : { label: t`Dark theme`, icon: Moon, onAction: () => chooseTheme('dark') },
        ...([1, -1] as const).map((by) => ({
          label: by > 0 ? t`Larger terminal text` : t`Smaller terminal text`,
          icon: by > 0 ? AArrowUp : AArrowDown,
          disabled: nextTerminalTextSize(by) === undefined,
          onAction: () => changeTerminalTextSize(by),
        })),
        ...otherLanguages().map((language) => ({
          label: languageName(language),
          icon: Languages,
          onAction: () => void chooseLanguage(language),
        })),
      ],
    },
    {
      items: [
        {
          label: t`Help and shortcuts`,
          icon: CircleQuestionMark,
          shortcut: '?',
          onAction: () => openDialog('help'),
        },
      ],
    },
  ];
}

function openFailureTest(): void {
  void retrying(() => import('../../actions/failure-test.ts')).then((actions) => actions.openFailureTest());
}
