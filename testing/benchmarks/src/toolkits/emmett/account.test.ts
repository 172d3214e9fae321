import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  DeciderCommandHandler,
  DeciderSpecification,
  getInMemoryEventStore,
  type Command,
  type Event,
} from '@event-driven-io/emmett';

/** A bank account: domain, wiring and test. */
type AccountEvent = Event<'Deposited', { amount: number }> | Event<'Withdrawn', { amount: number }>;

type AccountCommand =
  Command<'Deposit', { amount: number }> | Command<'Withdraw', { amount: number }>;

const decide = ({ type, data: { amount } }: AccountCommand, balance: number): AccountEvent => {
  switch (type) {
    case 'Deposit':
      return { type: 'Deposited', data: { amount } };
    case 'Withdraw':
      if (amount > balance) throw new Error(`insufficient funds: the balance is ${balance}`);
      return { type: 'Withdrawn', data: { amount } };
  }
};

const evolve = (balance: number, { type, data: { amount } }: AccountEvent): number => {
  switch (type) {
    case 'Deposited':
      return balance + amount;
    case 'Withdrawn':
      return balance - amount;
  }
};

const account = { decide, evolve, initialState: () => 0 };

test('rejects an overdraft', () => {
  const given = DeciderSpecification.for(account)({ type: 'Deposited', data: { amount: 100 } });
  given
    .when({ type: 'Withdraw', data: { amount: 30 } })
    .then({ type: 'Withdrawn', data: { amount: 30 } });
  given
    .when({ type: 'Withdraw', data: { amount: 101 } })
    .thenThrows((error) => error.message === 'insufficient funds: the balance is 100');
});

test('stores events', async () => {
  const store = getInMemoryEventStore();
  const handle = DeciderCommandHandler(account);
  await handle(store, 'account-7', { type: 'Deposit', data: { amount: 100 } });
  const { newState } = await handle(store, 'account-7', { type: 'Withdraw', data: { amount: 30 } });
  assert.equal(newState, 70);
});
