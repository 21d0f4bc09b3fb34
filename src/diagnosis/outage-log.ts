/** Records when the cluster had outages, as spans for the timeline. The simulator and `watch` feed it findings. */
import type { Micros } from '../protocol/events.ts';
import type { Finding } from '../protocol/finding.ts';
import { NO_OUTAGES, type OutageKind, type OutageSpan } from '../protocol/outage-span.ts';
import { TRAITS } from './findings/finding-traits.ts';

const MAX_SPANS = 120;
const MAX_NAMES = 3;
/** The first manager of a new swarm elects itself well within this time. */
const SELF_ELECTION: Micros = 1_000_000;

interface Span extends Omit<OutageSpan, 'names' | 'more'> {
  /** When each name was first seen. */
  names: Map<string, Micros>;
}

export class OutageLog {
  #spans: Span[] = [];
  /** Caches `spans`. It is null after a change. */
  #view: readonly OutageSpan[] | null = NO_OUTAGES;
  #notedAt: Micros;
  #findings: readonly Finding[] | null = null;
  /** The ids of the findings that were outages at the previous call of `note`. */
  #ids = new Set<string>();
  /** Since when a sole manager has been seen electing itself. */
  #electingSince: Micros | null = null;

  constructor(start: Micros) {
    this.#notedAt = start;
  }

  get notedAt(): Micros {
    return this.#notedAt;
  }

  /** The spans in the order in which they were found. It is the same array until one changes. */
  get spans(): readonly OutageSpan[] {
    return (this.#view ??= this.#spans.map(({ names, ...span }) => ({
      ...span,
      names: [...names.keys()].slice(0, MAX_NAMES),
      more: Math.max(0, names.size - MAX_NAMES),
    })));
  }

  /** Records the findings at `now`. Pass `unobservedSince` if outages may have gone unseen since that time. */
  note(now: Micros, findings: readonly Finding[], unobservedSince?: Micros): void {
    if (unobservedSince !== undefined) this.#add('unknown', unobservedSince, unobservedSince).to = now;
    if (findings !== this.#findings || this.#electingSince !== null)
      this.#follow(now, findings, unobservedSince ?? now);
    this.#notedAt = now;
    this.#findings = findings;
    if (this.#spans.length > MAX_SPANS) this.#forgetOldest();
  }

  /** Returns the log for a branch that forks at `at`. Anything that began at exactly that time is left out. */
  until(at: Micros): OutageLog {
    const log = new OutageLog(at);
    log.#view = null;
    log.#spans = this.#spans
      .filter(({ from }) => from < at)
      .map(({ kind, from, to, seenAt, names }) => ({
        kind,
        from,
        // A span that lasts past the fork is open again (null), except that an unobserved one ends there.
        to: to !== null && to <= at ? to : kind === 'unknown' ? at : null,
        seenAt: Math.min(seenAt, at),
        names: new Map([...names].filter(([, since]) => since < at)),
      }));
    return log;
  }

  /** Keeps one open span for each kind of current outage, and closes the others at `endedAt`. */
  #follow(now: Micros, findings: readonly Finding[], endedAt: Micros): void {
    this.#electingSince = findings.some(isSelfElection) ? (this.#electingSince ?? now) : null;
    const isFounding = this.#ids.size === 0 && now - (this.#electingSince ?? now) < SELF_ELECTION;
    const outages = findings.filter((finding) => this.#isOutage(finding) && !(isFounding && isSelfElection(finding)));
    this.#ids = new Set(outages.map(({ id }) => id));
    const open = new Map(this.#spans.filter(({ to }) => to === null).map((span) => [span.kind, span]));
    const ongoing = new Set<OutageKind>();
    for (const finding of outages.toSorted((a, b) => a.since - b.since)) {
      const kind = kindOf(finding);
      const { subject } = finding;
      // A finding may have existed before it became an outage, so the span starts no earlier than the previous call.
      const since = Math.min(now, Math.max(finding.since, this.#notedAt));
      const span = open.get(kind) ?? this.#add(kind, since, now);
      open.set(kind, span);
      ongoing.add(kind);
      if (subject.kind === 'cluster' || span.names.has(subject.name)) continue;
      span.names.set(subject.name, since);
      this.#view = null;
    }
    for (const [kind, span] of open) {
      if (ongoing.has(kind) || (SERVICE_OUTAGES.includes(kind) && findings.some(hidesServices))) continue;
      span.to = endedAt;
      this.#view = null;
    }
  }

  /** Returns true if the finding is an outage. Missing tasks without a cause are none: they have yet to start. */
  #isOutage(finding: Finding): boolean {
    const { id, code, severity, cause } = finding;
    if (isStillDown(finding)) return true;
    if (severity !== 'progress') return severity === 'problem';
    return code === 'tasks-missing' ? cause !== null || this.#ids.has(id) : TRAITS[code].outage !== null;
  }

  #add(kind: OutageKind, from: Micros, seenAt: Micros): Span {
    const span: Span = { kind, from, to: null, seenAt, names: new Map() };
    this.#spans.push(span);
    this.#view = null;
    return span;
  }

  /** Merges the oldest spans into one of kind `unknown`, so that their time does not look healthy. */
  #forgetOldest(): void {
    const gone = this.#spans.filter(({ to }) => to !== null).slice(0, this.#spans.length - (MAX_SPANS * 3) / 4);
    const from = Math.min(...gone.map((span) => span.from));
    const to = Math.max(...gone.map((span) => span.to ?? from));
    const kept = this.#spans.filter((span) => !gone.includes(span));
    this.#spans = [{ kind: 'unknown', from, to, seenAt: from, names: new Map() }, ...kept];
    this.#view = null;
  }
}

const SERVICE_OUTAGES: readonly OutageKind[] = ['tasks', 'requests'];

/** Returns true if no manager runs. No service is listed then, so nothing shows whether its outage has ended. */
const hidesServices = ({ code, figures }: Finding): boolean =>
  code === 'no-manager' || (code === 'quorum-lost' && figures.quorum?.reachable === 0);

const isSelfElection = ({ code, severity, figures }: Finding): boolean =>
  code === 'no-leader' && severity === 'progress' && figures.quorum.total === 1;

const isStillDown = ({ code, figures }: Finding): boolean => code === 'node-rejoining' && figures.isDown === true;

function kindOf(finding: Finding): OutageKind {
  if (isStillDown(finding)) return 'down';
  return TRAITS[finding.code].outage ?? (finding.subject.kind === 'cluster' ? 'network' : 'other');
}
