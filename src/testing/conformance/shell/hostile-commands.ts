/** Commands that try to hang the shell. The tests check that each can be ended, and `npm run bench` times them. */
import { ShellFixture } from '../../fixtures/shell/shell-fixture.ts';

/** Yields to the event loop. */
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Runs a command for a while, then presses Ctrl-C. */
export async function torture(source: string): Promise<{ ended: boolean; err: string }> {
  const fixture = new ShellFixture();
  const running = fixture.start(source);
  let ended = false;
  void running.ended.then(() => {
    ended = true;
  });
  for (let round = 0; round < 6 && !ended; round++) {
    await turn();
    await fixture.clock.pass(2);
  }
  running.interrupt();
  for (let round = 0; round < 20 && !ended; round++) {
    await turn();
    await fixture.clock.pass(1);
  }
  return { ended, err: running.stderr.text };
}

const evil = `a`.repeat(30_000);

export const hostileCommands: readonly [string, string][] = [
  ['an endless loop', 'while true; do :; done'],
  ['an endless for', 'for ((;;)); do x=1; done'],
  ['an endless until', 'until false; do ((i++)); done'],
  ['a loop over a million', 'for i in {1..100000}; do for j in {1..100000}; do :; done; done'],
  ['yes', 'yes > /dev/null'],
  ['yes into a reader that sleeps', 'yes | sleep 1000'],
  ['yes into cat', 'yes | cat > /dev/null'],
  ['yes into a file', 'yes > big'],
  ['yes through a pipeline', 'yes | tr y n | sed s/n/m/ | grep -v x | awk 1 | sort'],
  ['a loop that writes into a pipe', 'while :; do echo x; done | sleep 1000'],
  ['a loop in a substitution', 'x=$(while :; do echo y; done)'],
  ['a process substitution without end', 'cat <(yes)'],
  ['endless recursion', 'f() { f; }; f'],
  ['endless recursion with locals', 'f() { local x=$1; f "$x$x"; }; f a'],
  ['recursion in substitutions', 'f() { echo $(f); }; f'],
  ['recursion in subshells', 'f() { (f); }; f'],
  ['a fork bomb', ':(){ :|:& };:'],
  ['another fork bomb', 'f() { f & f & wait; }; f'],
  ['recursion by eval', 'x=\'eval "$x"\'; eval "$x"'],
  ['recursion by source', 'echo ". ./s" > s; . ./s'],
  ['recursion by bash', 'echo "bash ./s" > s; bash ./s'],
  ['recursion by an alias', "alias a='a a'; a"],
  ['recursion in arithmetic', 'a=a; echo $((a))'],
  ['mutual recursion in arithmetic', 'a=b+1; b=a+1; echo $((a))'],
  ['recursion by trap', "trap 'false; false' ERR; trap 'kill -INT $$' INT; kill -INT $$; false"],
  ['braces by the billion', 'echo {1..1000000000}'],
  ['braces of braces', 'echo {1..100}{1..100}{1..100}{1..100}'],
  [
    'letters of braces',
    'echo {a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}',
  ],
  ['a value that doubles', 'x=aaaaaaaa; for i in {1..40}; do x=$x$x; done'],
  ['a huge power', 'echo $((7**999999999999)) $((1<<9999999))'],
  ['a huge width', "printf '%999999999d' 1"],
  ['a huge precision', "printf '%.999999999f' 1"],
  ['a huge subscript', 'a[999999999]=1; echo ${#a[@]} "${a[@]}"; a+=(x); echo ${!a[@]}'],
  ['seq without end', 'seq 1000000000 > /dev/null'],
  ['seq to infinity', 'seq inf > /dev/null'],
  ['head of much', 'seq 100000000 | head -n 99999999 > /dev/null'],
  ['tail of much', 'yes | tail'],
  ['sort of much', 'yes | sort'],
  ['awk without end', "awk 'BEGIN { while (1) { } }'"],
  ['awk for without end', 'awk \'BEGIN { for (;;) x = x "a" }\''],
  ['awk recursion', "awk 'function f(x) { return f(x + 1) } BEGIN { f(0) }'"],
  ['awk field', "echo a | awk '{ $999999999 = 1 }'"],
  ['awk NF', "echo a | awk '{ NF = 999999999; print }' > /dev/null"],
  ['awk printf', 'awk \'BEGIN { printf "%999999999s", "x" }\''],
  ['sed without end', "echo a | sed ':a; ba'"],
  ['sed that grows', "echo a | sed ':a; s/a/aa/; ta'"],
  ['sed that grows fast', "echo a | sed ':a; s/.*/&&/; ba'"],
  ['jq range', "jq -n '[range(1000000000)] | length'"],
  ['jq repeat', "jq -n 'repeat(1)' > /dev/null"],
  ['jq recursion', "jq -n 'def f: f; f'"],
  ['jq recursion that grows', "jq -n 'def f: [f]; f'"],
  ['jq product', "jq -n '[range(1000)] as $x | [$x[] as $a | $x[] as $b | $x[] as $c | 1] | length'"],
  ['jq strings', 'jq -n \'"x" * 1000000000\''],
  ['jq deep path', "jq -n 'reduce range(1000000) as $i (null; [.])'"],
  ['expr', `expr ${evil} : '\\(a*\\)*b'`],
  ['grep -E', `grep -E '(a+)+$' <<< ${evil}b`],
  ['grep -E with alternatives', `grep -E '(a|a)*b' <<< ${evil}`],
  ['grep -E with many stars', `grep -E 'a*a*a*a*a*a*b' <<< ${evil}`],
  ['grep -E with repeated repetitions', "grep -E '((a{1,100}){1,100}){1,100}' <<< aaa"],
  ['grep with back references', `grep '\\(a*\\)*\\1b' <<< ${evil}`],
  ['grep -P', `grep -P '^(a+)+$' <<< ${evil}b`],
  ['grep -P with looking ahead', `grep -P '(?=.*b)(a|aa)+$' <<< ${evil}`],
  ['grep -P with back references', `grep -P '(a*)*\\1$' <<< ${evil}b`],
  ['grep -o', `grep -oE '(a|ab|b)*c' <<< ${evil}`],
  ['sed with stars', `sed -E 's/(a*)*(b|$)/x/g' <<< ${evil}`],
  ['sed s', `sed 's/a*a*a*a*b/x/' <<< ${evil}`],
  ['awk gsub', `awk '{ gsub(/(a+)+b/, "x"); print length($0) }' <<< ${evil}`],
  ['awk split', `awk '{ print split($0, p, /(a|aa)+b/) }' <<< ${evil}`],
  ['jq test', `jq -R 'test("^(a+)+$")' <<< ${evil}b`],
  ['[[ =~ ]]', `[[ ${evil}b =~ ^(a+)+$ ]]`],
  ['[[ == ]]', `[[ ${evil} == *a*a*a*a*a*b ]]`],
  ['case', `case ${evil} in *a*a*a*a*a*b) ;; esac`],
  ['extended patterns', `shopt -s extglob; [[ ${evil} == +(a|aa|+(a))b ]]`],
  ['except patterns', `shopt -s extglob; [[ ${evil} == !(*a*a*b)!(a*b)c ]]`],
  ['removing', `x=${evil}; echo \${x%%*a*a*b} \${x##*b*b} | wc -c`],
  ['replacing', `x=${evil}; echo \${x//a*a*b/} | wc -c`],
  ['globs over nothing', 'echo */*/*/*/*/*/*/*/*/*/*/*/*/*/*/*'],
  ['deep parentheses', `${'('.repeat(5000)}echo${')'.repeat(5000)}`],
  ['deep substitutions', `echo ${'$(echo '.repeat(1000)}x${')'.repeat(1000)}`],
  ['deep arithmetic', `echo $((${'('.repeat(3000)}1${')'.repeat(3000)}))`],
  ['a long sum', `echo $((${'1+'.repeat(20_000)}1))`],
  ['deep expansions', `echo ${'${x:-'.repeat(1000)}${'}'.repeat(1000)}`],
  ['deep braces', `echo ${'{a,'.repeat(1000)}${'}'.repeat(1000)}`],
  ['deep ifs', `${'if true; then '.repeat(1000)}:;${' fi;'.repeat(1000)}`],
  ['many commands', 'true;'.repeat(50_000)],
  ['a long pipeline', `echo x ${'| cat '.repeat(300)}`],
  ['a long word', `echo ${'x'.repeat(1_000_000)} | wc -c`],
  ['a deep jq filter', `jq -n '${'['.repeat(3000)}1${']'.repeat(3000)}'`],
  ['deep JSON', `echo '${'['.repeat(5000)}${']'.repeat(5000)}' | jq -c . | wc -c`],
  ['a deep awk program', `awk 'BEGIN { print ${'('.repeat(3000)}1${')'.repeat(3000)} }'`],
  ['xargs without end', 'yes | xargs echo'],
  ['xargs one by one', 'yes | xargs -n1 echo'],
  ['tee without end', 'yes | tee a b c > /dev/null'],
  ['read without end', 'yes | while read x; do :; done'],
  ['mapfile without end', 'yes | { mapfile a; }'],
  ['base64 without end', 'yes | base64'],
  ['wc without end', 'yes | wc'],
  ['select without end', 'yes | { select x in a b; do :; done; }'],
  ['timeout', 'timeout 5 bash -c "while :; do :; done"'],
  ['watch in a loop', 'while :; do timeout 1 yes > /dev/null; done'],
  ['control characters', "echo $'\\x00\\x01\\x02\\x1b[2J\\x9b' | cat -A | sed 's/[[:cntrl:]]//g'"],
  [
    'prototype names',
    '__proto__=1; declare -A m; m[__proto__]=1; m[constructor]=2; echo ${m[@]} ${__proto__} ${constructor} $toString; constructor; __proto__; hasOwnProperty x',
  ],
  [
    'prototype names in tools',
    'echo \'{"__proto__":{"x":1},"constructor":2}\' | jq -c ".__proto__, .constructor, .toString, keys, (. * {__proto__: 1})"; awk \'BEGIN { a["__proto__"]=1; print a["constructor"], length(a) }\'; printf "%s" constructor; shopt -s __proto__; set -o constructor; kill -constructor 1; trap x __proto__',
  ],
];
