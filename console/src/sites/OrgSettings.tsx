import { useState } from 'preact/hooks';
import { invalidField, queryClient, send, useDenial, useOrg, type Body, type Schema } from '../api';
import { Form, KeyValues, lines, Loaded, Page, Receipt, Section, toast, type Words } from '../ui';
import { useSiteSettings } from './context';

type Settings = Schema<'SiteSettings'>;
type Change = Body<'patch', '/v1/orgs/{org_id}/site-settings'>;

interface Setting {
  label: string;
  hint?: string;
  type?: 'email' | 'number' | 'textarea' | 'password';
  /** The flag that reads the value from a file. */
  fileFlag?: string;
  /** The flag of a setting that is a list. */
  listFlag?: string;
}

const GROUPS: Record<string, Partial<Record<keyof Change, Setting>>> = {
  General: {
    preview_domain: {
      label: 'Preview domain',
      hint: 'Each environment gets a hostname below it. Create a wildcard DNS record for it.',
    },
    backup_retention_days: { label: 'Backup retention in days', type: 'number', hint: "The default is the cluster's." },
    trusted_proxies: {
      label: 'Trusted proxies',
      type: 'textarea',
      hint: 'The addresses or networks of your CDN or load balancer, separated by commas or line breaks.',
      listFlag: '--trusted-proxy',
    },
  },
  'Outgoing mail': {
    smtp_host: { label: 'SMTP host' },
    smtp_port: { label: 'SMTP port', type: 'number' },
    smtp_username: { label: 'SMTP user name' },
    smtp_password: { label: 'SMTP password', type: 'password', fileFlag: '--smtp-password-file' },
  },
  Certificates: {
    acme_email: { label: 'ACME email', type: 'email' },
    acme_directory: { label: 'ACME directory', hint: "The default is Let's Encrypt." },
    acme_ca_pem: { label: 'CA certificates of the directory', type: 'textarea', fileFlag: '--acme-ca-file' },
    dns01_provider: { label: 'DNS-01 provider', hint: 'The name of a certbot DNS plugin, such as cloudflare.' },
    dns01_credentials: {
      label: 'DNS-01 credentials',
      type: 'textarea',
      hint: "The NAME = VALUE lines of the plugin's credentials file.",
      fileFlag: '--dns01-credentials-file',
    },
  },
  Mirrors: {
    wordpress_downloads_url: { label: 'Mirror of downloads.wordpress.org' },
    wordpress_api_url: { label: 'Mirror of api.wordpress.org' },
    wp_cli_url: { label: 'WP-CLI URL' },
    wp_cli_sha256: { label: 'WP-CLI SHA-256' },
  },
};

/** Each write-only setting, and the setting whose removal also removes it. */
const SECRETS: Record<string, string | undefined> = {
  dns01_credentials: 'dns01_provider',
  smtp_password: 'smtp_username',
};

export default function OrgSettings() {
  return (
    <Page title="Site settings" description="These apply to all sites of the org. An empty field selects the default.">
      <Loaded query={useSiteSettings()}>
        {(current) => (
          <div class="columns">
            {Object.entries(GROUPS).map(([title, group]) => (
              <Section key={title} title={title}>
                <Group title={title} group={Object.entries(group)} current={current} />
              </Section>
            ))}
          </div>
        )}
      </Loaded>
    </Page>
  );
}

function Group({ title, group, current }: { title: string; group: [string, Setting][]; current: Settings }) {
  const org = useOrg();
  const readOnly = useDenial('admin');
  // A new key empties the form, so that it does not retain a secret.
  const [saves, setSaves] = useState(0);
  const stored: Record<string, string | string[] | number | boolean | undefined> = current;
  const text = (name: string) => String(stored[name] ?? '');
  const isSet = (name: string) => stored[`${name}_set`] === true;

  if (readOnly) {
    const items = group.map(([name, { label }]) => [label, isSet(name) ? 'Set' : text(name)] as const);
    return <KeyValues items={Object.fromEntries(items)} />;
  }

  /** Returns the edited settings; an empty value removes one. */
  const edits = (values: Record<string, string>) =>
    group.flatMap(([name, setting]) => {
      const value = setting.type === 'password' ? (values[name] ?? '') : (values[name] ?? '').trim();
      const owner = SECRETS[name];
      const removed = owner !== undefined && isSet(name) && text(owner) !== '' && !values[owner]?.trim();
      return value !== text(name).trim() || removed ? [{ name, value, ...setting }] : [];
    });

  const fields = group.map(([name, { label, type, hint = '' }]) => {
    const note = isSet(name) ? ' A value is stored. Leave the field empty to retain it.' : '';
    const autocomplete = type === 'password' ? 'new-password' : undefined;
    return [name, { label, type, hint: hint + note, rows: 2, autocomplete, initial: text(name) }] as const;
  });

  return (
    <div class="card">
      <Form
        key={saves}
        fields={Object.fromEntries(fields)}
        submitLabel="Save"
        command={(values) => {
          const flags = edits(values).map(({ name, value, fileFlag, listFlag }): Words => {
            if (value && listFlag) return [listFlag, splitList(value).join(',')];
            const flag = name.replaceAll('_', '-');
            return !value ? ['--unset', name] : fileFlag ? [fileFlag, 'FILE'] : [`--${flag}`, value];
          });
          return ['vt', 'sites', 'settings', flags.length > 0 ? 'set' : 'get', flags, '--org', org.name];
        }}
        onSubmit={async (values, key) => {
          const body: Change = Object.fromEntries(
            edits(values).map(({ name, value, ...setting }) => [name, parse(name, value, setting)]),
          );
          const response = await send(
            'patch',
            '/v1/orgs/{org_id}/site-settings',
            { org_id: org.org_id },
            { body, key },
          );
          await queryClient.invalidateQueries();
          setSaves(saves + 1);
          toast(<Receipt title={title} response={response} />);
        }}
      />
    </div>
  );
}

const splitList = (text: string) => text.split(/[\s,]+/).filter(Boolean);

function parse(name: string, value: string, { type, listFlag }: Setting) {
  if (!value) return null;
  if (listFlag) return splitList(value);
  return name === 'dns01_credentials' ? credentials(value) : type === 'number' ? +value : value;
}

function credentials(text: string): Record<string, string> {
  const entries = lines(text).filter((line) => !line.startsWith('#'));
  return Object.fromEntries(
    entries.map((line) => {
      const [, name, value] = /^([^=\s]+)\s*=\s*(.*)$/.exec(line) ?? [];
      if (!name || !value) throw invalidField('/dns01_credentials', 'must be lines of the form NAME = VALUE');
      return [name, value];
    }),
  );
}
