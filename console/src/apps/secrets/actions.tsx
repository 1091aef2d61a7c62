import { envFlags, invalidField, send, type Schema } from '../../api';
import { Action, Notice } from '../../ui';
import { envPath, guarded, type EnvProps } from '../context';
import { DotenvError, parseDotenv } from './dotenv';

interface Props extends EnvProps {
  bundle: Schema<'SecretBundle'>;
  small?: boolean;
}

const SECRETS = '/v1/orgs/{org_id}/envs/{env_id}/secrets';
export const RESTART_NOTE = 'Processes that use a changed secret restart. The others keep running.';

function encode(text: string): Schema<'SecretValue'> {
  return { base64: btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('')) };
}

/** Sets a new secret, or the value of the secret `name`. */
export function SetSecret({ context, bundle, small, name: existing }: Props & { name?: string }) {
  return (
    <Action
      label={existing ? 'Replace' : 'Set secret'}
      title={existing && `Replace ${existing}`}
      icon={small ? undefined : 'plus'}
      small={small}
      needs={guarded(context)}
      description={`The value cannot be read back. ${RESTART_NOTE}`}
      fields={{
        name: {
          label: 'Name',
          required: true,
          mono: true,
          initial: existing,
          hidden: Boolean(existing),
          placeholder: 'DATABASE_URL',
          path: '/set',
          codes: ['secrets_invalid'],
        },
        value: { label: 'Value', type: 'textarea', rows: 3, required: true },
      }}
      preview={({ name }) =>
        !existing &&
        bundle.keys.some((key) => key.name === name.trim()) && (
          <Notice tone="warn">This replaces the current value.</Notice>
        )
      }
      command={({ name }) => ['vt', 'secrets', 'set', name.trim() || 'KEY', envFlags(context)]}
      run={({ name, value }, key) =>
        send('patch', SECRETS, envPath(context), { body: { set: { [name.trim()]: encode(value) } }, key })
      }
    />
  );
}

export function RemoveSecret({ context, name }: EnvProps & { name: string }) {
  return (
    <Action
      label="Remove"
      title={`Remove ${name}`}
      small
      needs={guarded(context)}
      description={RESTART_NOTE}
      confirm={name}
      command={() => ['vt', 'secrets', 'unset', name, envFlags(context)]}
      run={(_, key) => send('patch', SECRETS, envPath(context), { body: { set: { [name]: null } }, key })}
    />
  );
}

function tryParse(text: string): Map<string, string> | DotenvError {
  try {
    return parseDotenv(text);
  } catch (error) {
    if (error instanceof DotenvError) return error;
    throw error;
  }
}

export function ImportSecrets({ context, bundle, small }: Props) {
  const current = bundle.keys.map(({ name }) => name);

  function preview({ text, replace }: { text: string; replace: boolean }) {
    const parsed = tryParse(text);
    if (parsed instanceof DotenvError || parsed.size === 0) return null;
    const names = [...parsed.keys()];
    return (
      <NameChanges
        added={names.filter((name) => !current.includes(name))}
        changed={names.filter((name) => current.includes(name))}
        removed={replace ? current.filter((name) => !parsed.has(name)) : []}
      />
    );
  }

  async function run({ text, replace }: { text: string; replace: boolean }, key: string) {
    const parsed = tryParse(text);
    if (parsed instanceof DotenvError) throw invalidField('text', parsed.message);
    if (parsed.size === 0) throw invalidField('text', 'the text contains no variables');
    const values = Object.fromEntries([...parsed].map(([name, value]) => [name, encode(value)]));
    return replace
      ? send('put', SECRETS, envPath(context), { body: { values, if_version: bundle.number }, key })
      : send('patch', SECRETS, envPath(context), { body: { set: values }, key });
  }

  return (
    <Action
      label="Import"
      title="Import secrets"
      small={small}
      wide
      needs={guarded(context)}
      description={RESTART_NOTE}
      fields={{
        text: {
          label: 'Contents of a .env file',
          type: 'textarea',
          rows: 8,
          required: true,
          placeholder: 'KEY=value',
          path: ['/text', '/set', '/values'],
        },
        replace: { label: 'Remove all other secrets', type: 'checkbox', hidden: current.length === 0 },
      }}
      preview={preview}
      command={({ replace }) => ['vt', 'secrets', 'import', '.env', !replace && '--merge', envFlags(context)]}
      run={run}
    />
  );
}

/** The names of the secrets that a change adds, overwrites and removes. */
export function NameChanges({ added, changed, removed }: Record<'added' | 'changed' | 'removed', string[]>) {
  if (added.length + changed.length + removed.length === 0) return <p class="muted">No differences.</p>;
  const lines = (names: string[], kind: string, sign: string) =>
    names.map((name) => <div key={name} class={kind}>{`${sign} ${name}`}</div>);
  return (
    <div class="diff">
      {lines(added, 'added', '+')}
      {lines(changed, 'same', '~')}
      {lines(removed, 'removed', '-')}
    </div>
  );
}
