/** Gives a saved session of any release today's shape. No other code knows an earlier one. */
import { EARLIER_RULES, type EarlierRules, rulesOfVersion } from '../../protocol/earlier-rules.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';

/** Before this engine version, a `machine-create` without `reachable` meant `reachable: false`. */
const REACHABLE_BY_DEFAULT = 15;

/** `saved` is not validated yet, so whatever is malformed is passed on. Migrating twice changes nothing. */
export function migrateSession(saved: unknown): object {
  const { withheld, ...fields } = fieldsOf(saved);
  const { start, outcome } = fields;
  const { engine: stated } = fieldsOf(outcome);
  // Format 1 has no outcome.
  const engine = typeof stated === 'number' ? stated : 1;
  // Up to 1.3.0, the rules were flags of the scenario.
  const flags = EARLIER_RULES.filter((rule) => fieldsOf(start)[rule] === true);
  const scenario = Object.entries(fieldsOf(start)).filter(([key]) => !EARLIER_RULES.some((rule) => rule === key));
  // 3.0.0 named the withheld files, and had an empty name for any other value.
  const omitted =
    Array.isArray(withheld) && withheld.map((name: unknown) => ({ kind: name ? 'file' : 'setting', name }));
  const session = { ...fields, ...(omitted && { omitted }), swarmscope: 2, start: Object.fromEntries(scenario) };
  const rules = [...flags, ...rulesOfVersion(engine)];
  return withEarlierRules(engine < REACHABLE_BY_DEFAULT ? mapInputs(session, withReachable) : session, rules);
}

function withReachable(input: unknown): unknown {
  const fault = fieldsOf(fieldsOf(input).fault);
  return fault.kind === 'machine-create' ? { ...fieldsOf(input), fault: { reachable: false, ...fault } } : input;
}

/** Makes `rules` apply throughout a session, also after each point at which it has switched to later ones. */
export function withEarlierRules<Session extends object>(session: Session, rules: EarlierRules): Session {
  if (rules.length === 0) return session;
  const widened = (holder: unknown): object => {
    const { earlier } = fieldsOf(holder);
    return { ...fieldsOf(holder), earlier: [...new Set([...(Array.isArray(earlier) ? earlier : []), ...rules])] };
  };
  return widened(mapInputs(session, (input) => (fieldsOf(input).kind === 'rules' ? widened(input) : input))) as Session;
}

/** Changes the inputs of a session and of its branches. */
function mapInputs(session: object, change: (input: unknown) => unknown): object {
  const mapRun = (run: unknown): object => {
    const { inputs } = fieldsOf(run);
    return { ...fieldsOf(run), ...(Array.isArray(inputs) && { inputs: inputs.map(change) }) };
  };
  const { branches } = fieldsOf(session);
  return { ...mapRun(session), ...(Array.isArray(branches) && { branches: branches.map(mapRun) }) };
}
