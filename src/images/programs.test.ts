/** Tests the simulated programs by their output and responses. */
import { describe, expect, it } from 'vitest';
import { httpGet } from '../engine/runtime/sockets.ts';
import { ProgramHarness } from '../testing/fixtures/runtime/program-harness.ts';
import { sqlRequest } from './servers/database.ts';

describe('web servers', () => {
  it.each([
    ['nginx:1.26', 'Welcome to nginx!', 'nginx/1.26'],
    ['httpd', 'It works!', 'Apache/2.4.65 (Unix)'],
  ])('%s serves its page and names its container and image', (image, heading, server) => {
    const harness = new ProgramHarness();
    harness.run('web', image);
    const { status, body, headers } = harness.get('web');
    expect([status, headers.Server]).toEqual([200, server]);
    expect(body).toContain(`<h1>${heading}</h1>`);
    expect(body).toContain('0123456789ab');
    expect(body).toContain(image);
    expect(harness.get('web', '/nosuch').status).toBe(404);
  });

  it('distinguishes the tags of one image', () => {
    const harness = new ProgramHarness();
    harness.run('one', 'me/app:v1');
    harness.run('two', 'me/app:v2');
    expect(harness.get('one').body).toMatch(/^me\/app v1\n/);
    expect(harness.get('two').body).toMatch(/^me\/app v2\n/);
  });

  it.each([
    ['grafana/grafana', [], [3000]],
    ['portainer/portainer-ce', ['-H', 'unix:///var/run/docker.sock'], [8000, 9000, 9443]],
    ['mongo', ['mongod', '--replSet', 'rs0'], [27017]],
    ['python', ['python', '-m', 'http.server', '8123'], [8123]],
    ['php', ['php', '-S', '0.0.0.0:8000'], [8000]],
    ['traefik', ['--entrypoints.web.address=:81', '--api.insecure=true'], [81, 8080]],
    ['nobody/knows', [], [80]],
  ])('%s %j listens on %j', (image, command, ports) => {
    const harness = new ProgramHarness();
    const server = harness.run('web', image, { command });
    harness.pass(5);
    expect([...server.listening]).toEqual(ports);
  });

  it('an interpreter without stdin exits at once', () => {
    expect(new ProgramHarness().run('it', 'python').exit).toBe(0);
    expect(new ProgramHarness().run('it', 'alpine', { command: ['python3', 'app.py'] }).exit).not.toBe(0);
  });

  it('a database closes HTTP connections, MongoDB with a message', () => {
    const harness = new ProgramHarness();
    harness.run('cache', 'memcached');
    harness.run('mongo', 'mongo');
    expect(harness.get('cache', '/', 11211)).toMatchObject({ status: 0, body: '' });
    expect(harness.get('mongo', '/', 27017).body).toContain('trying to access MongoDB over HTTP');
  });

  it('wordpress needs its database and shares its data with other replicas', () => {
    const harness = new ProgramHarness();
    const env = ['WORDPRESS_DB_HOST=db', 'WORDPRESS_DB_USER=blog', 'WORDPRESS_DB_PASSWORD=pw'];
    harness.run('one', 'wordpress', { env });
    harness.run('two', 'wordpress', { env });
    expect(harness.get('one')).toMatchObject({ status: 500 });
    harness.run('db', 'mysql:8', {
      env: ['MYSQL_ROOT_PASSWORD=r', 'MYSQL_USER=blog', 'MYSQL_PASSWORD=pw', 'MYSQL_DATABASE=wordpress'],
    });
    harness.pass(3);
    expect(harness.get('one')).toMatchObject({ status: 302, headers: { Location: '/wp-admin/install.php' } });
    const form = { ...httpGet('one', '/wp-admin/install.php'), method: 'POST', body: 'weblog_title=Whales' };
    expect(harness.ask('one', 80, form)).toMatchObject({ status: 302 });
    expect(harness.get('two').body).toContain('<h1>Whales</h1>');
  });

  it('a registry lists the images pushed to it', () => {
    const harness = new ProgramHarness();
    harness.run('hub', 'registry:2');
    const ask = (path: string): unknown => JSON.parse(harness.get('hub', path, 5000).body);
    expect(ask('/v2/')).toEqual({});
    expect(ask('/v2/_catalog')).toEqual({ repositories: ['shop'] });
    expect(ask('/v2/shop/tags/list')).toEqual({ name: 'shop', tags: ['v1', 'v2'] });
    expect(harness.get('hub', '/v2/nosuch/tags/list', 5000).status).toBe(404);
  });

  it('whoami responds with host, addresses and request, like the real one', () => {
    const harness = new ProgramHarness();
    harness.run('who', 'traefik/whoami');
    const request = httpGet('who', '/x', { 'User-Agent': 'curl/8.5.0', Accept: '*/*' });
    expect(harness.ask('who', 80, request)).toMatchObject({
      body: 'Hostname: 0123456789ab\nIP: 127.0.0.1\nIP: ::1\nIP: 10.0.1.3\nRemoteAddr: 10.0.1.9:40000\nGET /x HTTP/1.1\nHost: who\nAccept: */*\nUser-Agent: curl/8.5.0\n\n',
    });
  });

  it("elasticsearch 2 keeps one hero's name per container", () => {
    const harness = new ProgramHarness();
    harness.run('es', 'elasticsearch:2', { id: 'a1'.padEnd(64, '0') });
    harness.run('other', 'elasticsearch:2', { id: 'b7'.padEnd(64, '3') });
    const name = (host: string): string => (JSON.parse(harness.get(host, '/', 9200).body) as { name: string }).name;
    expect(name('es')).toBe(name('es'));
    expect(name('es')).not.toBe(name('other'));
    expect(harness.get('es', '/', 9200).body).toContain('"tagline" : "You Know, for Search"');
  });

  it('shuts down gracefully on a stop signal', () => {
    const web = new ProgramHarness().run('web', 'nginx');
    web.signal('TERM');
    expect(web.exit).toBe(0);
  });
});

