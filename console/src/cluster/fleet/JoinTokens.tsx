import { OneTimeSecret } from '../../account/OneTimeSecret';
import { send, useGet, useList } from '../../api';
import { Action, Command, Loaded, Section, shortId, Table, Time } from '../../ui';
import { checkPairs, labelsField, labelWords, parsePairs } from '../labels';
import { LabelTags } from '../parts';
import { grpcAddress, joinCommands, TOKEN_FILE, type MachineKind } from './joinCommand';

const NOTES: Record<MachineKind, string> = {
  node: 'Install the vt package on the machine first.',
  edge: 'The machine must already be a node.',
  server: "First copy ca.pem and master.key from an existing server, and replace HOST with the new server's address.",
};

/** Creates a join token and shows the commands to run on the new machine. */
export function AddMachine({ kind, disabled }: { kind: MachineKind; disabled?: string | false }) {
  const servers = useList('/v1/servers', {}, { poll: false });
  return (
    <Action
      label={`Add ${kind}`}
      submitLabel="Create join token"
      description="A join token enrolls one machine."
      variant="primary"
      icon="plus"
      disabled={disabled}
      fields={{
        name: { label: `Name of the ${kind}`, required: true },
        server: {
          label: 'Server address',
          hint: "HOST:PORT at which the new machine reaches a server's gRPC port.",
          required: true,
          mono: true,
          initial: grpcAddress(
            location.hostname,
            servers.data?.find(({ state }) => state === 'online')?.addresses ?? [],
          ),
        },
        hours: {
          label: 'Token lifetime in hours',
          type: 'number',
          required: true,
          initial: '1',
          min: 1,
          max: 24,
          path: '/expires_in_seconds',
        },
        labels: { ...labelsField(), hidden: kind !== 'node' },
      }}
      command={({ hours, labels }) => [
        'vt',
        'nodes',
        'tokens',
        'create',
        '--kind',
        kind,
        '--expires',
        `${hours}h`,
        labelWords(parsePairs(labels)).map((label) => ['--label', label]),
      ]}
      run={({ hours, labels }, key) => {
        checkPairs('/labels', labels);
        const body = {
          kind,
          expires_in_seconds: Number(hours) * 3600,
          labels: labels.trim() ? parsePairs(labels) : null,
        };
        return send('post', '/v1/enrollment-tokens', {}, { body, key });
      }}
      result={({ secret }, { name, server }) => <Instructions {...{ kind, secret, name, server }} />}
    />
  );
}

function Instructions({
  kind,
  secret,
  name,
  server,
}: {
  kind: MachineKind;
  secret: string | null;
  name: string;
  server: string;
}) {
  const cluster = useGet('/v1/cluster', {}, { poll: false });
  return (
    <>
      <OneTimeSecret name="token" secret={secret}>
        On the new machine, save this token in a file named <code>{TOKEN_FILE}</code>.
      </OneTimeSecret>
      <p>{`Then enroll and start the ${kind}:`}</p>
      <Loaded query={cluster}>
        {({ ca_fingerprint }) =>
          joinCommands(kind, name, server, ca_fingerprint).map((words, step) => <Command key={step} words={words} />)
        }
      </Loaded>
      <p class="muted">{NOTES[kind]}</p>
    </>
  );
}

/** Lists the join tokens that can still be used, if there are any. */
export function JoinTokens({ kind }: { kind: MachineKind }) {
  const { data, error } = useList('/v1/enrollment-tokens', {}, { query: { kind, order: 'desc' }, max: 1000 });
  const open = data?.filter(({ status }) => status === 'open');
  if (!open?.length && !error) return null;
  return (
    <Section title="Unused join tokens">
      <Table
        label="Join tokens"
        rows={{ data: open, error }}
        rowKey={(token) => token.id}
        columns={[
          { header: 'Token', cell: ({ id }) => <span class="mono">{shortId(id)}</span> },
          kind === 'node' && { header: 'Labels', cell: (token) => <LabelTags labels={token.labels} /> },
          { header: 'Created', cell: (token) => <Time value={token.created_at} /> },
          { header: 'Expires', cell: (token) => <Time value={token.expires_at} /> },
          {
            header: '',
            cell: ({ id }) => (
              <Action
                small
                danger
                label="Revoke"
                title="Revoke join token"
                description="No machine can enroll with the token afterwards."
                command={() => ['vt', 'nodes', 'tokens', 'revoke', id]}
                run={(_, key) => send('delete', '/v1/enrollment-tokens/{token_id}', { token_id: id }, { key })}
              />
            ),
          },
        ]}
      />
    </Section>
  );
}
