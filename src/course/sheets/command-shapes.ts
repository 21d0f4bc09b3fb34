/** Recognises commands in the text of a lab sheet (an imported tutorial), with regular expressions. */
import { isOneEditApart } from '../../lib/spelling-suggestions.ts';
import type { Role } from './sheet.ts';

/** Only the beginning of a line is examined, so that a hostile one takes no longer than any other. */
export const MAX_EXAMINED_LENGTH = 500;

const PROGRAMS = new Set(
  `ab alias ansible ansible-playbook apk apt apt-get awk aws az base64 bash brctl brew cat cd chmod chown clear code cp
  curl date df diff dig dnf docker docker-compose docker-machine dockerd doctl drill echo env eval exit export find
  firewall-cmd free gcloud git gluster go grep head helm hostname hostnamectl htpasswd http ifconfig ip iptables ipvsadm
  journalctl jq kill kubectl less ln logout ls make mkdir more mount multipass mv mvn mysql nano nc netstat newgrp npm
  nsenter nslookup open openssl ping pip pip3 printenv printf ps psql pwd python python3 reboot redis-cli rm scp sed
  service set sh sleep snap source ss ssh ssh-copy-id ssh-keygen su sudo sysctl systemctl tail tar tcpdump tee telnet
  terraform time touch tree ufw uname unset unzip usermod vagrant vi vim watch wget which whoami yum`.split(/\s+/),
);
/** Matches the start of a loop, an `if`, an assignment, a call such as `./run.sh`, or a function definition. */
const SHELL_SYNTAX =
  /^(?:for (?:\w+ in |\(\()|(?:while|until) .*(?:; ?do|true|:$|\])|if (?:\[|.*; ?then)|[A-Za-z_]\w*=[^\s=]|\.{1,2}\/[\w/.-]+( |$)|\w+\(\) ?\{)/;

/** A line such as `<join command from step 2>`. */
export const JOIN_PLACEHOLDER = /^<(?=[^<>]*join)[^<>]{1,80}>$/i;

export function looksLikeCommand(written: string): boolean {
  const line = written.trim().slice(0, MAX_EXAMINED_LENGTH);
  if (SHELL_SYNTAX.test(line) || JOIN_PLACEHOLDER.test(line)) return true;
  // Output can begin with a program's name too, as in a table row or in "docker version 27".
  const isPrinted = /^\S+( {3,}\S.* {3,}| +[:={]| (is|scaled to|version \d\S*) )/.test(line);
  const program = line.split(/\s/, 1)[0]!;
  const isMisspelled =
    /^[a-z]+$/.test(program) && isOneEditApart(program, 'docker') && DOCKER.test(line.replace(program, 'docker'));
  return (PROGRAMS.has(program) || isMisspelled) && !isPrinted;
}

/** Matches the beginning of a real docker command, but not prose such as "docker swarm is". */
const DOCKER =
  /^(?:sudo )?docker(?:-(?:compose|machine) (?:-+\w|(?:up|down|build|push|ps|logs|create|ls|env|ip|ssh|scp|start|stop|kill|rm|active)\b)| (?:ps|info|images|version)$| (?:run|exec|ps|build|pull|push|tag|kill|stop|rm|logs|inspect) \S| (?:swarm|node|service|stack|network|volume|secret|config|container|image|compose|system) (?:-\w|(?:init|join|leave|unlock|ca|ls|list|ps|create|update|inspect|rm|remove|scale|logs|rollback|promote|demote|deploy|services|run|exec|stop|kill|build|push|up|down|prune)\b))/;
/** Matches a command that is only named, such as `docker service create`. */
const LACKS_ARGUMENTS =
  /^(?:sudo )?docker[ -](?!node ps|compose)\w+ (?:join|join-token|ps|create|update|inspect|rm|scale|logs|rollback|promote|demote|deploy|services|run|exec|ssh|env|ip|stop|kill)$/;

/** Returns true for a synopsis, such as `docker swarm init [OPTIONS]`. */
export const isUsage = (text: string): boolean =>
  /\[(OPTIONS|COMMAND|flags|[A-Z=]+\.\.\.)\]|^docker (service \w+|run) (\.\.\.|…)$/i.test(text);

/** Stricter than `looksLikeCommand`, for text outside code blocks, where commands are often only named. */
export const isWholeCommand = (text: string): boolean =>
  (DOCKER.test(text) || /^(curl .*[:/.]|eval "?\$\(docker|git clone \S)/.test(text)) &&
  !LACKS_ARGUMENTS.test(text) &&
  !isUsage(text) &&
  !/ (\.\.\.|…)/.test(text);

/** Returns the beginning of a command on one line, with single spaces, and without `sudo` or a comment. */
export const normalizeCommand = (command: string): string =>
  command
    .slice(0, MAX_EXAMINED_LENGTH)
    .replace(/(?:\\\n|\s)+/g, ' ')
    .replace(/ #.*/, '')
    .trim()
    .replace(/^sudo (?!-)/, '');

export const isInit = (command: string): boolean => /\bswarm init\b(?! --help)/.test(command);
export const isJoin = (command: string): boolean =>
  /\bswarm join(?:$| (?!--help))/.test(command) || JOIN_PLACEHOLDER.test(command);
export const needsManager = (command: string): boolean =>
  /^(?:watch .*)?docker (?:node|service|stack|secret|config|swarm (?:join-token|update|ca)|network create .*overlay)\b/.test(
    command,
  );

/** Other commands, such as `curl`, often have the host that the prose names as their target. */
export const ACTS_ON_ITS_HOST = /^(docker|systemctl|service|hostname\w*|ip) /;
export const USES_CONTAINER = /^docker (container )?(exec|stop|kill|rm|logs|top|restart) /;

/** Returns the host to which a command logs in, without running anything there. */
export const loginHostOf = (command: string): string | undefined =>
  /^(?:docker-machine ssh|vagrant ssh|multipass shell|ssh(?: -[ipol] \S+)*) (?:\S+@)?([\w.-]+|<[^<>]+>)$/.exec(
    command,
  )?.[1];

/** Returns the machine on which `docker-machine ssh` runs a command. */
export const sshHostOf = (command: string): string | undefined => /^docker-machine ssh ([\w.-]+) /.exec(command)?.[1];

const SPACE = String.raw`(?:[ \t]|\\\n){1,40}`;
const HOST = String.raw`("?\$\{?\w+\}?"?|[A-Za-z][\w.-]{0,62})`;
const IN_MACHINE = `(?:multipass exec|vagrant ssh) ${HOST}${SPACE}(?:(?:--|-c)${SPACE}|(?=sudo |docker ))`;
const IN_CONTAINER = `(?:sudo )?docker (?:container )?exec (?:-[it]{1,2} ){0,2}${HOST}${SPACE}`;
/** Matches a prefix that runs a command in another machine or a container, and captures its name (group 1 or 2). */
export const REMOTE_PREFIX = new RegExp(`${IN_MACHINE}|${IN_CONTAINER}`, 'g');

interface RemoteCommand {
  host: string;
  isContainer: boolean;
  inner: string;
}

/** Returns undefined unless the whole text is a command for one named host. */
export function remoteCommand(text: string): RemoteCommand | undefined {
  const [match] = text.slice(0, MAX_EXAMINED_LENGTH).matchAll(REMOTE_PREFIX);
  const [wrapper = '', machine, container] = match ?? [];
  const host = machine ?? container ?? '$';
  if (match?.index !== 0 || host.includes('$')) return undefined;
  const rest = text.slice(wrapper.length);
  const inner = /^vagrant/.test(text) ? rest.replace(/^(["'])(.*)\1$/s, '$2') : rest;
  return { host, isContainer: container !== undefined, inner };
}

/** Removes the id that cloud providers append to a host's name, and that tutorials leave out of their prompts. */
export const withoutCloudId = (name: string): string => name.replace(/-[\da-f]{8}[\w.-]*$/, '');

export const isManagerName = (name: string): boolean =>
  /manager|master|leader|mgr|ma[iî]tre|maestro|gerente|^m\d+$/i.test(name);
export const isWorkerName = (name: string): boolean => /worker|slave|wrk|agent|^w\d+$/i.test(name);

/** Returns the role that a name such as `worker1` suggests, if any. */
export function roleNamed(name: string): Role | undefined {
  if (isWorkerName(name)) return 'Worker';
  return isManagerName(name) ? 'Manager' : undefined;
}

/** Matches a placeholder such as `<token from manager>` (French `du`, Spanish `del`), whose role is not the token's. */
export const NAMES_ITS_SOURCE = /from|du |del /i;
