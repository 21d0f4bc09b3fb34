/**
 * A SCORM 1.2 runtime with the rules in which Moodle differs from `scorm-again`. Source: `mod/scorm/datamodels/scorm_12.js`.
 *
 * - A request holds only the values that have changed since the previous request, even if that one failed (`CollectData`).
 * - Scores become numbers, so an empty one becomes 0 (`LMSSetValue`).
 * - Finishing turns any score into passed or failed if there is a mastery score (`StoreData`).
 */
const STATUS = 'cmi.core.lesson_status';

const FORMATS: Readonly<Record<string, RegExp>> = {
  [STATUS]: /^(browsed|completed|failed|incomplete|passed)$/,
  'cmi.core.exit': /^(logout|suspend|time-out)?$/,
  'cmi.core.session_time': /^\d{2,4}:\d\d:\d\d(\.\d\d?)?$/,
  'cmi.suspend_data': /^.{0,4096}$/,
};

export class MoodleRuntime {
  /** Decides for each request whether it reaches the server. */
  isOnline: () => boolean = () => true;
  readonly #server: Record<string, string>;
  readonly #values: Record<string, string | number>;
  #attempted: Record<string, string | number>;
  #error = '0';

  /** The runtime changes `server`, which outlives the visit. */
  constructor(server: Record<string, string>) {
    this.#server = server;
    this.#attempted = { ...server };
    this.#values = { [STATUS]: 'not attempted', ...server };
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
    if (!this.isOnline()) return this.#answer('101');
    for (const [element, value] of changed) this.#server[element] = String(value);
    return this.#answer('0');
  }

  LMSFinish(): string {
    const { 'cmi.core.score.raw': score = '', 'cmi.student_data.mastery_score': mastery = '' } = this.#values;
    if (this.#values[STATUS] === 'not attempted') this.#values[STATUS] = 'completed';
    if (score !== '' && mastery !== '') this.#values[STATUS] = Number(score) < Number(mastery) ? 'failed' : 'passed';
    return this.LMSCommit();
  }

  #answer(error: string): string {
    this.#error = error;
    return String(error === '0');
  }
}
