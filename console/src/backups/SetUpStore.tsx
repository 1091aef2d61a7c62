import { send, useGet } from '../api';
import { Action, Button, download, Notice } from '../ui';
import { STORE_FIELDS, storeRequest } from './store';

const PATH = '/v1/cluster/backup-store';

export function SetUpStore() {
  const current = useGet(PATH, {}).data;
  const save = (secret: string) => download('vt-recovery.json', secret);
  return (
    <Action
      label="Set up store"
      description="Tests the store, uses it for new backups, and downloads a recovery file."
      submitLabel="Test and save"
      needs="operator"
      fields={{ ...STORE_FIELDS, location: { ...STORE_FIELDS.location, initial: current?.location } }}
      command={({ location, ca_pem, revoke_earlier }) => [
        ['vt', 'backups', 'setup', location || 'LOCATION', revoke_earlier && '--revoke-earlier'],
        ca_pem !== '' && ['--store-ca-file', 'FILE'],
      ]}
      run={(values, key) => send('post', PATH, {}, { body: storeRequest(values), key })}
      onDone={({ secret }) => {
        if (secret) save(secret);
      }}
      result={({ secret }) =>
        secret ? (
          <>
            <Notice tone="warn">
              Keep the recovery file secret, and away from the cluster: it decrypts every backup.
            </Notice>
            <Button onClick={() => save(secret)}>Download again</Button>
          </>
        ) : (
          <Notice tone="bad">The response with the recovery file was lost. Set up the store again.</Notice>
        )
      }
    />
  );
}
