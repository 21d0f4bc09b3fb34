/** The top bar's More menu, with the commands and settings that are needed less often. */

import { t } from '@lingui/core/macro';
import {
  ALargeSmall,
  Captions,
  CircleQuestionMark,
  Columns2,
  Ellipsis,
  FlaskConical,
  GraduationCap,
  Info,
  Languages,
  ListChecks,
  Moon,
  Presentation,
  Redo2,
  RotateCcw,
  Search,
  Sun,
  Upload,
  X,
} from 'lucide-react';
import { type JSX, useRef, useState } from 'react';
import { retrying } from '../../../lib/retry.ts';
import { canTestFailures } from '../../actions/can-test.ts';
import { chooseLanguage, languageName, otherLanguages } from '../../actions/language.ts';
import { canStartOver, startOver, undoOrRedo, undoTarget } from '../../actions/undo.ts';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { Menu, type MenuItem, type MenuSection } from '../../components/menu.tsx';
import { AnchoredPopover } from '../../components/popover.tsx';
import { Slider } from '../../components/slider.tsx';
import { openProblemList } from '../../features/problems/list-state.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { changeSettings } from '../../state/settings.ts';
import { dismissRecaps } from '../../state/stories.ts';
import { setTerminalTextSize, TEXT_FACTORS, useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { chooseTheme } from '../../state/theme.ts';

const CaptionOptions = lazyWithRetry(() => import('../../features/caption/caption-options.tsx'));

type Setting = 'text-size' | 'caption';

export function MoreMenu({ hasTeach }: { hasTeach: boolean }) {
  const button = useRef<HTMLButtonElement>(null);
  const [setting, setSetting] = useState<Setting | null>(null);
  return (
    <>
      <Menu
        ref={button}
        variant="quiet"
        placement="bottom end"
        sections={() => sections(hasTeach, setSetting)}
        icon={Ellipsis}
        aria-label={t`More`}
      />
      {setting && button.current && (
        <AnchoredPopover
          anchor={button.current}
          title={setting === 'caption' ? t`Caption options` : t`Terminal text size`}
          placement="bottom end"
          onClose={() => setSetting(null)}
        >
          {setting === 'caption' ? <CaptionOptions /> : <TextSize />}
        </AnchoredPopover>
      )}
    </>
  );
}

function TextSize(): JSX.Element {
  const factor = useTerminalTextSize((state) => state.docked);
  const label = t`Terminal text size`;
  return (
    <div className="flex items-center gap-2">
      {label}
      <Slider
        label={label}
        stops={TEXT_FACTORS}
        value={factor}
        text={(stop) => `${stop * 100}%`}
        onChoose={(stop) => setTerminalTextSize('docked', stop)}
        textClassName="w-10 text-right"
      />
    </div>
  );
}

/** Returns the menu's sections. They include Teach, Search and Open if the bar has no space for those. */
function sections(hasTeach: boolean, openSetting: (setting: Setting) => void): MenuSection[] {
  const { theme, snapshot, select } = useCluster.getState();
  const ifSimulated = (item: MenuItem): MenuItem[] => (hasCapability('scenarios') ? [item] : []);
  const isNarrow = isPhoneNow();
  const hasSearch = !document.querySelector(`header [aria-label="${t`Search`}"]`)?.clientWidth;
  return [
    {
      items: [
        ...(isNarrow && undoTarget('redo')
          ? [{ label: t`Redo`, icon: Redo2, onAction: () => void undoOrRedo('redo') }]
          : []),
        ...(hasSearch ? [{ label: t`Search`, icon: Search, onAction: () => openDialog('palette') }] : []),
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
    { items: captionItems(() => openSetting('caption')) },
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
        { label: t`Terminal text size…`, icon: ALargeSmall, onAction: () => openSetting('text-size') },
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

/** Returns the caption's controls that do not fit among the three that it shows itself. */
function captionItems(openOptions: () => void): MenuItem[] {
  const { snapshot, withheld } = useCluster.getState();
  const { hidden } = useHiddenParts.getState();
  const story = snapshot?.story;
  const items: MenuItem[] = [];
  if (!withheld && !hidden.includes('problems'))
    items.push({ label: t`Problem list`, icon: ListChecks, onAction: openProblemList });
  if (hidden.includes('story')) return items;
  if (story?.phase.is === 'recap')
    items.push({ label: t`Dismiss the recap`, icon: X, onAction: () => dismissRecaps(story.trigger) });
  return [...items, { label: t`Caption options`, icon: Captions, onAction: openOptions }];
}

function openFailureTest(): void {
  void retrying(() => import('../../actions/failure-test.ts')).then((actions) => actions.openFailureTest());
}
