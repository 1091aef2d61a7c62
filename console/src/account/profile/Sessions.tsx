import { useList, useSession } from '../../api';
import { Section, Table, Tag, Time } from '../../ui';
import { RevokeToken } from '../access/RevokeToken';

export function Sessions() {
  const current = useSession().caller.token.id;
  const { data, error } = useList('/v1/auth/tokens', {}, { query: { order: 'desc' } });
  const sessions = data?.filter(({ kind, expires_at }) => kind !== 'personal' && Date.parse(expires_at) > Date.now());
  return (
    <Section title="Sessions" description="The browsers and command lines in which you are signed in.">
      <Table
        label="Sessions"
        rows={{ data: sessions, error }}
        rowKey={(session) => session.id}
        columns={[
          {
            header: 'Client',
            cell: ({ id, kind, name }) => (
              <>
                {kind === 'console' ? 'Browser' : `CLI (${name})`} {id === current && <Tag>This session</Tag>}
              </>
            ),
          },
          { header: 'Signed in', cell: (session) => <Time value={session.created_at} /> },
          { header: 'Expires', cell: (session) => <Time value={session.expires_at} /> },
          { header: '', cell: ({ id }) => id !== current && <RevokeToken id={id} title="Revoke session" /> },
        ]}
      />
    </Section>
  );
}