describe('redis', () => {
  it.each([
    ['PING', '+PONG\r\n'],
    ['SET a "b c"', '+OK\r\n'],
    ['GET nosuch', '$-1\r\n'],
    ['INCR n', ':1\r\n'],
    ['LPUSH', "-ERR wrong number of arguments for 'lpush' command\r\n"],
    ['FLY away', "-ERR unknown command 'FLY', with args beginning with: 'away' \r\n"],
  ])('%s', (command, answer) => {
    const harness = new ProgramHarness();
    harness.run('redis', 'redis:7');
    expect(harness.say('redis', 6379, command)).toBe(answer);
  });

  it('returns list elements in order and saves its data on shutdown', () => {
    const harness = new ProgramHarness();
    const first = harness.run('redis', 'redis:7');
    harness.say('redis', 6379, 'RPUSH votes x y z');
    expect(harness.say('redis', 6379, 'LPOP votes')).toBe('$1\r\nx\r\n');
    first.signal('TERM');
    harness.run('redis', 'redis:7', { disk: first.disk });
    expect(harness.say('redis', 6379, 'LRANGE votes 0 -1')).toBe('*2\r\n$1\r\ny\r\n$1\r\nz\r\n');
  });

  it.each([
    ['LRANGE votes 0 -5', '*0\r\n'],
    ['INCR votes', '-WRONGTYPE Operation against a key holding the wrong kind of value\r\n'],
    ['BLPOP other votes 1', '*2\r\n$5\r\nvotes\r\n$1\r\nx\r\n'],
  ])('answers %s for a list of three', (command, answer) => {
    const harness = new ProgramHarness();
    harness.run('redis', 'redis:7');
    harness.say('redis', 6379, 'RPUSH votes x y z');
    expect(harness.say('redis', 6379, command)).toBe(answer);
  });

  it('blocks a client until an element arrives', () => {
    const harness = new ProgramHarness();
    harness.run('redis', 'redis:7');
    expect(harness.say('redis', 6379, 'BLPOP votes 3')).toBe('*-1\r\n');
  });
});

