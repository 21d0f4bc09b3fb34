/** Tests the shell and the small commands of containers. The expected output is that of a POSIX shell. */
import { describe, expect, it } from 'vitest';
import { ProgramHarness } from '../../testing/fixtures/runtime/program-harness.ts';

function sh(text: string): { out: string; err: string; exit: number | null } {
  const harness = new ProgramHarness();
  const process = harness.exec(['sh', '-c', text]);
  harness.pass(30);
  return { out: process.out.join(''), err: process.err.join(''), exit: process.exit };
}

const FILES =
  'mkdir -p /tmp/t/sub; cd /tmp/t; echo oak > a.txt; echo elm > b.txt; echo oak > sub/c.log; touch .hidden;';

describe('the shell in a container', () => {
  it.each([
    [
      `${FILES} echo * '*' "*".txt \\* ?.txt [!a].txt */*.log none*`,
      'a.txt b.txt sub * *.txt * a.txt b.txt b.txt sub/c.log none*\n',
    ],
    [
      `${FILES} for f in /tmp/t/*.txt; do echo "$(basename $f .txt)=$(cat "$f")"; done; echo */`,
      'a=oak\nb=elm\nsub/\n',
    ],
    ['x=1; (x=2; cd /tmp; exit 3); echo $? $x $(pwd)', '3 1 /\n'],
    ['(echo a; echo b) | (read x; cat) | wc -l', '1\n'],
    ['{ echo a; echo b >&2; } > /tmp/f 2>&1; cat /tmp/f', 'a\nb\n'],
    ['echo `echo a b | cut -d" " -f2` "$(echo "$(echo "x  y")" | tr x z)"', 'b z  y\n'],
    ['echo `echo \\`echo deep\\``', 'deep\n'],
    ['x=$(sleep 2; echo late; false); echo $? $x', '1 late\n'],
    ['echo a | grep -c "$(echo b | tr b a)"', '1\n'],
    ['printf "a 1\\nb 2 3\\n" | while read k v; do echo "$v:$k"; done', '1:a\n2 3:b\n'],
    ['for i in 1 2 3 4; do [ $i = 2 ] && continue; if [ $i = 4 ]; then break; fi; echo $i; done', '1\n3\n'],
    ['f() { local x=$1; shift; echo $x $#; return 4; }; x=out; f a b c; echo $? $x', 'a 2\n4 out\n'],
    ['for w in ab c.d e; do case $w in a*|z) echo 1;; *.*) echo 2;; *) echo 3; esac; done', '1\n2\n3\n'],
    [
      'p=/a/b.tar.gz; echo ${p##*/} ${p%.*} ${p%%.*} ${#p} ${q:-$p} ${p:+set}',
      'b.tar.gz /a/b.tar /a/b 11 /a/b.tar.gz set\n',
    ],
    ['x=1; cat <<EOF\n$x "$(echo 2)"\nEOF\ncat <<\'EOF\'\n$x\nEOF', '1 "2"\n$x\n'],
    ['export A=$(echo "1 2"); B=2; C=3 sh -c \'echo $A/$B/$C/$0/$1\' n m; echo "[$C]"', '1 2//3/n/m\n[]\n'],
    ['echo \'for a; do echo "<$a>"; done; exec "$@"; echo no\' > /tmp/s; sh /tmp/s echo "a b"', '<echo>\n<a b>\na b\n'],
    ['set -e; false || true; ! true; if false; then :; fi; false && true; echo on; (false; echo no); echo no', 'on\n'],
    ['trap "echo bye" EXIT; (echo in); i=0; until [ $((i += 1)) -gt 1 ]; do echo $i; done', 'in\n1\nbye\n'],
    [
      `${FILES} grep -r oak .; grep -rl elm /tmp/t; grep -n 'e\\|x' *.txt`,
      './a.txt:oak\n./sub/c.log:oak\n/tmp/t/b.txt\nb.txt:1:elm\n',
    ],
    [
      `${FILES} ln -s a.txt l; ln -s sub d; echo ash > a.txt; cat l d/c.log; readlink l; rm l d; ls`,
      'ash\noak\na.txt\na.txt\nb.txt\nsub\n',
    ],
    [
      `${FILES} ln -s a.txt b.txt 2>/dev/null || ln -sf /tmp/t/a.txt b.txt; cat b.txt; ln -s o o; test -e o; echo $?`,
      'oak\n1\n',
    ],
    [`${FILES} sed -i 's/o\\(.\\)/[\\1&]/' a.txt; cat a.txt; echo oak | base64 | base64 -d`, '[aoa]k\noak\n'],
    ['echo $(id -u) $(id -un) $(id -G); tr -dc a-z < /dev/urandom | head -c 12 | wc -c', '0 root 0\n12\n'],
    [
      'echo a > /etc/motd; ln -s /etc/motd /var/log/x.log; cp /var/log/x.log /usr/local/bin; cat /usr/local/bin/*',
      'a\n',
    ],
    [`${FILES} find . -name '*.log'; find /tmp/t -maxdepth 1 -type d`, './sub/c.log\n/tmp/t\n/tmp/t/sub\n'],
    [`${FILES} ls *.txt | xargs cat; echo 1 2 3 | xargs -n2; echo a | xargs -I{} echo [{}]`, 'oak\nelm\n1 2\n3\n[a]\n'],
    [
      'timeout 9 sleep 1; echo $?; timeout 2 sh -c "while :; do sleep 1; done"; echo $?; sleep 9; echo end',
      '0\n143\nend\n',
    ],
    ['while !(true); do echo no; done; !(false) && echo yes', 'yes\n'],
    ['case a in a) echo 1;& b) echo 2;;& a) echo 3;; *) echo 4;; esac', '1\n2\n3\n'],
    ['p=/a/b; echo ${p//\\//-} ${p:1:1} $(( "1" + $(echo 2) ))', '-a-b a 3\n'],
    ['cat <<-E\n\ta \\$b\n\t$0\n\tE', 'a $b\nsh\n'],
    ['if true; then\r\n  echo a\r\nfi\r\n', 'a\n'],
    ['printf abc | sha256sum | cut -c1-8', 'ba7816bf\n'],
  ])('runs %s', (text, out) => {
    expect(sh(text)).toMatchObject({ out, err: '' });
  });

  it.each([
    ['echo "open', 'sh: syntax error: unterminated quoted string\n'],
    ['while true; do echo', 'sh: syntax error: unexpected end of file (expecting "done")\n'],
    ['echo a; fi', 'sh: syntax error: unexpected "fi"\n'],
    ['sleep 1 &; echo a', 'sh: syntax error: unexpected ";"\n'],
    ['echo ${X:?is needed}; echo no', 'sh: X: is needed\n'],
    ['f() { f; }; f', 'sh: maximum nesting level exceeded\n'],
  ])('stops with an error at %s', (text, err) => {
    expect(sh(text)).toEqual({ out: '', err, exit: 2 });
  });

  it.each([
    ['echo a\n&& echo b', 'unexpected "&&"'],
    ['echo a\necho b; if true; then\necho c', 'unexpected end of file (expecting "fi")'],
  ])('runs the lines before the syntax error in %j', (text, problem) => {
    expect(sh(text)).toEqual({ out: 'a\n', err: `sh: syntax error: ${problem}\n`, exit: 2 });
  });

  it('exits from a trap that fires during a command substitution', () => {
    const harness = new ProgramHarness();
    const process = harness.exec(['sh', '-c', 'trap "exit 7" TERM; while true; do x=$(sleep 5); done']);
    harness.pass(1);
    process.signal('TERM');
    harness.pass(10);
    expect(process.exit).toBe(7);
  });

  it('substitutes the output of a network client', () => {
    const harness = new ProgramHarness();
    harness.run('web', 'nginx');
    harness.pass(5);
    const process = harness.exec(['sh', '-c', 'echo "got $(wget -qO- web | grep -o "<h1>.*</h1>")"']);
    harness.pass(5);
    expect(process.out.join('')).toBe('got <h1>Welcome to nginx!</h1>\n');
  });
});

describe('nc -l', () => {
  it('prints one message and exits', () => {
    const harness = new ProgramHarness();
    const ear = harness.run('ear', 'alpine', { command: ['nc', '-l', '-p', '7001'] });
    harness.say('ear', 7001, 'knock');
    expect([ear.out.join(''), ear.exit]).toEqual(['knock\n', 0]);
  });

  it.each([
    'while true; do echo -e "HTTP/1.1 200 OK\\r\\n\\r\\nhi" | nc -lp 80; done',
    'nc -lk -p 80 -e printf "HTTP/1.1 200 OK\\n\\nhi\\n" & wait',
  ])('serves HTTP repeatedly: %s', (text) => {
    const harness = new ProgramHarness();
    harness.run('web', 'alpine', { command: ['sh', '-c', text] });
    expect([harness.get('web'), harness.get('web')]).toMatchObject(Array(2).fill({ status: 200, body: 'hi\n' }));
  });
});
