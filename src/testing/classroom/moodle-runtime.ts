/**
 * A SCORM 1.2 runtime with the rules in which Moodle differs from `scorm-again`. Sources: `datamodels/scorm_12.js`
 * and `request.js` in `mod/scorm`.
 *
 * - A request holds only the values that have changed since the previous request, even if that one failed (`CollectData`).
 * - A request that finds no connection is repeated as a beacon, which counts as a success (`DoRequest`).
 * - A page that is closing sends only beacons, so its requests can arrive in any order.
 * - Scores become numbers, so an empty one becomes 0 (`LMSSetValue`).
 * - Finishing turns any score into passed or failed if there is a mastery score (`StoreData`).
 * - Finishing completes an activity that has no status, even in a preview.
 */
const STATUS = 'cmi.core.lesson_status';

const FORMATS: Readonly<Record<string, RegExp>> = {
  [STATUS]: /^(browsed|completed|failed|incomplete|passed)$/,
  'cmi.core.exit': /^(logout|suspend|time-out)?$/,
  'cmi.core.session_time': /^\d{2,4}:\d\d:\d\d(\.\d\d?)?$/,
  'cmi.suspend_data': /^.{0,4096}$/,
};

/** The server stores a request or answers with an error, or the request is lost on the way. */
export type Fate = 'stored' | 'refused' | 'lost';

export class MoodleRuntime {
  /** Is asked once for each request. */
  fate: () => Fate = () => 'stored';
  readonly #server: Record<string, string>;
  readonly #values: Record<string, string | number>;
  #attempted: Record<string, string | number>;
  #error = '0';
  /** The requests of a page that is closing. */
  #beacons: Record<string, string>[] | null = null;

  /** The runtime changes `server`, which outlives the visit. */
  constructor(server: Record<string, string>) {
    this.#server = server;
    this.#attempted = { ...server };
    this.#values = { [STATUS]: 'not attempted', ...server };
  }

  /** Runs the last handler of the page, and then delivers its requests. */
  close(onPageHide: () => void, order: 'in order' | 'reversed'): void {
    this.#beacons = [];
    onPageHide();
    if (order === 'reversed') this.#beacons.reverse();
    for (const request of this.#beacons) this.#deliver(request);
  }

  LMSInitialize = (): string => 'true';
  LMSGetLastError = (): string => this.#error;
  LMSGetErrorString = (): string => 'Error';

  LMSGetValue(element: string): string | number {
    this.#error = '0';
    return this.#values[element] ?? '';
  }

  LMSSetValue(element: string, value: string): string {
    const isScore = element.startsWith('cmi.core.score.');
    const isValid = isScore ? Number(value) >= 0 && Number(value) <= 100 : FORMATS[element]?.test(value);
    if (isValid) this.#values[element] = isScore ? Number(value) : value;
    return this.#answer(isValid ? '0' : '405');
  }

  LMSCommit(): string {
    const { 'cmi.core.session_time': _, ...values } = this.#values;
    const changed = Object.entries(values).filter(([element, value]) => value !== (this.#attempted[element] ?? ''));
    this.#attempted = values;
    const request = Object.fromEntries(changed.map(([element, value]) => [element, String(value)]));
    if (this.#beacons) this.#beacons.push(request);
    else if (this.#deliver(request) === 'refused') return this.#answer('101');
    return this.#answer('0');
  }

  LMSFinish(): string {
    const { 'cmi.core.score.raw': score = '', 'cmi.student_data.mastery_score': mastery = '' } = this.#values;
    if (this.#values[STATUS] === 'not attempted') this.#values[STATUS] = 'completed';
    if (score !== '' && mastery !== '') this.#values[STATUS] = Number(score) < Number(mastery) ? 'failed' : 'passed';
    return this.LMSCommit();
  }

  #deliver(request: Record<string, string>): Fate {
    const fate = this.fate();
    if (fate === 'stored') Object.assign(this.#server, request);
    return fate;
  }

  #answer(error: string): string {
    this.#error = error;
    return String(error === '0');
  }
}
