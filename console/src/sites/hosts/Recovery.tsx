import { useLocation } from 'wouter-preact';
import { orgHref, send, useGet, useOrg, type Schema } from '../../api';
import { Action, Empty, Section, Table, Time } from '../../ui';
import { useHosts } from '../context';

/** Lists the environments of a host with the backups that a recovery would restore. */
export function Recovery({ host }: { host: Schema<'SiteHost'> }) {
  const { org_id, id: site_host_id } = host;
  const { data, error } = useGet('/v1/orgs/{org_id}/site-hosts/{site_host_id}/recovery', { org_id, site_host_id });
  return (
    <Section
      title="Sites"
      description="If the host is lost, these backups are restored. A copy without one is created again from its source."
      actions={<Recover host={host} sources={data?.environments ?? []} />}
    >
      <Table
        label="Sites"
        rows={{ data: data?.environments, error }}
        rowKey={(source) => source.target}
        columns={[
          { header: 'Environment', cell: (source) => source.target },
          { header: 'Database backup', cell: (source) => taken(source.database_taken_at) },
          { header: 'Files backup', cell: (source) => taken(source.files_taken_at) },
        ]}
        empty={<Empty icon="globe" title="No sites" />}
      />
    </Section>
  );
}

const taken = (time: string | undefined) => (time ? <Time value={time} /> : 'None');

function Recover({ host, sources }: { host: Schema<'SiteHost'>; sources: Schema<'SiteRecoverySource'>[] }) {
  const org = useOrg();
  const [, navigate] = useLocation();
  const { org_id } = host;
  const targets = useHosts().data?.filter(({ status }) => status === 'active') ?? [];
  const sites = sources.filter((source) => source.kind === 'production' && source.database_taken_at && !source.job_id);
  return (
    <Action
      label="Recover"
      title={`Recover the sites of ${host.name}`}
      description={`Restores ${sites.map(({ target }) => target).join(', ')}. What they have stored since their backups is not recovered. Afterwards, point their DNS records at the new host.`}
      needs="admin"
      small
      confirm={host.name}
      disabled={
        (sites.length === 0 && 'No site has a backup to recover from') || (targets.length === 0 && 'No host is active')
      }
      fields={{
        host_id: {
          label: 'Restore on',
          type: 'select',
          hint: 'Another host, or this one after it was reinstalled and provisioned.',
          options: targets.map(({ id, name }) => ({ value: id, label: name })),
        },
      }}
      command={({ host_id }) => [
        ['vt', 'sites', 'hosts', 'recover', host.name],
        ['--to', targets.find(({ id }) => id === host_id)?.name],
        ['--wait', '--org', org.name],
      ]}
      run={async (body, key) => {
        let response;
        for (const { site_id } of sites) {
          const options = { body, key: `${key}.${site_id}` };
          response = await send('post', '/v1/orgs/{org_id}/sites/{site_id}/recover', { org_id, site_id }, options);
        }
        return response;
      }}
      onDone={() => navigate(orgHref(org, '/jobs'))}
    />
  );
}
