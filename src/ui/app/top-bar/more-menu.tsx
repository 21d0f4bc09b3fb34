/** The top bar's More menu, with the commands and settings that are needed less often. */

import { t } from '@lingui/core/macro';
import {
  ALargeSmall,
  Boxes,
  Captions,
  ChartScatter,
  CircleQuestionMark,
  Ellipsis,
  FlaskConical,
  GraduationCap,
  Info,
  Languages,
  ListChecks,
  type LucideIcon,
  Moon,
  Presentation,
  Redo2,
  RotateCcw,
  Search,
  Share2,
  Sun,
  Upload,
  X,
} from 'lucide-react';
import { type JSX, useRef, useState } from 'react';
import { canAskWhatIf } from '../../actions/can-ask-what-if.ts';
import { canTestFailures, showFailureTest } from '../../actions/can-test.ts';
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
import { changeSettings, useSettings } from '../../state/settings.ts';
import { dismissRecaps } from '../../state/stories.ts';
import {
  setTerminalTextSize,
  TEXT_FACTORS,
  terminalPlacement,
  useTerminalTextSize,
} from '../../state/terminal-text-size.ts';
import { chooseTheme } from '../../state/theme.ts';
import { openWhatIf } from '../../state/what-if.ts';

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
  const factor = useTerminalTextSize((state) => state[terminalPlacement()]);
  const label = t`Terminal text size`;
  return (
    <div className="flex items-center gap-2">
      {label}
      <Slider
        label={label}
        stops={TEXT_FACTORS}
        value={factor}
        text={(stop) => `${stop * 100}%`}
        onChoose={setTerminalTextSize}
        textClassName="w-10 text-right"
      />
    </div>
  );
}

/** Returns the menu's sections. They include what the top bar has no space for, and Presentation mode has no such bar. */
function sections(hasTeach: boolean, openSetting: (setting: Setting) => void): MenuSection[] {
  const { theme, snapshot, select } = useCluster.getState();
  const isSimulated = hasCapability('scenarios');
  const isPhone = isPhoneNow();
  const hasRedo = (isPhone || useSettings.getState().presentationMode) && undoTarget('redo') !== null;
  const isSearchButtonHidden = !document.querySelector(`header [aria-label="${t`Search`}"]`)?.clientWidth;
  const isProjector = useSettings.getState().presentationMode && !isPhone;
  const lacksBar = isProjector && isSimulated;
  const isOpenButtonHidden = lacksBar || document.getElementById('open-button')?.clientWidth === 0;
  const present = (): void => changeSettings({ presentationMode: true });
  return [
    section(
      hasRedo && item(t`Redo`, Redo2, () => void undoOrRedo('redo')),
      isSearchButtonHidden && item(t`Search`, Search, () => openDialog('palette')),
      hasTeach && isSimulated && item(t`Teach`, GraduationCap, () => openDialog('teach')),
      lacksBar && item(t`New cluster`, Boxes, () => openDialog('starts')),
      isOpenButtonHidden && item(t`Open`, Upload, () => openDialog('open')),
      lacksBar && item(t`Share`, Share2, () => openDialog('share')),
      { ...item(t`Quorum and swarm settings`, Info, () => select('swarm:quorum')), disabled: !snapshot?.quorum },
      canTestFailures() && item(t`Failure test`, FlaskConical, showFailureTest),
      canStartOver() && item(t`Start over`, RotateCcw, () => void startOver()),
      canAskWhatIf() && item(t`What if…`, ChartScatter, () => openWhatIf()),
    ),
    captionSection(() => openSetting('caption')),
    section(
      !isPhone && !isProjector && { ...item(t`Presentation mode`, Presentation, present), shortcut: 'V' },
      theme === 'dark'
        ? item(t`Light theme`, Sun, () => chooseTheme('light'))
        : item(t`Dark theme`, Moon, () => chooseTheme('dark')),
      item(t`Terminal text size…`, ALargeSmall, () => openSetting('text-size')),
      ...otherLanguages().map((code) => item(languageName(code), Languages, () => void chooseLanguage(code))),
    ),
    section({ ...item(t`Help and shortcuts`, CircleQuestionMark, () => openDialog('help')), shortcut: '?' }),
  ];
}

const item = (label: string, icon: LucideIcon, onAction: () => void): MenuItem => ({ label, icon, onAction });
const section = (...items: (MenuItem | false)[]): MenuSection => ({ items: items.filter((one) => one !== false) });

/** Returns the caption's controls that do not fit among the three that it shows itself. */
function captionSection(openOptions: () => void): MenuSection {
  const { snapshot, withheld } = useCluster.getState();
  const { hidden } = useHiddenParts.getState();
  const story = snapshot?.story;
  const hasStory = !hidden.includes('story');
  return section(
    !withheld && !hidden.includes('problems') && item(t`Problem list`, ListChecks, openProblemList),
    hasStory && story?.phase.is === 'recap' && item(t`Dismiss the recap`, X, () => dismissRecaps(story.trigger)),
    hasStory && item(t`Caption options`, Captions, openOptions),
  );
}
