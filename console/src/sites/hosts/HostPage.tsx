import { useLocation, useParams } from 'wouter-preact';
import { orgHref, send, useGet, useOrg, type Schema } from '../../api';
import { Action, Copyable, KeyValues, Loaded, Notice, Page, Section, shellLine, Status, Time } from '../../ui';
import { JobAction } from '../jobs/JobAction';
import { JobTable } from '../jobs/parts';
import { Finding } from '../parts';
import { optional } from '../values';
import { endpointBody, endpointFields, endpointFlags } from './fields';
import { Recovery } from './Recovery';

const HOST = '/v1/orgs/{org_id}/site-hosts/{site_host_id}';

interface Props {
  host: Schema<'SiteHost'>;
}

export default function HostPage() {
  const org = useOrg();
  const { id = '' } = useParams<{ id?: string }>();
  return (
    <Loaded query={useGet(HOST, { org_id: org.org_id, site_host_id: id })}>
      {(host) => (
        <Page
          title={host.name}
          crumbs={[{ label: 'Site hosts', href: orgHref(org, '/site-hosts') }]}
          badge={<Status value={host.status} />}
          actions={<Actions host={host} />}
        >
          {host.findings.map((finding) => (
            <Finding key={finding.code + finding.message} tone="warn" {...finding} />
          ))}
          {host.checked_at && host.findings.length === 0 && host.status === 'active' && (
            <Notice tone="good">The latest check found no problems.</Notice>
          )}
          <Section title="SSH key" description={`To let vt log in, run this on the host as ${host.ssh_user}.`}>
            <Copyable
              label="Copy command"
              text={`mkdir -p ~/.ssh && ${shellLine(['echo', host.public_key])} >> ~/.ssh/authorized_keys`}
            />
          </Section>
          <KeyValues
            items={{
              Address: host.address,
              SSH: `${host.ssh_user}, port ${host.ssh_port}`,
              'Host key': host.host_key ? <span class="mono">{host.host_key}</span> : 'Pinned at the first contact',
              'PHP offered': host.php?.offered.join(', '),
              'PHP installed': host.php?.installed.join(', '),
              Checked: <Time value={host.checked_at} />,
              Provisioned: <Time value={host.provisioned_at} />,
            }}
          />
          <Recovery host={host} />
          <Section title="Recent jobs">
            <JobTable query={{ host_id: host.id }} />
          </Section>
        </Page>
      )}
    </Loaded>
  );
}

function Actions({ host }: Props) {
  const org = useOrg();
  const [, navigate] = useLocation();
  const path = { org_id: host.org_id, site_host_id: host.id };
  const target = [host.name, '--org', org.name];
  return (
    <>
      <Action
        label="Delete"
        title={`Delete ${host.name}`}
        description="vt forgets the host and changes nothing on it. The host must have no sites."
        variant="danger"
        needs="admin"
        confirm={host.name}
        command={() => ['vt', 'sites', 'hosts', 'remove', target]}
        run={(_, key) => send('delete', HOST, path, { key })}
        onDone={() => navigate(orgHref(org, '/site-hosts'))}
      />
      <Action
        label="Edit"
        title={`Edit ${host.name}`}
        submitLabel="Save"
        needs="admin"
        fields={endpointFields(host)}
        command={(values) => ['vt', 'sites', 'hosts', 'update', target, endpointFlags(values)]}
        run={(values, key) => send('patch', HOST, path, { body: endpointBody(values), key })}
      />
      <Action
        label="Check"
        title={`Check ${host.name}`}
        description="Connects to the host and checks its access, operating system, disk and clock."
        needs="admin"
        fields={{
          accept_host_key: {
            label: 'Fingerprint of the new host key',
            placeholder: 'SHA256:…',
            hint: 'Enter it only after you have verified it on the host.',
            mono: true,
            hidden: !host.findings.some(({ code }) => code === 'host_key_changed'),
          },
        }}
        command={({ accept_host_key: key }) => [
          'vt',
          'sites',
          'hosts',
          'check',
          target,
          key && ['--accept-host-key', key],
        ]}
        run={({ accept_host_key }, key) =>
          send('post', `${HOST}/check`, path, { body: { accept_host_key: optional(accept_host_key) }, key })
        }
      />
      <JobAction
        label="Provision"
        title={`Provision ${host.name}`}
        description="Installs and configures nginx, PHP, MariaDB, Redis and a firewall, and disables SSH passwords. A second run changes nothing."
        variant="primary"
        needs="admin"
        command={() => ['vt', 'sites', 'hosts', 'provision', host.name]}
        run={(_, key) => send('post', `${HOST}/provision`, path, { body: {}, key })}
      />
    </>
  );
}
