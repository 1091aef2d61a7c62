import type { Fields, Values } from '../ui';

export const STORE_FIELDS = {
  location: { label: 'Location', required: true, mono: true, hint: 's3:https://HOST/BUCKET[/PREFIX] or dir:/PATH' },
  access_key_id: { label: 'Access key ID', autocomplete: 'off' },
  secret_access_key: { label: 'Secret access key', type: 'password', autocomplete: 'new-password' },
  region: { label: 'Region' },
  ca_pem: { label: 'Private CA certificate', type: 'textarea', mono: true, rows: 2 },
  revoke_earlier: { label: 'Revoke earlier recovery files', type: 'checkbox' },
} as const satisfies Fields;

/** Omits empty fields, so that the server retains what it has for the location. */
export function storeRequest({ revoke_earlier, ...texts }: Values<typeof STORE_FIELDS>) {
  const filled = Object.entries(texts)
    .map(([name, text]) => [name, text.trim()] as const)
    .filter(([, text]) => text);
  return { ...Object.fromEntries(filled), revoke_earlier };
}
