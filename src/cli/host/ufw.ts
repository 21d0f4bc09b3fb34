/**
 * `ufw`, which keeps a list of rules and loads it into the `INPUT` chain. The output follows ufw 0.36.
 * Simplified: it loads three of the real chains, with only their essential rules, and logs nothing.
 */

import { formatDate } from '../../lib/text/date-format.ts';
import { type Firewall, type FirewallRule, NO_FIREWALL, UFW_ACTIONS, type UfwRule } from '../../protocol/firewall.ts';
import type { Machine, Process, Program } from '../../shell/process.ts';
import { localMachine } from '../../shell/tools/local-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { firewallOf, noteLockout } from './firewall-chains.ts';
import type { Refusal } from './firewall-rule.ts';
import { iptablesRules, parseUfwRule, statusRow } from './ufw-rule.ts';

type Settings = Firewall['ufw'];

/** The lines to print, and the settings to load if they changed. */
type Outcome = { readonly lines: readonly string[]; readonly settings?: Settings } | Refusal;

const RULE_FILES = ['user', 'before', 'after', 'user6', 'before6', 'after6'];
const ABORTED: Outcome = { lines: ['Aborted'] };

export const ufw: Program = async (process) => {
  const machine = localMachine(process, 'ufw');
  if (!machine) return 1;
  const outcome = await perform(process, firewallOf(process).ufw);
  if ('error' in outcome) return fail(process, 'ERROR', outcome.error);
  if ('unmodelled' in outcome) return fail(process, 'swarmscope', `ufw ${outcome.unmodelled} is not modelled`);
  process.stdout.write(`${outcome.lines.join('\n')}\n`);
  if (outcome.settings) load(process, machine, outcome.settings);
  return 0;
};

async function perform(process: Process, settings: Settings): Promise<Outcome> {
  const words = process.args.filter((word) => word !== '--force' && word !== '-f');
  const confirm = async (question: string): Promise<boolean> => {
    const isForced = words.length < process.args.length;
    if (isForced) return true;
    process.stdout.write(`${question}Proceed with operation (y|n)? `);
    return /^y(es)?\s*$/i.test((await process.stdin.read(process.signal))?.split('\n')[0] ?? '');
  };
  const [command, first = '', second = 'incoming'] = words;
  switch (command) {
    case undefined:
      return { error: 'not enough args' };
    case 'enable':
      return { lines: ['Firewall is active and enabled on system startup'], settings: { ...settings, enabled: true } };
    case 'disable':
      return { lines: ['Firewall stopped and disabled on system startup'], settings: { ...settings, enabled: false } };
    case 'reload':
      return { lines: [settings.enabled ? 'Firewall reloaded' : 'Firewall not enabled (skipping reload)'], settings };
    case 'status':
      return /^(verbose|numbered|)$/.test(first) ? { lines: status(settings, first) } : { error: 'Invalid syntax' };
    case 'reset': {
      if (!(await confirm('Resetting all rules to installed defaults. '))) return ABORTED;
      const stamp = formatDate(process.host.clock.now(), '%Y%m%d_%H%M%S');
      const lines = RULE_FILES.map((name) => `Backing up '${name}.rules' to '/etc/ufw/${name}.rules.${stamp}'`);
      return { lines: [...lines, ''], settings: NO_FIREWALL.ufw };
    }
    case 'default': {
      const incoming = UFW_ACTIONS.find((one) => one === first);
      if (!incoming) return { error: 'Invalid syntax' };
      const lines = [`Default ${second} policy changed to '${first}'`, '(be sure to update your rules accordingly)'];
      if (second === 'incoming') return { lines, settings: { ...settings, incoming } };
      return /^(allow outgoing|deny routed)$/.test(`${first} ${second}`) ? { lines } : { unmodelled: words.join(' ') };
    }
    case 'insert':
      return Number(first) >= 1 && Number(first) <= settings.rules.length
        ? change(settings, words.slice(2), Number(first) - 1)
        : { error: `Invalid position '${first}'` };
    case 'delete': {
      if (!/^\d+$/.test(first)) return change(settings, words.slice(1), 'delete');
      const rule = settings.rules[Number(first) - 1];
      if (!rule) return { error: `Could not find rule '${first}'` };
      if (!(await confirm(`Deleting:\n ${statusRow(rule, '').replace(/ +/g, ' ').trim()}\n`))) return ABORTED;
      return edit(settings, [rule], 'delete');
    }
    default:
      return change(settings, words, 'append');
  }
}

