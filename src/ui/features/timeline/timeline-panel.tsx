/** The expert view of time: events in lanes, with stepping, bookmarks and branches. */
import { t } from '@lingui/core/macro';
import { FoldHorizontal } from 'lucide-react';
import { Button } from '../../components/button.tsx';
import { BookmarkMenu } from './bookmark-menu.tsx';
import { BranchPicker } from './branches.tsx';
import { Lanes } from './lanes.tsx';
import { useTimeline } from './time-window.ts';
import { StepButtons } from './transport.tsx';

export default function TimelinePanel() {
  const folded = useTimeline((state) => state.folded);
  return (
    <div className="flex h-full phone:flex-col-reverse">
      <Lanes />
      <div className="flex flex-none flex-col items-start gap-0.5 border-l border-line p-2 phone:flex-row phone:border-0 phone:px-1 phone:py-0 phone:[&_[data-label]]:sr-only">
        <StepButtons />
        <BookmarkMenu />
        <BranchPicker />
        <Button
          variant="quiet"
          icon={FoldHorizontal}
          aria-pressed={folded}
          onClick={() => useTimeline.setState({ folded: !folded })}
        >
          <span data-label="">{t`Collapse idle time`}</span>
        </Button>
      </div>
    </div>
  );
}
