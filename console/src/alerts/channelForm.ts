// The form for creating and editing a channel, and the request and the command that its values stand for.
import type { Schema } from '../api';
import type { Values, Words } from '../ui';

type Channel = Schema<'AlertChannel'>;
type Security = Schema<'AlertEmailSettings'>['smtp_security'];

const DEFAULT_PORTS = { starttls: 587, tls: 465, none: 25 };
const UNCHANGED = 'Leave it empty to keep the stored one.';

export function settingsFields(stored?: Channel) {
  const email = stored?.email;
  return {
    url: {
      label: 'URL',
      mono: true,
      required: !stored,
      autocomplete: 'off',
      hint: stored ? UNCHANGED : 'It is stored encrypted, and not shown again.',
    },
    min_severity: {
      label: 'Send',
      type: 'select',
      initial: stored?.min_severity,
      options: [
        { value: 'warning', label: 'Errors and warnings' },
        { value: 'error', label: 'Only errors' },
      ],
    },
    to: {
      label: 'Recipients',
      required: true,
      hint: 'Separate addresses with commas.',
      initial: email?.to.join(', '),
      path: '/email/to',
    },
    from: { label: 'Sender', type: 'email', required: true, initial: email?.from, path: '/email/from' },
    host: { label: 'SMTP server', required: true, initial: email?.smtp_host, path: '/email/smtp_host' },
    security: {
      label: 'Encryption',
      type: 'select',
      initial: email?.smtp_security,
      path: '/email/smtp_security',
      options: [
        { value: 'starttls', label: 'STARTTLS' },
        { value: 'tls', label: 'TLS' },
        { value: 'none', label: 'None' },
      ],
    },
    port: {
      label: 'Port',
      type: 'number',
      hint: 'The default is 587 for STARTTLS, 465 for TLS and 25 without encryption.',
      initial: email?.smtp_port.toString(),
      path: '/email/smtp_port',
    },
    username: { label: 'Username', autocomplete: 'off', initial: email?.smtp_username, path: '/email/smtp_username' },
    password: {
      label: 'Password',
      type: 'password',
      autocomplete: 'new-password',
      hint: stored && UNCHANGED,
      path: '/smtp_password',
    },
  } as const;
}

export type Settings = Values<ReturnType<typeof settingsFields>>;

export function hiddenFields(type: string): (keyof Settings)[] {
  if (type === 'email') return ['url'];
  const mail = ['to', 'from', 'host', 'security', 'port', 'username', 'password'] as const;
  return type === 'heartbeat' ? [...mail, 'min_severity'] : [...mail];
}

function emailSettings({ to, from, host, security, port, username }: Settings): Schema<'AlertEmailSettings'> {
  const smtp_security = security as Security;
  return {
    to: to.split(/[\s,]+/).filter(Boolean),
    from,
    smtp_host: host.trim(),
    smtp_port: port ? Number(port) : DEFAULT_PORTS[smtp_security],
    smtp_security,
    smtp_username: username || undefined,
  };
}

/** Returns only the members that apply to the type, and no secret that was left empty. */
export function requestBody(type: string, values: Settings) {
  const min_severity = type === 'heartbeat' ? undefined : (values.min_severity as Channel['min_severity']);
  return type === 'email'
    ? { min_severity, email: emailSettings(values), smtp_password: values.password || undefined }
    : { min_severity, url: values.url.trim() || undefined };
}

/** The command reads the URL and the password from the terminal. */
export function commandFlags(type: string, values: Settings): Words {
  const severity = type !== 'heartbeat' && ['--min-severity', values.min_severity];
  if (type !== 'email') return [severity, values.url && '--url-stdin'];
  const { to, from, smtp_host, smtp_port, smtp_security, smtp_username } = emailSettings(values);
  return [
    severity,
    ['--to', to.join(',') || 'ADDRESS', '--from', from || 'ADDRESS', '--smtp-host', smtp_host || 'HOST'],
    ['--smtp-port', String(smtp_port), '--smtp-security', smtp_security],
    smtp_username && ['--smtp-username', smtp_username],
    values.password && '--password-stdin',
  ];
}
