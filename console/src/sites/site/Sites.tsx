import { Link } from 'wouter-preact';
import { hasOnlyParts, orgHref, send, useGet, useOrg } from '../../api';
import { Button, Empty, Loaded, Page, plural, Stat, Table, Time } from '../../ui';
import { useEnvs, useHosts, useSiteSettings } from '../context';
import { JobAction } from '../jobs/JobAction';
import { siteHref } from '../names';
import { EnvState, HostLink, SiteUrl } from '../parts';
import { optional } from '../values';
import { domainField } from './envActions';
import { UptimeStatus } from './uptime';

export default function Sites() {
  const org = useOrg();
  const { data: envs, error } = useEnvs();
  const noHosts = useHosts().data?.every((host) => !host.provisioned_at);
  return (
    <Page title="Sites" actions={!hasOnlyParts(org) && <CreateSite />}>
      <Cards />
      <Table
        label="Sites"
        rows={{ data: envs?.filter((env) => env.kind === 'production'), error }}
        rowKey={(env) => env.id}
        search={(env) => `${env.site_name} ${env.url}`}
        columns={[
          {
            header: 'Name',
            cell: (env) => <Link href={siteHref(org, env.site_name)}>{env.site_name}</Link>,
            sort: (env) => env.site_name,
          },
          { header: 'Production', cell: (env) => <EnvState env={env} />, sort: (env) => env.state },
          { header: 'Uptime', cell: (env) => <UptimeStatus env={env} /> },
          { header: 'URL', cell: (env) => <SiteUrl env={env} /> },
          { header: 'Host', cell: (env) => <HostLink id={env.host_id} /> },
          { header: 'Environments', cell: (env) => envs?.filter(({ site_id }) => site_id === env.site_id).length },
          { header: 'Created', cell: (env) => <Time value={env.created_at} />, sort: (env) => env.created_at },
        ]}
        empty={
          <Empty
            icon="globe"
            title="No sites"
            action={noHosts && <Button href={orgHref(org, '/site-hosts')}>Set up a site host</Button>}
          >
            A site is a WordPress installation on a site host. To move an existing site here, create one and import it.
          </Empty>
        }
      />
    </Page>
  );
}

function Cards() {
  const org = useOrg();
  const link = (path: string, text: string) => <Link href={orgHref(org, path)}>{text}</Link>;
  return (
    <Loaded query={useGet('/v1/orgs/{org_id}/site-overview', { org_id: org.org_id })}>
      {(counts) => (
        <div class="grid">
          <Stat label="Running jobs" value={counts.running_jobs}>
            {link('/jobs?status=running', 'Show running')}
          </Stat>
          <Stat label="Queued jobs" value={counts.queued_jobs}>
            {link('/jobs?status=queued', 'Show queued')}
          </Stat>
          {!hasOnlyParts(org) && (
            <Stat label="Active hosts" value={counts.active_hosts}>
              {link('/site-hosts', `of ${plural(counts.hosts, 'host')}`)}
            </Stat>
          )}
          <Stat label="Sites" value={counts.sites}>
            {`${counts.failed_sites} failed`}
          </Stat>
        </div>
      )}
    </Loaded>
  );
}

function CreateSite() {
  const { org_id } = useOrg();
  const hosts = useHosts().data?.filter((host) => host.provisioned_at);
  const settings = useSiteSettings().data;
  return (
    <JobAction
      label="Create site"
      variant="primary"
      icon="plus"
      disabled={hosts?.length === 0 && 'Register and provision a site host first'}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        host_id: {
          label: 'Host',
          type: 'select',
          options: (hosts ?? []).map(({ id, name }) => ({ value: id, label: name })),
        },
        domain: domainField(settings),
        title: { label: 'Title', placeholder: 'The name' },
        admin_user: { label: 'Administrator', placeholder: 'admin' },
        admin_email: { label: "Administrator's email", type: 'email', placeholder: 'Your address' },
        wordpress_version: { label: 'WordPress version', placeholder: 'The latest release' },
      }}
      command={(values) => [
        'vt',
        'sites',
        'create',
        values.name || 'NAME',
        ['--host', hosts?.find(({ id }) => id === values.host_id)?.name ?? 'HOST'],
        values.domain && ['--domain', values.domain],
        values.title && ['--title', values.title],
        values.admin_user && ['--admin-user', values.admin_user],
        values.admin_email && ['--admin-email', values.admin_email],
        values.wordpress_version && ['--wordpress-version', values.wordpress_version],
      ]}
      run={(values, key) => {
        const body = {
          name: values.name,
          host_id: optional(values.host_id),
          domain: optional(values.domain),
          title: optional(values.title),
          admin_user: optional(values.admin_user),
          admin_email: optional(values.admin_email),
          wordpress_version: optional(values.wordpress_version),
        };
        return send('post', '/v1/orgs/{org_id}/sites', { org_id }, { body, key });
      }}
    />
  );
}
