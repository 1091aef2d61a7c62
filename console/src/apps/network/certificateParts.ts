import type { Schema } from '../../api';
import type { Tone } from '../../ui';

export const SOURCES = { acme: 'ACME', cluster_ca: 'Cluster CA', uploaded: 'Uploaded' };
export const TONES: Partial<Record<Schema<'Certificate'>['state'], Tone>> = {
  renewing: 'info',
  renewal_failed: 'warn',
};

export const UPLOAD_FIELDS = {
  certificate: { label: 'Certificate', type: 'textarea', required: true, hint: 'PEM, with its intermediates.' },
  private_key: { label: 'Private key', type: 'textarea', required: true, hint: 'PEM, without a passphrase.' },
} as const;