/** A number is the index at which to insert. */
type Edit = 'append' | 'delete' | number;

/** Parses a rule and applies it. A rule without addresses gets an IPv6 copy, too. */
function change(settings: Settings, words: readonly string[], how: Edit): Outcome {
  const rule = parseUfwRule(words);
  if (!('action' in rule)) return rule;
  return edit(settings, rule.from || rule.to ? [rule] : [rule, { ...rule, v6: true }], how);
}

function edit(settings: Settings, rulesToApply: readonly UfwRule[], how: Edit): Outcome {
  const rules = [...settings.rules];
  const keyOf = ({ protocol, from, to, port, device, profile, v6 }: UfwRule): string =>
    [protocol, from, to, port, device, profile, v6].join(' ');
  const done = (verb: string): string => (settings.enabled ? `Rule ${verb}` : 'Rules updated');
  const apply = (rule: UfwRule): string => {
    const at = rules.findIndex((one) => keyOf(one) === keyOf(rule));
    const hasSameAction = rules[at]?.action === rule.action;
    if (how === 'delete') {
      if (!hasSameAction) return 'Could not delete non-existent rule';
      rules.splice(at, 1);
      return done('deleted');
    }
    if (at >= 0 && how !== 'append') return 'Skipping inserting existing rule';
    if (hasSameAction && rules[at]!.comment === rule.comment) return 'Skipping adding existing rule';
    // The IPv6 rules are numbered after all others.
    const ipv4Count = rules.filter(({ v6 }) => !v6).length;
    if (at >= 0) rules[at] = rule;
    else if (how === 'append') rules.splice(rule.v6 ? rules.length : ipv4Count, 0, rule);
    else rules.splice(rule.v6 ? ipv4Count + how : Math.min(how, ipv4Count), 0, rule);
    return done(at >= 0 ? 'updated' : how === 'append' ? 'added' : 'inserted');
  };
  const lines = rulesToApply.map((rule) => apply(rule) + (rule.v6 ? ' (v6)' : ''));
  return { lines, settings: { ...settings, rules } };
}

function status({ enabled, incoming, rules }: Settings, style: string): string[] {
  if (!enabled) return ['Status: inactive'];
  const lines = ['Status: active'];
  if (style === 'verbose')
    lines.push(
      'Logging: on (low)',
      `Default: ${incoming} (incoming), allow (outgoing), deny (routed)`,
      'New profiles: skip',
    );
  if (rules.length === 0) return lines;
  const lead = (text: string): string => (style === 'numbered' ? text.padEnd(5) : '');
  const heading = `${'To'.padEnd(27)}${'Action'.padEnd(12)}From`;
  const rows = rules.map((rule, index) => lead(`[${String(index + 1).padStart(2)}]`) + statusRow(rule, style));
  return [...lines, '', lead('') + heading, lead('') + heading.replace(/\w/g, '-'), ...rows, ''];
}

/** Saves the settings, and makes the chains follow them. */
function load(process: Process, machine: Machine, settings: Settings): void {
  const old = firewallOf(process);
  if (!settings.enabled && !old.ufw.enabled) return machine.setFirewall({ ...old, ufw: settings });
  const isUfwChain = (chain: string): boolean => chain.startsWith('ufw-');
  const rule = (target: string, matches: FirewallRule['matches'] = {}): FirewallRule => ({ matches, target });
  const chains = Object.fromEntries(Object.entries(old.chains).filter(([name]) => !isUfwChain(name)));
  const input = chains.INPUT ?? [];
  if (!settings.enabled) chains.INPUT = input.filter(({ target }) => !isUfwChain(target));
  else {
    if (!input.some(({ target }) => isUfwChain(target)))
      chains.INPUT = [...input, rule('ufw-before-input'), rule('ufw-reject-input')];
    chains['ufw-before-input'] = [
      rule('ACCEPT', { '-i': 'lo' }),
      rule('ACCEPT', { '--ctstate': 'RELATED,ESTABLISHED' }),
      rule('ACCEPT', { '-p': 'icmp', '--icmp-type': '8' }),
      rule('ufw-user-input'),
    ];
    chains['ufw-user-input'] = settings.rules.flatMap(iptablesRules);
    chains['ufw-reject-input'] = settings.incoming === 'reject' ? [rule('REJECT')] : [];
  }
  const policy = settings.enabled && settings.incoming !== 'allow' ? 'DROP' : 'ACCEPT';
  machine.setFirewall({ ...old, policy, chains, ufw: settings });
  noteLockout(process, machine, old);
}
