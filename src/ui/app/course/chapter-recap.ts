/** Words the recap of a kept chapter from the captions that a student sees in it. */
import type { CaptionText } from '../../../diagnosis/words/wording.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ReplayedChapter } from '../../../protocol/kept-lecture.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { captionOf } from '../../features/caption/caption-text.ts';

const MAX_STORIES = 5;

/** Returns the headline and the second line. */
export function recapOf({ recaps, began }: ReplayedChapter): [lead: string, rest: string] {
  // The recap of a join also names the nodes that joined before.
  const outcomeOf = ({ story }: Snapshot): string | null =>
    story?.phase.is === 'recap' ? story.phase.outcome.is : null;
  const earlier = recaps.slice(0, -1).filter((one) => ![null, 'membership'].includes(outcomeOf(one)));
  const captions = [...earlier, ...recaps.slice(-1)].slice(-MAX_STORIES).map((one) => captionAt(one, began.at));
  const leads = new Set(captions.map(({ lead }) => (lead === '' || /[.?!:…]”?$/.test(lead) ? lead : `${lead}.`)));
  const { rest, remark } = captions.at(-1)!;
  // The count of started tasks is the last service's alone.
  const isPartial = leads.size > 1 && outcomeOf(recaps.at(-1)!) === 'service';
  return [[...leads].join(' ').trim(), [!isPartial && rest, remark].filter(Boolean).join(' ')];
}

function captionAt(snapshot: Snapshot, stepBeganAt: Micros): CaptionText {
  return captionOf(snapshot, {
    view: 'cluster',
    level: 'user',
    invites: false,
    isWatched: false,
    isWithheld: false,
    isPlaying: false,
    hasMoves: false,
    followed: null,
    report: null,
    stepBeganAt,
    eventWithId: () => undefined,
  });
}