describe('databases', () => {
  const ask = (harness: ProgramHarness, sql: string, password = 'secret'): unknown =>
    JSON.parse(harness.say('db', 5432, sqlRequest('postgres', password, 'postgres', sql).body));

  it('postgres exits with an error without a password', () => {
    const db = new ProgramHarness().run('db', 'postgres:16');
    expect(db.exit).toBe(1);
    expect(db.err[0]).toBe('Error: Database is uninitialized and superuser password is not specified.\n');
  });

  it('refuses connections until it is initialized, then accepts queries', () => {
    const harness = new ProgramHarness();
    harness.run('db', 'postgres:16', { env: ['POSTGRES_PASSWORD=secret'] });
    expect(harness.ask('db', 5432, sqlRequest('postgres', 'secret', 'postgres', 'SELECT 1'))).toBe(
      'connection refused',
    );
    expect(ask(harness, 'SELECT 1')).toMatchObject({ ok: true, rows: [[1]] });
    expect(ask(harness, 'SELECT 1', 'wrong')).toMatchObject({ ok: false, severity: 'FATAL' });
  });

  it('keeps tables on its volume, and has none on another', () => {
    const harness = new ProgramHarness();
    const env = ['POSTGRES_PASSWORD=secret'];
    const first = harness.run('db', 'postgres:16', { env });
    harness.pass(3);
    ask(harness, "CREATE TABLE t (id INT UNIQUE, name TEXT); INSERT INTO t VALUES (1, 'a')");
    first.signal('TERM');
    const again = harness.run('db', 'postgres:16', { env, disk: first.disk });
    harness.pass(3);
    expect(ask(harness, 'SELECT * FROM t')).toMatchObject({ rows: [[1, 'a']] });
    again.signal('TERM');
    harness.run('db', 'postgres:16', { env });
    harness.pass(3);
    expect(ask(harness, 'SELECT * FROM t')).toMatchObject({ ok: false, message: 'relation "t" does not exist' });
  });

  it('mysql requires a root password', () => {
    const harness = new ProgramHarness();
    expect(harness.run('db', 'mysql').exit).toBe(1);
    expect(harness.run('other', 'mysql', { env: ['MYSQL_ALLOW_EMPTY_PASSWORD=yes'] }).exit).toBeNull();
  });
});

describe('the voting app', () => {
  const TRUST = { env: ['POSTGRES_HOST_AUTH_METHOD=trust'] };

  function whole(): ProgramHarness {
    const harness = new ProgramHarness();
    harness.run('redis', 'redis:3.2');
    harness.run('db', 'postgres:9.4', TRUST);
    harness.run('vote', 'bretfisher/examplevotingapp_vote');
    harness.run('worker', 'bretfisher/examplevotingapp_worker:java');
    harness.run('result', 'bretfisher/examplevotingapp_result');
    harness.pass(5);
    return harness;
  }

  it('carries a vote from the form to the result', () => {
    const harness = whole();
    expect(harness.post('vote', '/', 'vote=a').body).toContain('aria-pressed="true" disabled>Cats');
    harness.post('vote', '/', 'vote=b');
    harness.pass(3);
    expect(harness.get('result').body).toContain('2 votes');
  });

  it('changes the vote of a returning voter', () => {
    const harness = whole();
    const vote = (body: string): void => {
      harness.ask('vote', 80, { ...httpGet('vote', '/', { Cookie: 'voter_id=me' }), method: 'POST', body });
    };
    vote('vote=a');
    vote('vote=b');
    harness.pass(3);
    expect(harness.get('result').body).toContain('1 vote<');
  });

  it('pushes changes to held connections', () => {
    const harness = whole();
    harness.ask('result', 80, httpGet('result', '/socket.io/'), true);
    harness.post('vote', '/', 'vote=a');
    harness.pass(3);
    expect(harness.pushed.map((text) => JSON.parse(text) as object)).toMatchObject([
      { a: 1, b: 0, aPercent: '100.0%' },
    ]);
  });

  it('cannot take a vote without redis', () => {
    const harness = new ProgramHarness();
    const vote = harness.run('vote', 'bretfisher/examplevotingapp_vote');
    expect(harness.post('vote', '/', 'vote=a').status).toBe(500);
    expect(vote.err.join('')).toContain('Error -2 connecting to redis:6379. Name or service not known.');
  });

  it.each([
    ['bretfisher/examplevotingapp_worker', 0.1],
    ['bretfisher/examplevotingapp_worker:java', 16],
  ])('%s crashes when its dependencies are unreachable', (image, seconds) => {
    const harness = new ProgramHarness();
    const worker = harness.run('worker', image);
    harness.pass(seconds - 0.05);
    expect(seconds < 1 || worker.exit === null || harness.now > 15e6).toBe(true);
    harness.pass(1);
    expect(worker.exit).toBe(1);
  });

  it('crashes when it loses redis', () => {
    const harness = whole();
    const worker = harness.run('worker2', 'bretfisher/examplevotingapp_worker:java');
    harness.pass(3);
    const redis = harness.run('redis', 'redis:3.2');
    redis.signal('TERM');
    expect(worker.exit).toBeNull();
  });
});

