import { send, useGet, type Schema } from '../../api';
import { SOURCES, TONES, UPLOAD_FIELDS } from '../../apps/network/certificateParts';
import { Action, capitalize, Empty, KeyValues, Loaded, Notice, Section, Status, Time } from '../../ui';

type Certificate = Schema<'WildcardCertificate'>;

const PATH = '/v1/wildcard-certificate';
const COMMAND = ['vt', 'certs', 'wildcard'];

/** Edges acknowledge a certificate without an event. */
const POLL_MS = 10_000;

export function WildcardCertificate() {
  const query = useGet(PATH, {}, { poll: POLL_MS });
  const { app_domain, certificate } = query.data ?? {};
  return (
    <Section
      title="Wildcard certificate"
      description="One certificate for all hostnames directly below the app domain."
      actions={
        query.data && <Actions certificate={certificate} disabled={!app_domain && 'Set edge.app_domain first.'} />
      }
    >
      <Loaded query={query}>
        {() =>
          certificate ? (
            <Details certificate={certificate} />
          ) : (
            <Empty icon="shield" title="No wildcard certificate">
              Each hostname gets a certificate of its own.
            </Empty>
          )
        }
      </Loaded>
    </Section>
  );
}

function Details({ certificate }: { certificate: Certificate }) {
  const { hostname, state, source, not_after, managed, edges, edges_current, detail, dns } = certificate;
  const [record] = dns.records;
  return (
    <>
      <KeyValues
        items={{
          Name: <span class="address">{hostname}</span>,
          Status: <Status value={state} tone={TONES[state]} />,
          Source: source ? SOURCES[source] : null,
          Expires: <Time value={not_after} />,
          Renewal: managed ? 'Automatic' : 'Manual',
          Edges: `${edges_current} of ${edges} serve it`,
          'DNS record': record && (
            <span class="mono">{`${record.name} ${record.type} ${record.value} (${record.status})`}</span>
          ),
        }}
      />
      {[detail, dns.detail].map(
        (text) =>
          text && (
            <Notice key={text} tone="warn">
              {capitalize(text)}
            </Notice>
          ),
      )}
    </>
  );
}

function Actions({ certificate, disabled }: { certificate?: Certificate; disabled: string | false }) {
  const verb = certificate?.managed ? 'renew' : 'manage';
  return (
    <>
      <Action
        label={verb === 'renew' ? 'Renew' : 'Manage automatically'}
        disabled={verb === 'manage' && disabled}
        description="Orders a certificate. The CA needs an NS record that this page then shows, and UDP port 53 of the edges."
        command={() => [...COMMAND, verb]}
        run={(_, key) => send('post', `${PATH}/${verb}`, {}, { key })}
      />
      <Action
        label="Upload"
        title="Upload a wildcard certificate"
        wide
        disabled={disabled}
        description="An uploaded certificate is not renewed automatically."
        fields={UPLOAD_FIELDS}
        command={() => [...COMMAND, 'upload', '--cert', 'cert.pem', '--key', 'key.pem']}
        run={(body, key) => send('put', PATH, {}, { body, key })}
      />
      {certificate && (
        <Action
          label="Delete"
          title="Delete the wildcard certificate"
          variant="danger"
          confirm={certificate.hostname}
          description="Its hostnames have no HTTPS until each gets a certificate of its own."
          command={() => [...COMMAND, 'delete']}
          run={(_, key) => send('delete', PATH, {}, { key })}
        />
      )}
    </>
  );
}
