/** `ss` and `netstat`: which ports of a host or container are open. Simplified: only listening sockets. Layout: iproute2, net-tools. */
import type { HostNetworkInfo } from '../../protocol/network-call.ts';
import { type Client, exitWithError } from './client.ts';

type Socket = HostNetworkInfo['listening'][number];

const LONG_OPTIONS = /^--(tcp|udp|listening|numeric|processes|programs?|all)$/;
/** Captures the port in a filter of `ss`, such as `sport = :80` or `src :80`. */
const PORT_FILTER = /^(?:sport(?: +(?:==?|eq))? +:?|src +\*?:)(\d+)$/;

const madeUpPid = (owner: string): number => (owner === 'sshd' ? 612 : 871);

/** `print` gets the chosen sockets and the letters of the options. */
function socketTool(name: string, print: (shown: readonly Socket[], letters: string) => string): Client<null> {
  return {
    name,
    start(io, args) {
      const options = args.filter((word) => word.startsWith('-'));
      const letters = options.map((word) => LONG_OPTIONS.exec(word)?.[1]?.[0] ?? word.slice(1)).join('');
      if (!/[la]/.test(letters) || /[^tulnpa4]/.test(letters))
        return exitWithError(io, `swarmscope: ${name} lists only listening sockets here; try ${name} -tuln`, 1);
      const filter = args.filter((word) => !word.startsWith('-')).join(' ');
      const terms = filter === '' ? [] : filter.replace(/[()]/g, ' ').split(/ or |\|\|?/);
      const ports = terms.map((term) => Number(PORT_FILTER.exec(term.trim())?.[1]));
      if (ports.some((port) => name !== 'ss' || Number.isNaN(port)))
        return exitWithError(io, `swarmscope: this filter is not simulated; try ss -tuln 'sport = :2377'`, 1);
      const shown = wanted(io.facts.listening, letters, ports);
      // Only a host (the `debian` flavour) can name the process of a socket.
      const hasNames = io.flavour === 'debian';
      io.write('stdout', print(shown, hasNames ? letters : letters.replaceAll('p', '')));
      if (letters.includes('a')) io.write('stderr', 'swarmscope: established connections are not listed\n');
      if (letters.includes('p') && !hasNames) io.write('stderr', 'swarmscope: -p is not modelled in containers\n');
      io.exit(0);
      return null;
    },
  };
}

export const ss = socketTool('ss', (shown, letters) => {
  const withNames = letters.includes('p');
  const bothKinds = letters.includes('t') === letters.includes('u');
  const rows = shown.map(({ protocol, address, port, process: owner }) => [
    ...(bothKinds ? [protocol] : []),
    protocol === 'tcp' ? 'LISTEN' : 'UNCONN',
    '0',
    protocol === 'tcp' ? '4096' : '0',
    `${address}:${port}`,
    `${address}:*`,
    withNames && owner !== '' ? `users:(("${owner}",pid=${madeUpPid(owner)},fd=${port % 30}))` : '',
  ]);
  const head = [
    ...(bothKinds ? ['Netid'] : []),
    'State',
    'Recv-Q',
    'Send-Q',
    'Local Address:Port',
    'Peer Address:Port',
    'Process',
  ];
  return aligned([head, ...rows], bothKinds ? 4 : 3);
});

export const netstat = socketTool('netstat', (shown, letters) => {
  const withNames = letters.includes('p');
  const lines = [
    'Active Internet connections (only servers)',
    `Proto Recv-Q Send-Q Local Address           Foreign Address         State      ${withNames ? ' PID/Program name    ' : ''}`,
    ...shown.map(({ protocol, address, port, process: owner }) => {
      const local = `${address === '*' ? '0.0.0.0' : address}:${port}`;
      const name = withNames ? ` ${owner === '' ? '-' : `${madeUpPid(owner)}/${owner}`}` : '';
      return `${protocol.padEnd(5)}      0      0 ${local.padEnd(23)} ${'0.0.0.0:*'.padEnd(23)} ${(protocol === 'tcp' ? 'LISTEN' : '').padEnd(11)}${name}`;
    }),
  ];
  return lines.map((line) => `${line}\n`).join('');
});

/** Selects the sockets by `-t` and `-u` (both without either) and by the filter's ports. UDP is listed first. */
function wanted(sockets: readonly Socket[], letters: string, ports: readonly number[]): Socket[] {
  const kinds = [letters.includes('t') && 'tcp', letters.includes('u') && 'udp'].filter(Boolean);
  return sockets
    .filter(
      ({ protocol, port }) =>
        (kinds.length === 0 || kinds.includes(protocol)) && (ports.length === 0 || ports.includes(port)),
    )
    .toSorted((a, b) => (a.protocol < b.protocol ? 1 : a.protocol > b.protocol ? -1 : a.port - b.port));
}

/** Aligns the columns. The two addresses, from column `rightFrom` on, are right-aligned. */
function aligned(rows: readonly (readonly string[])[], rightFrom: number): string {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  return rows
    .map((row) =>
      row
        .map((cell, column) =>
          column === rightFrom || column === rightFrom + 1
            ? cell.padStart(widths[column]!)
            : cell.padEnd(widths[column]!),
        )
        .join(' ')
        .trimEnd(),
    )
    .map((line) => `${line}\n`)
    .join('');
}
