/**
 * Reads the pages of `docker node inspect --pretty` and `docker service inspect --pretty` back into inspect objects.
 * Lines are recognised by their keys and their order, because tabs and indentation rarely survive a paste.
 */
import { parseDuration } from '../../lib/go-template/go-duration.ts';
import { memoryBytesOrNull } from '../../lib/memory-bytes.ts';
import type { Fields } from '../../protocol/fields-of.ts';
import { isFence, isPromptLine } from './pasted-text.ts';

/** The headings that end the section before them. */
const HEADING =
  /^(Labels|Hostname|Status|Manager Status|Platform|Resources|Reservations|Limits|Plugins|Engine Version|Engine Labels|TLS Info|Service Mode|UpdateStatus|Placement|UpdateConfig|RollbackConfig|ContainerSpec|Capabilities|SysCtls|Ulimits|Mounts|Configs|Secrets|Log Driver|Networks|Endpoint Mode|Ports|Healthcheck):\s*(.*)$/;

/** The lines of each section. The first is the rest of its heading's line. */
type Page = Map<string, string[]>;

export function objectsOfPrettyPages(lines: readonly string[]): Fields[] {
  return pagesOf(lines).flatMap((page) =>
    page.has('Service Mode') ? [serviceOf(page)] : page.has('Hostname') ? [nodeOf(page)] : [],
  );
}

function pagesOf(lines: readonly string[]): Page[] {
  const pages: Page[] = [];
  let section: string[] | null = null;
  for (const line of lines.map((one) => one.trim())) {
    const heading = HEADING.exec(line);
    if (/^ID:\s+[a-z0-9]+$/.test(line)) {
      section = [line];
      pages.push(new Map([['', section]]));
    } else if (isFence(line) || isPromptLine(line)) section = null;
    else if (section && heading) {
      section = [heading[2]!];
      pages.at(-1)?.set(heading[1]!, section);
    } else if (line !== '') section?.push(line);
  }
  return pages;
}

/** Returns the values of `key: value` and `key = value` lines, in order. */
function valuesOf(page: Page, section: string, key: string): string[] {
  const start = new RegExp(`^${key}(?::| =)\\s*`);
  return (page.get(section) ?? []).filter((line) => start.test(line)).map((line) => line.replace(start, ''));
}

const first = (page: Page, section: string, key: string): string => valuesOf(page, section, key)[0] ?? '';
const headingValue = (page: Page, section: string): string => page.get(section)?.[0] ?? '';
const wordsOf = (value: string): string[] => value.split(/\s+/).filter(Boolean);

function labelsOf(page: Page, section: string): Record<string, string> {
  const lines = (page.get(section) ?? []).slice(1).map((line) => line.replace(/^- /, ''));
  return Object.fromEntries(
    lines.map((line) => /^(.*?)(?: ?= ?(.*))?$/.exec(line)!).map((pair) => [pair[1], pair[2] ?? '']),
  );
}

function nanosecondsOf(duration: string): number {
  const parsed = parseDuration(duration);
  return parsed.ok ? parsed.value : 0;
}

function nodeOf(page: Page): Fields {
  const isManager = page.has('Manager Status');
  return {
    ID: first(page, '', 'ID'),
    Spec: {
      Role: isManager ? 'manager' : 'worker',
      Availability: first(page, 'Status', 'Availability').toLowerCase(),
      Labels: labelsOf(page, 'Labels'),
    },
    Description: {
      Hostname: headingValue(page, 'Hostname'),
      Platform: {
        OS: first(page, 'Platform', 'Operating System'),
        Architecture: first(page, 'Platform', 'Architecture'),
      },
      Resources: {
        NanoCPUs: Number(first(page, 'Resources', 'CPUs')) * 1e9,
        MemoryBytes: memoryBytesOrNull(first(page, 'Resources', 'Memory')) ?? 0,
      },
      Engine: { Labels: labelsOf(page, 'Engine Labels') },
    },
    Status: { State: first(page, 'Status', 'State').toLowerCase(), Addr: first(page, 'Status', 'Address') },
    ...(isManager && { ManagerStatus: { Leader: first(page, 'Manager Status', 'Leader') === 'Yes' } }),
  };
}

