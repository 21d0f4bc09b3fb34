/** Builds the cluster that a lesson starts from, without a page. */
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Decisions } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import { startAmbientClients } from '../../sandbox/history/ambient-clients.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import type { OnProgress } from '../../sandbox/replay/slices.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { withEarlierRules } from '../../sandbox/saved/migrate-session.ts';
import { readSavedFiles } from '../../sandbox/saved/read-saved-files.ts';
import type { SavedFiles } from '../../sandbox/saved/saved-files.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { Lesson } from '../format/lesson.ts';

/** How a recorded run came about. */
export interface AsRecorded {
  earlier?: EarlierRules;
  /** Its ids, elections and placements. */
  decisions?: Decisions | undefined;
}

export async function openCluster(
  { start: scenario, moment }: Pick<Lesson, 'start' | 'moment'>,
  platform: SandboxPlatform,
  onProgress: OnProgress,
  { earlier = [], decisions }: AsRecorded = {},
): Promise<{ start: Start; travel: TimeTravel; files: SavedFiles }> {
  if (moment === undefined) {
    const start = { ...scenario, ...(decisions && { decisions }) };
    const travel = new TimeTravel(start, platform.createWorld({ ...start, earlier }));
    startAmbientClients(travel);
    return { start, travel, files: {} };
  }
  // Only the history that led to the saved moment is needed.
  const { branches: _branches, branch: _branch, ...session } = await decodeLink(moment);
  const { start, travel, world } = await replaySavedSession(
    withEarlierRules(session, earlier),
    platform,
    onProgress,
    earlier,
  );
  travel.branch.recording.apply(world, { kind: 'abandon' });
  return { start, travel, files: readSavedFiles(session.files) };
}
