/** Builds the cluster at the start of a lecture's recording, without a page. */
import type { Decisions } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import { type Sandbox, sandboxOf } from '../../sandbox/copy/sandbox.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { OnProgress } from '../../sandbox/replay/slices.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { Recording } from '../format/recording.ts';
import { type AsRecorded, openCluster } from '../trials/open-cluster.ts';

export interface OpenedRecording {
  start: Start;
  travel: TimeTravel;
  /** Its inputs are recorded, as the page's are. That also decides how a command polls. */
  sandbox: Sandbox;
}

export async function openRecording(
  opening: Pick<Recording, 'start' | 'moment'>,
  steering: Decisions | null,
  platform: SandboxPlatform,
  onProgress: OnProgress = () => {},
  asRecorded?: AsRecorded,
): Promise<OpenedRecording> {
  const { start, travel, files } = await openCluster(opening, platform, onProgress, asRecorded);
  const { world, recording } = travel.branch;
  // Nobody watches, so the captions of a time bar are not needed.
  world.observer = null;
  if (steering && !world.isSteered) recording.apply(world, { kind: 'steer', decisions: steering });
  return { start, travel, sandbox: sandboxOf(world, start, files, platform, (input) => recording.note(world, input)) };
}
