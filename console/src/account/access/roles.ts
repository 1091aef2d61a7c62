import { invalidField, type Schema } from '../../api';

type Role = Schema<'Role'>;

const ROLES: { value: Role; label: string }[] = [
  { value: 'readonly', label: 'Read-only: views apps, logs and events' },
  { value: 'developer', label: 'Developer: also deploys and changes apps' },
  { value: 'admin', label: 'Admin: also manages projects and members' },
  { value: 'owner', label: 'Owner: has full control of the org' },
];

export function roleField(initial: Role = 'developer') {
  return { label: 'Role', type: 'select', options: ROLES, initial } as const;
}

export function parseRole(text: string): Role {
  const role = ROLES.find(({ value }) => value === text);
  if (!role) throw invalidField('/role', 'is not a known role');
  return role.value;
}
