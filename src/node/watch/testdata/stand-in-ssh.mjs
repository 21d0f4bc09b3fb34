// Stands in for `ssh HOST docker system dial-stdio`: joins its standard streams to the loopback port given with -p.
// The first argument is a file to which it appends the others.
import { appendFileSync } from 'node:fs';
import { connect } from 'node:net';

const [record, ...args] = process.argv.slice(2);
appendFileSync(record, `${args.join(' ')}\n`);
if (args.includes('stranger')) {
  console.error('Welcome\nstranger@manager1: Permission denied (publickey).');
  process.exit(255);
}
const socket = connect(Number(args[args.indexOf('-p') + 1]), '127.0.0.1');
process.stdin.pipe(socket).pipe(process.stdout);
socket.on('close', () => process.stdin.destroy());
