/** Answers the page's calls that play a lecture's recording. */
import type { Recording } from '../../course/format/recording.ts';
import { timeRecording } from '../../course/recording/time-recording.ts';
import type { TimedRecording } from '../../course/recording/trial-run.ts';
import { CallError } from '../../protocol/call-error.ts';
import { createYield } from '../../sandbox/copy/trial.ts';
import type { SessionPlatform } from '../platform.ts';
import { PageRecording } from './page-recording.ts';
import type { Handler, SessionContext } from './session-context.ts';

/** A recording is opened again each time that a student returns to it. */
const latest = new WeakMap<SessionPlatform, { key: string; timed: TimedRecording }>();

async function timed(recording: Recording, platform: SessionPlatform): Promise<TimedRecording> {
  const key = JSON.stringify(recording);
  if (latest.get(platform)?.key !== key) {
    await platform.loadPrograms?.();
    latest.set(platform, { key, timed: await timeRecording(recording, platform, createYield(platform)) });
  }
  return latest.get(platform)!.timed;
}

export const open: Handler<'open-recording'> = async (context, { recording, runsOnBranch }) => {
  const { loaded } = context.current();
  // The running cluster is not involved in a trial run, so it must not count as crashed.
  const timing = timed(recording as Recording, context.platform).catch((error: unknown) => {
    throw new CallError(error instanceof Error ? error.message : String(error));
  });
  const [{ lines, steering, differences }, runner] = await loaded.unlessReplaced(
    Promise.all([timing, loaded.commands()]),
  );
  if (steering) loaded.driver.apply({ kind: 'steer', decisions: steering });
  loaded.lecture = new PageRecording(context, runner, lines, runsOnBranch);
  return { differences };
};

function recordingIn(context: SessionContext): PageRecording | null {
  const { lecture } = context.current().loaded;
  return lecture instanceof PageRecording ? lecture : null;
}

export const reach: Handler<'reach-line'> = async (context, { line, skipsIdle }) => ({
  isReached: (await recordingIn(context)?.reach(line, skipsIdle)) ?? false,
});

export const begin: Handler<'begin-line'> = async (context, { line }) => {
  const recording = recordingIn(context);
  return { until: recording && (await recording.reach(line, false)) ? await recording.begin() : null };
};