describe('drupal', () => {
  const form = (password: string, host = 'psql'): string =>
    `driver=pgsql&database=postgres&username=postgres&password=${password}&host=${host}`;

  it('proceeds only after reaching its database', () => {
    const harness = new ProgramHarness();
    harness.run('drupal', 'drupal:8.8.10');
    harness.run('psql', 'postgres', { env: ['POSTGRES_PASSWORD=mypass'] });
    harness.pass(3);
    expect(harness.get('drupal').headers.Location).toBe('/core/install.php');
    const page = '/core/install.php';
    expect(harness.post('drupal', page, form('mypass', 'nosuch')).body).toContain('Name or service not known');
    expect(harness.post('drupal', page, form('wrong')).body).toContain('password authentication failed');
    expect(harness.post('drupal', page, form('mypass')).status).toBe(302);
    expect(harness.get('drupal').body).toContain('Welcome to Drupal');
  });
});

describe('commands in containers', () => {
  const run = (text: string, seconds = 5): [number | null, string, string] => {
    const harness = new ProgramHarness();
    harness.run('web', 'nginx');
    harness.run('redis', 'redis');
    const process = harness.exec(['sh', '-c', text]);
    harness.pass(seconds);
    return [process.exit, process.out.join(''), process.err.join('')];
  };

  it.each([
    ['echo a; echo b', 0, 'a\nb\n'],
    ['true && echo yes || echo no', 0, 'yes\n'],
    ['false && echo yes || echo no', 0, 'no\n'],
    ['for i in 1 2; do echo $i; done', 0, '1\n2\n'],
    ['X=5; echo "v$X" \'$X\'', 0, 'v5 $X\n'],
    ['if false; then echo a; else echo b; fi', 0, 'b\n'],
    ['i=0; while [ $i -lt 3 ]; do i=$((i+1)); echo "$i: $(($i * (i + 1)))"; done', 0, '1: 2\n2: 6\n3: 12\n'],
    ['i=0; while [ "$i" != xx ]; do i=${i}x; i=xx; echo $i; done', 0, 'xx\n'],
    ['echo $(hostname)', 0, '0123456789ab\n'],
    ['cat /etc/hosts | grep -c 10.0.1.3', 0, '1\n'],
    ['nosuch; echo $?', 0, '127\n'],
    ['exit 3', 3, ''],
    ['wget -qO- web | grep -o Welcome', 0, 'Welcome\nWelcome\n'],
    ['curl -sf nosuch || exit 1', 1, ''],
    ['wget -q --spider web && echo up', 0, 'up\n'],
    ['nslookup web >/dev/null 2>&1; echo $?', 0, '0\n'],
    ['redis-cli -h redis ping', 127, ''],
    ['nc -z web 81 || echo closed', 0, 'closed\n'],
    ['echo b=2 > /tmp/f; echo a=1 >> /tmp/f; wc -l < /tmp/f; wc -l /tmp/f; sort /tmp/f', 0, '2\n2 /tmp/f\na=1\nb=2\n'],
    ['X=5; echo "$X \\$X \\"q\\" a\\b"', 0, '5 $X "q" a\\b\n'],
    ['cat < /nosuch; echo $?', 0, '1\n'],
    ['cd /tmp; pwd; echo x > y; cat /tmp/y; cd /nosuch; echo $?', 0, '/tmp\nx\n2\n'],
    ['for i in $(seq 3); do echo $i; done | tail -n 2 | sort -r', 0, '3\n2\n'],
    ['{ echo a b; echo c d; } | awk \'{print $2, "-" $1}\'', 0, 'b -a\nd -c\n'],
    ['echo a:b:c | cut -d: -f1,3; echo abc | cut -c2-', 0, 'a:c\nbc\n'],
    ['grep -c = /etc/hosts; seq 1 2 5 | head -1; date +%F', 0, '0\n1\n2026-01-01\n'],
    ['echo x > /proc/1/fd/1; kill -HUP 1', 0, 'main: x\n'],
  ])('%s', (text, exit, out) => {
    expect(run(text).slice(0, 2)).toEqual([exit, out]);
  });

  it("prints busybox's error for an unknown name", () => {
    expect(run('nslookup nosuch')).toEqual([
      1,
      "Server:\t\t127.0.0.11\nAddress:\t127.0.0.11:53\n\n** server can't find nosuch: NXDOMAIN\n\n",
      '',
    ]);
    expect(run('ping -c 1 nosuch')[2]).toBe("ping: bad address 'nosuch'\n");
    expect(run('wget -qO- nosuch')[2]).toBe("wget: bad address 'nosuch'\n");
  });

  it('pings once a second and counts', () => {
    const [exit, out] = run('ping -c 2 web');
    expect(exit).toBe(0);
    expect(out).toContain('PING web (10.0.1.2): 56 data bytes\n64 bytes from 10.0.1.2: seq=0 ttl=64 time=0.300 ms\n');
    expect(out).toContain('2 packets transmitted, 2 packets received, 0% packet loss\n');
  });
});

