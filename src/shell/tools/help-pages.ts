/**
 * The pages for `NAME --help` and `man NAME`. Each has a usage line, a one-sentence description and a line for each
 * common option, such as `-i  in any case`.
 */
const PAGES = `
awk [-F SEPARATOR] [-v NAME=VALUE] PROGRAM [FILE]...
Runs a program on each line that matches its patterns.
-F SEPARATOR  what parts fields, instead of blanks
-v NAME=VALUE  a variable of the program
-f FILE  the program is in a file

base64 [OPTION]... [FILE]
Writes bytes as text that goes through anywhere.
-d  the other way round
-w COLUMNS  where lines are broken (76); 0: nowhere

cat [OPTION]... [FILE]...
Prints files one after the other.
-n  with numbers of lines
-A  with signs for what cannot be seen

cp [OPTION]... SOURCE... TARGET
Copies files.
-r  folders, too
-v  says what it does

cut OPTION... [FILE]...
Prints parts of each line.
-d SIGN  what parts fields, instead of a tab
-f LIST  fields: 1,3-5
-c LIST  characters: 1-10

date [OPTION]... [+FORMAT]
Prints the time: date +%H:%M:%S
-u  in UTC
-d TEXT  another time than now: yesterday, @0

df [OPTION]... [FILE]...
Says how much of the disks is used.
-h  sizes for people
-T  with the kinds of file systems

env [OPTION]... [NAME=VALUE]... [COMMAND [ARGUMENT]...]
Runs a command in a changed environment, or prints the environment.
-i  begins with an empty one
-u NAME  without this variable

find [FOLDER]... [EXPRESSION]
Finds files by what is true of them: -name PATTERN, -type f, -size +1k, -newer FILE; -exec COMMAND {} \\; does something with each.

free [OPTION]...
Says how much memory is used.
-h  sizes for people
-m  in MiB

grep [OPTION]... PATTERN [FILE]...
Prints lines that match.
-i  in any case
-v  those that do not match
-c  only how many
-n  with numbers of lines
-o  only what matches
-w  whole words
-x  whole lines
-q  nothing: the exit status says it
-l  only names of files
-r  all files in folders
-E  extended expressions: a|b, a+
-F  no expression, but plain text
-A LINES  also lines after it
-B LINES  also lines before it
-C LINES  also lines around it

head [OPTION]... [FILE]...
Prints the first ten lines.
-n LINES  so many; -5: all but the last five
-c BYTES  so many bytes

history [NUMBER]
Lists the command lines that were typed, on all hosts. !NUMBER runs one again, !! the last.
-c  forgets them

hostname [OPTION]
Prints the name of this host.
-i  its address

jq [OPTION]... FILTER [FILE]...
Takes JSON apart: jq '.[0].Spec.Name'
-r  texts without quotes
-c  each value on one line
-s  all values as one list
-n  reads nothing
-S  keys in order

ls [OPTION]... [FILE]...
Lists files.
-l  with size and time
-a  hidden ones, too
-t  the newest first
-r  in the other order
-h  sizes for people
-R  with what is in folders
-1  one on each line

man NAME
Shows the help of a command.

mkdir [OPTION]... FOLDER...
Makes folders.
-p  with those above them; one that is there is no error
-v  says what it does

mv [OPTION]... SOURCE... TARGET
Moves files, or gives them another name.
-n  never over a file that is there
-v  says what it does

openssl COMMAND
Makes random bytes, checksums and simulated certificates: openssl rand -hex 16, openssl dgst -sha256 FILE, genrsa, req, x509

printf FORMAT [ARGUMENT]...
Prints arguments as the format says: printf '%-10s %3d\\n' web 2

ps [OPTION]...
Lists processes of this host.
-e  all
-f  with more of each

rm [OPTION]... FILE...
Removes files.
-r  folders with all that is in them
-f  what is not there is no error
-v  says what it does

sed [OPTION]... SCRIPT [FILE]...
Changes lines: sed 's/old/new/g'
-i  in the file itself
-n  prints only what the script prints
-E  extended expressions
-e SCRIPT  one of several scripts

seq [OPTION]... [FIRST [STEP]] LAST
Counts.
-s TEXT  what stands between numbers, instead of a new line
-w  all as wide as the widest

sleep NUMBER[smhd]...
Waits, in the time of this world.

sort [OPTION]... [FILE]...
Puts lines in order.
-n  by number
-r  in the other order
-u  each once
-k FIELDS  by these: 2, 2,3n
-t SIGN  what parts fields, instead of blanks
-h  by sizes such as 2K and 1G
-V  by version

tail [OPTION]... [FILE]...
Prints the last ten lines.
-n LINES  so many; +5: from the fifth on
-f  and what is added later

tee [OPTION]... [FILE]...
Passes its input on, and writes it to files.
-a  at their ends

touch [OPTION]... FILE...
Makes empty files, or makes files new.
-d TEXT  as if it had been changed at this time
-c  makes none

tr [OPTION]... SIGNS [SIGNS]
Replaces characters: tr a-z A-Z
-d  removes them
-s  makes one of several in a row

uniq [OPTION]... [INPUT [OUTPUT]]
Leaves out lines that are like the one before.
-c  with how many there were
-d  only those that come again
-u  only those that do not

watch [OPTION]... COMMAND
Runs a command again and again, and shows what it says. Ctrl-C ends it.
-n SECONDS  how often (2)
-d  marks what has changed
-t  without the line on top

wc [OPTION]... [FILE]...
Counts lines, words and bytes.
-l  lines alone
-w  words alone
-c  bytes alone

which NAME...
Says where commands are.

whoami
Prints who you are.

xargs [OPTION]... [COMMAND [ARGUMENT]...]
Runs a command with words from its input: docker ps -q | xargs docker stop
-n NUMBER  so many words at a time
-I TEXT  puts the word where this text stands
-r  does nothing if there are none
-t  says what it runs
`;

/** By name. */
const pages: ReadonlyMap<string, string> = new Map(
  PAGES.trim()
    .split('\n\n')
    .map((page) => [/^\S+/.exec(page)![0], layOut(page)]),
);

/** Returns a tool's page, or undefined if it has none. */
export function helpPage(name: string): string | undefined {
  return pages.get(name);
}

/** Tools that have a page. */
export function helpTopics(): string[] {
  return [...pages.keys()];
}

function layOut(page: string): string {
  const [usage, purpose, ...options] = page.split('\n');
  const rows = options.map((line) => line.split(/ {2}(.*)/) as [string, string]);
  const width = Math.max(0, ...rows.map(([option]) => option.length)) + 2;
  const list = rows.map(([option, meaning]) => `  ${option.padEnd(width)}${meaning}\n`).join('');
  return `Usage: ${usage}\n${purpose}\n${list === '' ? '' : `\n${list}`}`;
}
