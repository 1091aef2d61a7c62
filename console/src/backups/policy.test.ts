import { expect, test } from 'vitest';
import { describeRetention, describeSchedule, policyFields, policyFlags, policyPatch } from './policy';

const policy = { every_seconds: 86_400, hour_utc: 0, keep_last: 14, retry_seconds: 600, drill_every_days: 30 };
const unchanged = {
  every_seconds: '1d',
  hour_utc: '0',
  keep_last: '14',
  keep_days: '',
  retry_seconds: '10m',
  drill_every_days: '30d',
};

test('shows the active policy', () => {
  const initial = Object.entries(policyFields(policy)).map(([name, field]) => [name, field.initial]);
  expect(Object.fromEntries(initial)).toEqual(unchanged);
  expect(describeSchedule(policy)).toBe('Every 1d at 0:00 UTC');
  expect(describeRetention({ ...policy, keep_days: 7 })).toBe('Last 14, 7 days');
});

test('sends only changed fields, and resets an empty one', () => {
  const values = { ...unchanged, every_seconds: '6h', keep_last: '', drill_every_days: 'off' };
  expect(policyPatch(values, policy)).toEqual({ every_seconds: 21_600, keep_last: null, drill_every_days: 0 });
  expect(policyFlags(values, policy).join(' ')).toBe('--every 6h --keep default --drill-every off');
});

test.each([{ keep_days: '36h' }, { every_seconds: '6' }, { keep_last: 'all' }])('refuses %o', (invalid) => {
  expect(() => policyPatch({ ...unchanged, ...invalid }, policy)).toThrow();
});