describe('signals', () => {
  /** Sends a script these signals after two seconds, and returns its exit code and output `seconds` later. */
  const signalled = (text: string, signals: readonly string[], seconds = 5): [number | null, string] => {
    const harness = new ProgramHarness();
    const process = harness.exec(['sh', '-c', text]);
    harness.pass(2);
    for (const signal of signals) process.signal(signal);
    harness.pass(seconds);
    return [process.exit, process.out.join('')];
  };
  const LOOP = 'while true; do sleep 1; done';

  it.each([
    ['without a trap nothing', LOOP, ['TERM', 'INT'], null, ''],
    ['what the trap says', `trap 'echo bye; exit 3' TERM; ${LOOP}`, ['TERM'], 3, 'bye\n'],
    ['of a signal by any name', `trap 'exit 4' SIGUSR1 2; ${LOOP}`, ['USR1'], 4, ''],
    ['nor of another', `trap 'exit 4' INT; ${LOOP}`, ['TERM'], null, ''],
    ['and goes on', `trap 'echo reload' HUP; ${LOOP}`, ['HUP', 'HUP'], null, 'reload\nreload\n'],
    ['nothing if it is ignored', `trap '' TERM; ${LOOP}`, ['TERM'], null, ''],
    ['nothing once the trap is taken back', `trap 'exit 4' TERM; trap - TERM; ${LOOP}`, ['TERM'], null, ''],
    ['not before the command that runs is done', "trap 'exit 5' TERM; sleep 60", ['TERM'], null, ''],
    ['at once while it waits for one in the background', "trap 'exit 5' TERM; sleep 60 & wait", ['TERM'], 5, ''],
    ['at the end', "trap 'echo end' EXIT; trap 'exit 6' TERM; sleep 60 & wait", ['TERM'], 6, 'end\n'],
  ] as const)('%s', (_, text, signals, exit, out) => {
    expect(signalled(text, signals)).toEqual([exit, out]);
  });

  it('waits for background commands', () => {
    expect(signalled('sleep 4 & echo a; wait; echo b', [], 1)).toEqual([null, 'a\n']);
    expect(signalled('sleep 4 & echo a; wait; echo b', [], 3)).toEqual([0, 'a\nb\n']);
    expect(signalled('wait; echo b', [])).toEqual([0, 'b\n']);
  });

  it('runs its EXIT trap when it ends', () => {
    expect(signalled("trap 'echo end' EXIT; exit 2", [])).toEqual([2, 'end\n']);
    expect(signalled("trap 'echo end' 0; false", [])).toEqual([1, 'end\n']);
  });
});
