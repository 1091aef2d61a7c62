import { expect, it } from 'vitest';
import { DESCRIPTIONS } from './descriptions';

it('describes every key of the reference', () => {
  expect(DESCRIPTIONS.size).toBeGreaterThan(100);
  expect([...DESCRIPTIONS].filter(([, { text }]) => !text)).toEqual([]);
  expect(DESCRIPTIONS.get('network.node_cooldown_days')?.text).toMatch(/^Has no effect: /);
  expect(DESCRIPTIONS.get('raft.desired_voters')).toEqual({
    text: 'The desired number of voting servers',
    values: '1 to 7',
  });
});
