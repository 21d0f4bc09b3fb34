import { expect, it } from 'vitest';
import { Visited } from '../../../../testing/fixtures/visited.ts';
import { briefRemarkOn, remarksOn } from './remarks.ts';
import { stoppedServices } from './use-visitors.ts';

async function visited(scenario: string) {
  const user = new Visited(scenario);
  await user.wait(20);
  const context = () => ({ stopped: stoppedServices(user.world.snapshot(), user.applications[0]!) });
  return {
    user,
    remarks: () => remarksOn(user.applications[0]!, context()).map(({ text }) => text),
    brief: () => briefRemarkOn(user.applications[0]!, context()).text,
  };
}

it.each(['demo_api-gateway', 'demo_invoices'])('does not say that the shop works once %s has died', async (service) => {
  const { user, remarks } = await visited('microservices');
  expect(remarks()).toEqual(['The shop works', 'Invoicing works']);
  user.powerOff(user.containerOf(service)!.host);
  expect(remarks()).toEqual(['The shop worked last time', 'Invoicing worked last time']);
  for (let step = 0; step < 50; step++) {
    await user.wait(0.2);
    expect(remarks().join()).not.toContain('works');
  }
});

it('still says that a visit works if it does not use the service that has died', async () => {
  const { user, remarks, brief } = await visited('voting-app');
  user.powerOff(user.containerOf('db')!.host);
  expect(remarks()).toEqual(['The result page worked last time', 'Voting works']);
  expect(brief()).toBe('The result page worked last time');
});

it('says that a visit works again once it has done without a removed service', async () => {
  const { user } = await visited('voting-app');
  const snapshot = user.world.snapshot();
  const withoutRedis = { ...snapshot, services: snapshot.services.filter(({ name }) => name !== 'redis') };
  const application = user.applications[0]!;
  expect(stoppedServices(withoutRedis, application)).toEqual(['vote']);
  const answer = { ...application.answer!, at: snapshot.now + 10e6 };
  expect(stoppedServices(withoutRedis, { ...application, answer })).toEqual([]);
});
