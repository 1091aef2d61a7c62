import { envFlags, send, useList, type Schema } from '../../api';
import { Action, capitalize, Empty, Notice, Section, Table, Time } from '../../ui';
import { SOURCES, TONES, UPLOAD_FIELDS } from './certificateParts';
import { envPath, guarded, type EnvProps } from '../context';
import { State } from '../parts';

type Certificate = Schema<'Certificate'>;

/** The result of the DNS check changes without events. */
const POLL_MS = 10_000;

export function Certificates({ context }: EnvProps) {
  const certificates = useList('/v1/orgs/{org_id}/envs/{env_id}/certificates', envPath(context), { poll: POLL_MS });
  const misconfigured = certificates.data?.filter(({ dns }) => dns.status !== 'ok' && dns.status !== 'unchecked');
  return (
    <Section title="Certificates">
      <Table
        label="Certificates"
        rows={certificates}
        rowKey={(certificate) => certificate.id}
        columns={[
          { header: 'Hostname', cell: ({ hostname }) => <span class="address">{hostname}</span> },
          { header: 'Status', cell: (row) => <State value={row.state} tone={TONES[row.state]} of={row} /> },
          {
            header: 'Source',
            cell: ({ source, issuer, covered_by }) => (
              <span title={issuer}>{covered_by ?? (source ? SOURCES[source] : '–')}</span>
            ),
          },
          { header: 'Expires', cell: (row) => <Time value={row.not_after} /> },
          { header: 'Renewal', cell: renewal },
          { header: '', cell: (row) => <CertificateActions context={context} certificate={row} /> },
        ]}
        empty={
          <Empty icon="shield" title="No certificates">
            Each HTTPS route gets a certificate automatically.
          </Empty>
        }
      />
      {misconfigured?.map(({ id, hostname, dns }) => (
        <Notice key={id} tone="warn">
          <p>{capitalize(dns.detail ?? `the DNS records of ${hostname} do not point to the edges`)}</p>
          {dns.records.map(({ type, name, value, status }) => (
            <p key={type + value} class="mono">{`${name} ${type} ${value} (${status})`}</p>
          ))}
        </Notice>
      ))}
    </Section>
  );
}

function renewal({ managed, covered_by }: Certificate): string {
  if (covered_by) return 'With the wildcard';
  return managed ? 'Automatic' : 'Manual';
}

function CertificateActions({ context, certificate }: EnvProps & { certificate: Certificate }) {
  const { hostname, managed, covered_by } = certificate;
  const path = { ...envPath(context), hostname };
  const verb = managed ? 'renew' : 'manage';
  return (
    <>
      <Action
        label={managed ? 'Renew' : 'Manage automatically'}
        small
        disabled={covered_by && `An operator renews the certificate for ${covered_by}.`}
        needs={managed ? 'developer' : guarded(context)}
        description={`Requests a new certificate for ${hostname}. The current one is served until it is issued.`}
        command={() => ['vt', 'certs', verb, hostname, envFlags(context)]}
        run={(_, key) => send('post', `/v1/orgs/{org_id}/envs/{env_id}/certificates/{hostname}/${verb}`, path, { key })}
      />
      <Action
        label="Upload"
        title={`Upload a certificate for ${hostname}`}
        small
        wide
        needs={guarded(context)}
        description="An uploaded certificate is not renewed automatically."
        fields={UPLOAD_FIELDS}
        command={() => ['vt', 'certs', 'upload', hostname, '--cert', 'cert.pem', '--key', 'key.pem', envFlags(context)]}
        run={(body, key) => send('put', '/v1/orgs/{org_id}/envs/{env_id}/certificates/{hostname}', path, { body, key })}
      />
    </>
  );
}