function serviceOf(page: Page): Fields {
  const isGlobal = headingValue(page, 'Service Mode') === 'Global';
  return {
    ID: first(page, '', 'ID'),
    Spec: {
      Name: first(page, '', 'Name'),
      Labels: labelsOf(page, 'Labels'),
      Mode: isGlobal
        ? { Global: {} }
        : { Replicated: { Replicas: Number(first(page, 'Service Mode', 'Replicas') || 1) } },
      TaskTemplate: {
        ContainerSpec: containerOf(page),
        Placement: placementOf(page),
        Resources: { Reservations: resourcesOf(page, 'Reservations'), Limits: resourcesOf(page, 'Limits') },
        Networks: wordsOf(headingValue(page, 'Networks')).map((name) => ({ Target: name })),
      },
      ...(page.has('UpdateConfig') && { UpdateConfig: updateConfigOf(page, 'UpdateConfig', 'Update order') }),
      ...(page.has('RollbackConfig') && { RollbackConfig: updateConfigOf(page, 'RollbackConfig', 'Rollback order') }),
      EndpointSpec: { Mode: headingValue(page, 'Endpoint Mode') || 'vip', Ports: portsOf(page) },
    },
    UpdateStatus: { State: first(page, 'UpdateStatus', 'State'), Message: first(page, 'UpdateStatus', 'Message') },
  };
}

function containerOf(page: Page): Fields {
  const field = (key: string): string => first(page, 'ContainerSpec', key);
  const nth = (section: string, key: string, index: number): string => valuesOf(page, section, key)[index] ?? '';
  const filesOf = (kind: 'Secret' | 'Config'): Fields[] =>
    valuesOf(page, `${kind}s`, 'Target').map((target, index) => ({
      File: { Name: target, UID: '0', GID: '0', Mode: 0o444 },
      [`${kind}Name`]: nth(`${kind}s`, 'Source', index),
    }));
  const [, shell, script] = /^(\S*sh -c) (.*)$/.exec(field('Args')) ?? [];
  const health = (key: string): number => nanosecondsOf(first(page, 'Healthcheck', key));
  return {
    Image: field('Image'),
    Args: shell ? [...wordsOf(shell), script] : wordsOf(field('Args')),
    Env: field('Env')
      .split(/ (?=[\w.]+=)/)
      .filter(Boolean),
    Dir: field('Dir'),
    User: field('User'),
    Mounts: valuesOf(page, 'Mounts', 'Target').map((target, index) => ({
      Target: target,
      Source: nth('Mounts', 'Source', index),
      ReadOnly: nth('Mounts', 'ReadOnly', index) === 'true',
      Type: nth('Mounts', 'Type', index),
    })),
    Secrets: filesOf('Secret'),
    Configs: filesOf('Config'),
    ...(page.has('Healthcheck') && {
      Healthcheck: {
        Test: valuesOf(page, 'Healthcheck', 'Test'),
        Interval: health('Interval'),
        Timeout: health('Timeout'),
        StartPeriod: health('StartPeriod'),
        Retries: Number(first(page, 'Healthcheck', 'Retries')),
      },
    }),
  };
}

function placementOf(page: Page): Fields {
  const inBrackets = (key: string): string[] =>
    wordsOf(
      first(page, 'Placement', key)
        .replace(/^\[|\]$/g, '')
        .replace(/ ?([=!]=) ?/g, '$1'),
    );
  return {
    Constraints: inBrackets('Constraints'),
    Preferences: inBrackets('Preferences').map((one) => ({ Spread: { SpreadDescriptor: one.replace('spread=', '') } })),
    MaxReplicas: Number(first(page, 'Placement', 'Max Replicas Per Node')),
  };
}

function resourcesOf(page: Page, section: string): Fields {
  return {
    NanoCPUs: Math.round(Number(first(page, section, 'CPU')) * 1e9),
    MemoryBytes: memoryBytesOrNull(first(page, section, 'Memory')) ?? 0,
  };
}

function updateConfigOf(page: Page, section: string, order: string): Fields {
  const field = (key: string): string => first(page, section, key);
  return {
    Parallelism: Number(field('Parallelism')),
    Delay: nanosecondsOf(field('Delay')),
    FailureAction: field('On failure'),
    Monitor: nanosecondsOf(field('Monitoring Period')),
    MaxFailureRatio: Number(field('Max failure ratio')),
    Order: field(order),
  };
}

function portsOf(page: Page): Fields[] {
  return valuesOf(page, 'Ports', 'PublishedPort').map((published, index) => ({
    PublishedPort: Number(published),
    Protocol: valuesOf(page, 'Ports', 'Protocol')[index],
    TargetPort: Number(valuesOf(page, 'Ports', 'TargetPort')[index]),
    PublishMode: valuesOf(page, 'Ports', 'PublishMode')[index],
  }));
}
