import { OneTimeSecret } from '../../account/OneTimeSecret';
import { envFlags, send, type Requirement, type Schema } from '../../api';
import { Action, type Words } from '../../ui';
import { guarded, type EnvProps } from '../context';

interface Props extends EnvProps {
  route: Schema<'Route'>;
}

const PASSWORD_BYTES = 16;

const hex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

function change({ org_id, id }: Schema<'Route'>, options: Schema<'RouteOptionsChange'>, key?: string) {
  return send('patch', '/v1/orgs/{org_id}/routes/{route_id}', { org_id, route_id: id }, { body: { options }, key });
}

/** Like the password, the maintenance page is not part of the manifest, so every HTTP route can have one. */
export function Maintenance({ context, route }: Props) {
  return (
    <Action
      label="Maintenance"
      title={`Maintenance page of ${route.hostname ?? ''}`}
      submitLabel="Save"
      small
      needs={guarded(context)}
      fields={{
        text: {
          label: 'Text for visitors',
          initial: route.options?.maintenance,
          placeholder: 'Back at 14:00 UTC',
          hint: 'Every request gets this page. Leave it empty to serve the app.',
          path: '/options/maintenance',
        },
      }}
      command={({ text }) => [
        ['vt', 'routes', 'update', route.id],
        text ? ['--maintenance', text] : '--no-maintenance',
        envFlags(context),
      ]}
      run={({ text }, key) => change(route, { maintenance: text }, key)}
    />
  );
}

export function Password({ context, route }: Props) {
  return (
    <PasswordAction
      subject={route.url ?? ''}
      isSet={Boolean(route.options?.password_protected)}
      needs={guarded(context)}
      command={(flag) => ['vt', 'routes', 'update', route.id, flag, envFlags(context)]}
      save={(password_sha256, key) => change(route, { password_sha256 }, key)}
    />
  );
}

interface PasswordProps {
  subject: string;
  isSet: boolean;
  needs: Requirement;
  command: (flag: string) => Words;
  save: (hash: string, key?: string) => Promise<{ receipt: Schema<'Receipt'> }>;
}

export function PasswordAction({ subject, isSet, needs, command, save }: PasswordProps) {
  const shared = { small: true, needs };
  return isSet ? (
    <Action
      {...shared}
      label="Remove password"
      description={`Everyone can then open ${subject}.`}
      command={() => command('--no-password')}
      run={(_, key) => save('', key)}
    />
  ) : (
    <Action
      {...shared}
      label="Add password"
      description={`Visitors of ${subject} then need a random password, which is shown once.`}
      command={() => command('--new-password')}
      run={async () => {
        // Each attempt has another password, so it cannot repeat the idempotency key.
        const password = hex(crypto.getRandomValues(new Uint8Array(PASSWORD_BYTES)));
        const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(password));
        return { ...(await save(hex(new Uint8Array(hash)))), password };
      }}
      result={({ password }) => (
        <OneTimeSecret name="password" secret={password}>
          It works with any user name.
        </OneTimeSecret>
      )}
    />
  );
}
