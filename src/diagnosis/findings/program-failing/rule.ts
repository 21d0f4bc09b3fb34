/** Your own program hangs, answers with an error, does not listen or has crashed, and its connections show why. */
import { mostRelevantLine } from '../../../lib/error-line.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { ProgramFailure } from '../../../protocol/sockets.ts';
import { FAILURE_COUNTS_FOR } from '../../assessment/requests.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isOfLatestRequest } from '../last-failure.ts';
import {
  type FindingEntry,
  type FindingSet,
  machineSubject,
  type Rule,
  type RuleReport,
  serviceSubject,
} from '../rule.ts';
import { causeOf, containerAt } from './cause.ts';
import { endOfPeer } from './task-end.ts';

type Report = Omit<RuleReport<'program-failing'>, 'subject' | 'severity'>;

/** A crash is listed for this long, and for the first part of that time it interrupts a story. */
const CRASH_LISTED_FOR = 180 * SECOND;
const CRASH_IS_NEWS_FOR = 15 * SECOND;

/** A program's own exit, and that by SIGTERM. One that was killed after its grace period has not chosen to exit. */
const QUIT_CODES = [0, 143];

export const programFailing: Rule<'program-failing'> = (situation, found) => {
  const failures = situation.snapshot.network?.programs?.failures ?? [];
  return [...Map.groupBy(failures, ({ server }) => server.workload.id)].flatMap(([id, own]) => {
    const [service, machine] = [situation.serviceWithId(id), situation.machineNamed(own[0]!.server.machine)];
    const isStandalone = own[0]!.server.task === null;
    const subject = service ? serviceSubject(service) : isStandalone && machine && machineSubject(machine);
    // A refused login says more than the connection that it has ended.
    if (!subject || found.get(subject.id, 'login-refused')) return [];
    const current = own.filter(({ event }) => event > (situation.history.service(id)?.specChanged?.id ?? 0));
    const exit = current.find(({ symptom }) => symptom.is === 'exit');
    const requests = current.filter((one) => one !== exit).sort((a, b) => Number(b.isTyped) - Number(a.isTyped));
    const reports = [
      exit && (quitReport(exit, situation) ?? crashReport(exit, situation, found)),
      requests.map((one) => requestReport(one, situation, found)).find(Boolean),
    ];
    return reports.flatMap((report) => (report ? { ...report, subject, severity: 'note' as const } : []));
  });
};

function quitReport({ server, symptom, at, event }: ProgramFailure, situation: Situation): Report | null {
  const age = situation.now - at;
  if (
    symptom.is !== 'exit' ||
    !QUIT_CODES.includes(symptom.exitCode) ||
    symptom.dropped === 0 ||
    age > CRASH_LISTED_FOR
  )
    return null;
  const end = endOfPeer(server, { at, by: 'close' }, situation);
  if (!end || !['update', 'scale', 'drain'].includes(end.is)) return null;
  const { exitCode } = symptom;
  const isRecent = age < CRASH_IS_NEWS_FOR;
  return {
    key: 'exit',
    since: { id: event, at },
    event: end.event,
    figures: {
      task: containerAt(server),
      symptom: { is: 'exit', exitCode, log: '', isUncaught: false, isRepeating: false, isRecent },
      cause: { is: 'quit', count: symptom.dropped, end: { is: end.is, name: end.name } },
      isTyped: false,
      explains: [],
    },
  };
}

function crashReport(exit: ProgramFailure, situation: Situation, found: FindingSet): Report | null {
  const { server, at } = exit;
  const record = situation.history.task(server.task);
  const failure = record?.failure;
  const age = situation.now - at;
  if (!record || failure?.kind !== 'exited' || !failure.exitCode || record.exitReason) return null;
  const effects = found
    .about(server.workload.id)
    .filter(
      ({ code, figures }) =>
        ['task-failed', 'crash-loop'].includes(code) && 'taskId' in figures && figures.taskId === record.id,
    );
  if (age > CRASH_LISTED_FOR || record.slot.findLast((task) => task.failure) !== record) return null;
  const log = mostRelevantLine(failure.log);
  const traced = causeOf(exit, log, situation);
  if (!traced) return null;
  const { cause, event } = traced;
  const isRepeating = failure.streak > 1;
  // The findings about failing tasks explain a wrong address themselves. This one adds the action behind the failure.
  if (!('end' in cause) && (cause.is !== 'lost' || isRepeating)) return null;
  if (isRepeating && effects.length === 0) return null;
  const symptom = {
    is: 'exit',
    exitCode: failure.exitCode,
    log,
    isUncaught: failure.log.some((line) => line.startsWith('Node.js v')),
    isRepeating,
    isRecent: !isRepeating && age < CRASH_IS_NEWS_FOR,
  } as const;
  const explains = effects.map(({ id }) => id);
  return {
    key: 'exit',
    since: failure,
    event,
    figures: { task: containerAt(server), symptom, cause, isTyped: false, explains },
  };
}

function requestReport(failure: ProgramFailure, situation: Situation, found: FindingSet): Report | null {
  const { server, symptom, at, isTyped } = failure;
  const isCurrent = isTyped ? isOfLatestRequest(failure, situation) : situation.now - at < FAILURE_COUNTS_FOR;
  if (!isCurrent || symptom.is === 'exit') return null;
  const traced = causeOf(failure, symptom.is === 'error' ? symptom.log : '', situation);
  if (!traced) return null;
  const { cause } = traced;
  const request = isTyped ? found.ofCluster('request-failed') : undefined;
  const isSameRequest = request !== undefined && request.since.at >= at;
  // The request's own finding has followed the failed call further.
  const isAbandoned = symptom.is === 'hangs' && cause.is === 'threw';
  if (isSameRequest && request.figures.call && !('end' in cause) && !isAbandoned) return null;
  const explains = [...(isSameRequest ? [request] : []), ...lastingEffects(failure, found)].map(({ id }) => id);
  if (!isTyped && explains.length === 0) return null;
  const shown: FindingFigures['program-failing']['symptom'] =
    symptom.is === 'error' ? { is: 'error', status: symptom.status, log: symptom.log } : { is: symptom.is };
  return {
    key: server.task === null ? server.id : undefined,
    since: at,
    event: traced.event,
    figures: { task: containerAt(server), symptom: shown, ...placeOf(failure), cause, isTyped, explains },
  };
}

function placeOf({ lines }: ProgramFailure): Pick<FindingFigures['program-failing'], 'place'> {
  const is = (['waits', 'threw', 'answered', 'last'] as const).find((kind) => lines?.[kind]);
  const place = is && lines?.[is];
  return place ? { place: { is, file: place.file, line: place.line } } : {};
}

/** Returns the findings about requests that fail at this service in this way, and have no other cause. */
function lastingEffects({ server: { workload }, symptom }: ProgramFailure, found: FindingSet): FindingEntry[] {
  if (symptom.is === 'error') return found.about(workload.id).filter(({ code }) => code === 'server-errors');
  return found.withCode('requests-failing').filter(({ subject, cause, figures: { from, target, detail, refusal } }) => {
    const isToIt =
      from === null ? subject.id === workload.id : workload.name === target || workload.name.endsWith(`_${target}`);
    const isAlike =
      symptom.is === 'hangs' ? detail?.code === 'server-silent' : refusal?.is === 'idle' || refusal?.is === 'starting';
    return isToIt && isAlike && !cause;
  });
}
