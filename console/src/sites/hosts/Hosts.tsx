import { Link, useLocation } from 'wouter-preact';
import { send, useOrg } from '../../api';
import { Action, Empty, Page, plural, Status, Table, Time } from '../../ui';
import { useHosts } from '../context';
import { hostHref } from '../names';
import { endpointBody, endpointFields, endpointFlags } from './fields';

export default function Hosts() {
  const org = useOrg();
  const [, navigate] = useLocation();
  const register = (
    <Action
      label="Register host"
      variant="primary"
      icon="plus"
      needs="admin"
      description="vt creates an SSH key for the host. The next page shows how to install it."
      fields={{ name: { label: 'Name', required: true, codes: ['name_taken'] }, ...endpointFields() }}
      command={(values) => [
        'vt',
        'sites',
        'hosts',
        'add',
        values.name || 'NAME',
        endpointFlags(values),
        '--org',
        org.name,
      ]}
      run={(values, key) => {
        const body = { name: values.name, ...endpointBody(values) };
        return send('post', '/v1/orgs/{org_id}/site-hosts', { org_id: org.org_id }, { body, key });
      }}
      onDone={({ resource }) => resource && navigate(hostHref(org, resource.id))}
    />
  );
  return (
    <Page title="Site hosts" actions={register}>
      <Table
        label="Site hosts"
        rows={useHosts()}
        rowKey={(host) => host.id}
        search={(host) => `${host.name} ${host.address}`}
        columns={[
          {
            header: 'Name',
            cell: (host) => <Link href={hostHref(org, host.id)}>{host.name}</Link>,
            sort: (host) => host.name,
          },
          { header: 'Status', cell: (host) => <Status value={host.status} /> },
          { header: 'Address', cell: (host) => host.address },
          {
            header: 'Findings',
            cell: ({ findings, checked_at }) =>
              findings.length > 0 ? (
                <Status value={plural(findings.length, 'problem')} tone="warn" />
              ) : (
                checked_at && 'None'
              ),
          },
          { header: 'Checked', cell: (host) => <Time value={host.checked_at} /> },
        ]}
        empty={
          <Empty icon="server" title="No site hosts">
            A site host is a Debian 12+ or Ubuntu 24.04+ machine with SSH and systemd.
          </Empty>
        }
      />
    </Page>
  );
}
