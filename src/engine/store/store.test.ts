import { expect, test } from 'vitest';
import { testService, testTask } from '../../testing/fixtures/manager/test-objects.ts';
import { Random, seedStream } from '../kernel/random.ts';
import { initialStore, Store, type StoreReader, Transaction } from './store.ts';

const SERVICES = [testService('web'), testService('db')];
const SLOTS = 3;

function expectIndexesToMatchTable(reader: StoreReader): void {
  for (const { id } of SERVICES) {
    const tasks = [...reader.all('task')].filter((task) => task.serviceId === id);
    expect(reader.tasksOfService(id)).toEqual(tasks);
    for (let slot = 0; slot < SLOTS; slot++)
      expect(reader.tasksOfSlot(id, slot)).toEqual(tasks.filter((task) => task.slot === slot));
  }
}

test.each([1, 2, 3])(
  'the lists by service and slot equal a scan of all tasks, and those by node survive a copy (seed %i)',
  (seed) => {
    const random = new Random(seedStream(seed, 'store'));
    const store = new Store(initialStore());
    let saved = store.save();
    for (let index = 1; index <= 60; index++) {
      const transaction = new Transaction(store, index);
      for (let write = 0; write < 4; write++) {
        const tasks = [...transaction.all('task')];
        const task = tasks[random.int(tasks.length + 3)];
        const service = SERVICES[random.int(SERVICES.length)]!;
        if (!task)
          transaction.create(
            testTask(`t${index}.${write}`, service, { slot: random.int(SLOTS), nodeId: write ? '' : 'n0' }),
          );
        else if (random.chance(0.5)) transaction.remove('task', task.id);
        else transaction.update({ ...task, nodeId: `n${random.int(2)}` });
        expectIndexesToMatchTable(transaction);
      }
      store.apply(transaction.changes(), index);
      if (index % 20 === 10) saved = store.save();
      if (index % 20 === 0) store.restore(saved);
      expectIndexesToMatchTable(store);
      const copy = new Store(structuredClone(store.state));
      for (const node of ['n0', 'n1']) expect(copy.tasksOfNode(node)).toEqual(store.tasksOfNode(node));
    }
  },
);
