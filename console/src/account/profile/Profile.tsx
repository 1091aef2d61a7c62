import { useSession } from '../../api';
import { KeyValues, Page, Section } from '../../ui';
import { Authenticator } from './Authenticator';
import { ChangePassword } from './ChangePassword';
import { Sessions } from './Sessions';

export default function Profile() {
  const { caller } = useSession();
  const hasAuthenticator = caller.session?.authenticator ?? false;
  return (
    <Page
      title="Profile"
      description="Passwords and authenticators are managed only here; the CLI signs in through the browser."
    >
      <KeyValues
        items={{
          Name: caller.display_name ?? '',
          Email: caller.email,
          'Cluster operator': caller.operator ? 'Yes' : 'No',
          Orgs: caller.orgs.map(({ name, role }) => `${name} (${role})`).join(', '),
        }}
      />
      <Section
        title="Password"
        description="Changing it signs you out of your other browsers."
        actions={<ChangePassword hasAuthenticator={hasAuthenticator} />}
      />
      <Authenticator enabled={hasAuthenticator} />
      <Sessions />
    </Page>
  );
}
