// A backup policy in tables and forms.
import type { Schema } from '../api';
import { invalidField } from '../api/problem';
import { intervalText } from '../cluster/vms/schedule';

export type Policy = Schema<'BackupPolicy'>;

const DAY = 86_400;
const UNIT_SECONDS: Record<string, number> = { d: DAY, h: 3600, m: 60, s: 1 };

/** The form fields, by the field of the API. `unit` is the number of seconds that 1 stands for, if it is a duration. */
const SETTINGS = {
  every_seconds: { flag: '--every', label: 'Back up every', hint: 'Such as 6h or 7d, or off', unit: 1 },
  hour_utc: { flag: '--hour', label: 'Hour in UTC', hint: '0 to 23', unit: 0 },
  keep_last: { flag: '--keep', label: 'Number of backups to retain', hint: '1 to 1000', unit: 0 },
  keep_days: { flag: '--keep-for', label: 'Retain for', hint: 'Such as 30d', unit: DAY },
  retry_seconds: { flag: '--retry-after', label: 'Retry after', hint: 'Such as 10m', unit: 1 },
  drill_every_days: { flag: '--drill-every', label: 'Drill every', hint: 'Such as 30d, or off', unit: DAY },
} as const;

type Name = keyof typeof SETTINGS;
type Values = Record<Name, string>;

const NAMES = Object.keys(SETTINGS) as Name[];

function text(policy: Policy, name: Name): string {
  const value = policy[name];
  const { unit } = SETTINGS[name];
  if (value === undefined) return '';
  if (unit === 0) return String(value);
  return value === 0 ? 'off' : intervalText(value * unit);
}

function parse(name: Name, typed: string): number | null {
  const { unit, hint } = SETTINGS[name];
  if (typed === '') return null;
  if (unit !== 0 && typed === 'off') return 0;
  const [, count, suffix = ''] = /^(\d{1,9})([dhms]?)$/.exec(typed) ?? [];
  const value = unit === 0 ? Number(typed) : (Number(count) * (UNIT_SECONDS[suffix] ?? NaN)) / unit;
  if (!Number.isInteger(value)) throw invalidField(`/${name}`, `is not valid. ${hint}`);
  return value;
}

/** Only changed fields are sent, so that the others keep following their defaults. */
const changed = (values: Values, policy: Policy) => NAMES.filter((name) => values[name] !== text(policy, name));

export function policyFields(policy: Policy) {
  const fields = NAMES.map((name) => {
    const { label, hint } = SETTINGS[name];
    return [name, { label, hint, initial: text(policy, name), placeholder: 'Default' }];
  });
  return Object.fromEntries(fields) as Record<Name, { label: string; hint: string; initial: string }>;
}

export function policyFlags(values: Values, policy: Policy): string[] {
  return changed(values, policy).flatMap((name) => [SETTINGS[name].flag, values[name] || 'default']);
}

export function policyPatch(values: Values, policy: Policy): Partial<Record<Name, number | null>> {
  return Object.fromEntries(changed(values, policy).map((name) => [name, parse(name, values[name])]));
}

export function describeSchedule({ every_seconds, hour_utc }: Policy): string {
  if (every_seconds === 0) return 'Off';
  const hour = hour_utc === undefined || every_seconds <= 3600 ? '' : ` at ${hour_utc}:00 UTC`;
  return `Every ${intervalText(every_seconds)}${hour}`;
}

export function describeRetention({ keep_last, keep_days }: Policy): string {
  const limits = [keep_last && `Last ${keep_last}`, keep_days && `${keep_days} days`].filter(Boolean);
  return limits.join(', ') || 'All';
}
