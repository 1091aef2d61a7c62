import { expect, test } from 'vitest';
import { storeRequest } from './store';

const EMPTY = { location: '', access_key_id: '', secret_access_key: '', region: '', ca_pem: '', revoke_earlier: false };

test('a directory is sent without credentials', () => {
  expect(storeRequest({ ...EMPTY, location: 'dir:/mnt', region: ' ' })).toEqual({
    location: 'dir:/mnt',
    revoke_earlier: false,
  });
});

test('pasted credentials are trimmed', () => {
  expect(storeRequest({ ...EMPTY, secret_access_key: ' key\n', revoke_earlier: true })).toEqual({
    secret_access_key: 'key',
    revoke_earlier: true,
  });
});
