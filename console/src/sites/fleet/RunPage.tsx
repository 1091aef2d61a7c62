import { Link, useParams } from 'wouter-preact';
import { orgHref, send, useGet, useOrg } from '../../api';
import { Action, KeyValues, Loaded, Page, Status, Table, Time, type Tone } from '../../ui';
import { jobHref, siteHref } from '../names';
import { details, RUNS, summarize, type Entry } from './runs';

const RUN = `${RUNS}/{site_update_run_id}` as const;

const TONES: Partial<Record<Entry['status'], Tone>> = {
  updated: 'good',
  updating: 'info',
  waiting: 'neutral',
  reverted: 'warn',
  skipped: 'warn',
};

export default function RunPage() {
  const org = useOrg();
  const { id = '' } = useParams<{ id?: string }>();
  const path = { org_id: org.org_id, site_update_run_id: id };
  const cancel = (
    <Action
      label="Cancel run"
      description="No further site is updated. The updates that have started are completed."
      needs="developer"
      danger
      command={() => ['vt', 'sites', 'updates', 'runs', 'cancel', id, '--org', org.name]}
      run={(_, key) => send('post', `${RUN}/cancel`, path, { body: {}, key })}
    />
  );
  return (
    <Loaded query={useGet(RUN, path)}>
      {(run) => (
        <Page
          title="Update run"
          crumbs={[{ label: 'Updates', href: orgHref(org, '/site-updates') }]}
          badge={<Status value={run.status} />}
          actions={run.status === 'running' && !run.cancel_requested && cancel}
        >
          <KeyValues
            items={{
              Result: summarize(run.sites),
              [run.scheduled ? 'Started by the schedule' : 'Started']: <Time value={run.created_at} />,
              Finished: run.finished_at && <Time value={run.finished_at} />,
              'Report expires': run.expires_at && <Time value={run.expires_at} />,
            }}
          />
          <Table
            label="Sites"
            rows={{ data: run.sites, error: null }}
            rowKey={(site) => site.site_env_id}
            columns={[
              {
                header: 'Site',
                cell: (site) => <Link href={siteHref(org, site.name)}>{site.name}</Link>,
                sort: (site) => site.name,
              },
              {
                header: 'Result',
                cell: (site) => <Status value={site.status} tone={TONES[site.status]} />,
                sort: (site) => site.status,
              },
              { header: 'Details', cell: (site) => details(site).map((line) => <div key={line}>{line}</div>) },
              { header: 'Job', cell: (site) => site.job_id && <Link href={jobHref(org, site.job_id)}>Log</Link> },
            ]}
            empty="No sites"
          />
        </Page>
      )}
    </Loaded>
  );
}
