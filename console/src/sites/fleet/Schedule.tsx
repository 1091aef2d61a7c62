import { send, useGet, useOrg, type Schema } from '../../api';
import { Action, KeyValues, Loaded, Section, Time } from '../../ui';
import { PARTS, siteOptions } from './selection';

const SCHEDULE = '/v1/orgs/{org_id}/site-update-schedule';
const DAY = 86400;
const INTERVALS = [
  { value: '0', label: 'Off' },
  { value: '1', label: 'Daily' },
  { value: '7', label: 'On Sundays' },
];

export function Schedule({ sites }: { sites: Schema<'SiteVersions'>[] }) {
  const org = useOrg();
  const path = { org_id: org.org_id };
  const names = (ids: string[]) => sites.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
  return (
    <Loaded query={useGet(SCHEDULE, path)}>
      {(schedule) => {
        const days = String(schedule.every_seconds / DAY);
        const parts = PARTS.filter(({ value }) => schedule[value]);
        const edit = (
          <Action
            label="Edit schedule"
            submitLabel="Save"
            needs="developer"
            fields={{
              days: { label: 'Frequency', type: 'select', initial: days, options: INTERVALS },
              hour_utc: {
                label: 'Hour (UTC)',
                type: 'number',
                required: true,
                min: 0,
                max: 23,
                initial: String(schedule.hour_utc),
              },
              parts: { label: 'Update', type: 'checkboxes', options: PARTS, initial: parts.map(({ value }) => value) },
              excluded: {
                label: 'Excluded sites',
                type: 'checkboxes',
                options: siteOptions(sites),
                initial: schedule.excluded_site_ids,
              },
            }}
            command={(values) => [
              ['vt', 'sites', 'updates', 'schedule', '--every', values.days === '0' ? 'off' : `${values.days}d`],
              ['--hour', values.hour_utc, '--include', values.parts.join(',')],
              values.excluded.length > 0 ? ['--exclude', names(values.excluded).join(',')] : '--exclude-none',
              ['--org', org.name],
            ]}
            run={(values, key) => {
              const body = {
                every_seconds: Number(values.days) * DAY,
                hour_utc: Number(values.hour_utc),
                core: values.parts.includes('core'),
                plugins: values.parts.includes('plugins'),
                themes: values.parts.includes('themes'),
                excluded_site_ids: values.excluded,
              };
              return send('patch', SCHEDULE, path, { body, key });
            }}
          />
        );
        return (
          <Section title="Schedule" actions={edit}>
            {schedule.next_run_at ? (
              <KeyValues
                items={{
                  Frequency: `${INTERVALS.find(({ value }) => value === days)?.label} at ${String(schedule.hour_utc).padStart(2, '0')}:00 UTC`,
                  Updates: parts.map(({ label }) => label).join(', '),
                  'Excluded sites': names(schedule.excluded_site_ids).join(', ') || 'None',
                  'Next run': <Time value={schedule.next_run_at} />,
                }}
              />
            ) : (
              <p class="muted">No updates are scheduled.</p>
            )}
          </Section>
        );
      }}
    </Loaded>
  );
}
