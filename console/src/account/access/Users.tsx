import { useList, useSession } from '../../api';
import { Page, Status, Table, Tag, Time } from '../../ui';
import { InviteUser } from './Invite';
import { UserActions } from './UserActions';

export default function Users() {
  const { caller, org } = useSession();
  return (
    <Page
      title="Users"
      description="Everyone who can sign in to this cluster."
      actions={<InviteUser initialOrg={org?.name} />}
    >
      <Table
        label="Users"
        rows={useList('/v1/users', {})}
        rowKey={(user) => user.id}
        search={(user) => `${user.email} ${user.display_name}`}
        columns={[
          {
            header: 'User',
            sort: (user) => user.email,
            cell: ({ id, email, display_name }) => (
              <>
                {email} {id === caller.actor_id && <Tag>You</Tag>}
                {display_name && <div class="muted">{display_name}</div>}
              </>
            ),
          },
          {
            header: 'Access',
            sort: (user) => Number(user.operator),
            cell: (user) => (user.operator ? 'Operator' : 'User'),
          },
          {
            header: 'Status',
            sort: (user) => Number(user.disabled),
            cell: (user) => <Status value={user.disabled ? 'disabled' : 'active'} />,
          },
          { header: 'Created', sort: (user) => user.created_at, cell: (user) => <Time value={user.created_at} /> },
          { header: '', cell: (user) => <UserActions user={user} /> },
        ]}
      />
    </Page>
  );
}
