/** Docker accepts any text in many fields that hold names. Such a text is a name only if it looks like one. */

const WORD = /^[\w.-]*$/;
const ADDRESS = /^[a-f\d:./[\]]*$/i;
/** The name of a file counts as a name, whatever it holds. */
export const FILE_NAME = /^/;

const GRAMMARS: readonly (readonly [fields: string, grammar: RegExp])[] = [
  ['Hostname Domainname Aliases Search DnsSearch Groups GroupAdd UID GID Value Runtime', WORD],
  ['Nameservers Dns MacAddress IPv4Address IPv6Address AuxiliaryAddresses HostIp', ADDRESS],
  ['Isolation Consistency Propagation Condition FailureAction Order Protocol PublishMode', /^[a-z-]*$/],
  [
    'CapabilityAdd CapabilityDrop CapAdd CapDrop',
    /^(ALL|(CAP_)?(AUDIT|BPF|CHOWN|DAC|F|IPC|KILL|M|NET|SET|SYS)[A-Z_]*)$/,
  ],
  ['StopSignal signal', /^((SIG)?[A-Z]{2,6}\d?|\d{0,2})$/],
  // `curl -u` takes a password where Docker takes a group.
  ['User', /^([\w.-]*)(:(\d*|\1|root|users|staff|docker|nobody|nogroup))?$/],
  ['variable', /^[A-Za-z_][\w.-]*$/],
  ['setting', /^[\w./-]+$/],
  ['Hosts ExtraHosts', /^([a-f\d:.]+( [\w.-]+)+|[\w.-]+[:=]([a-f\d:.]+|host-gateway))$/i],
  ['Source Target Subpath Dir WorkingDir Binds source', /^([~.]*\/[\p{L}\p{N}\p{M}_./:, -]*|[\w./:,-]*)$/u],
  ['t images standIns', /^[\w./:@,-]*$/],
  ['path paths file removed directory stackFiles ownFiles undecoded sharedPaths exports dockerfile', FILE_NAME],
  // The user's names for a stack and a scenario come from a file's.
  ['name stackName', /^[\p{L}\p{N}\p{M}_./:+ -]*$/u],
];

const byField = new Map(GRAMMARS.flatMap(([fields, grammar]) => fields.split(' ').map((field) => [field, grammar])));

/** Covers names, ids, addresses and plugins. */
const ANY_NAME = /^[\w./:-]*$/;
/** For what the shell has parsed, such as the rules of a firewall. */
export const PARSED = /^[\w./:*=,! -]*$/;
export const API_PATH = /^[\w./:@%+-]*$/;

export const grammarOf = (field: string): RegExp => byField.get(field) ?? ANY_NAME;

/** Swarm fills in a template such as `{{.Task.Slot}}`. */
export const fits = (text: string, grammar: RegExp): boolean =>
  grammar.test(text.replace(/\{\{ ?\.(Service|Node|Task)\.(ID|Name|Hostname|Slot) ?\}\}/g, 'x'));
