import { useGet, useSession } from '../../api';
import { SsoButtons } from '../../entry/SsoButtons';
import { KeyValues, Page, Section } from '../../ui';
import { Authenticator } from './Authenticator';
import { ChangePassword } from './ChangePassword';
import { Sessions } from './Sessions';

export default function Profile() {
  const { caller } = useSession();
  const hasAuthenticator = caller.session?.authenticator ?? false;
  const provider = useGet('/v1/auth/methods', {}).data?.provider;
  const hasProviders = Boolean(useGet('/v1/auth/sso', {}).data?.providers.length);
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
      {hasProviders && (
        <Section
          title="Single sign-on"
          description={
            provider
              ? `Your account is linked to ${provider}.`
              : 'Linking replaces your password and authenticator, unless you are an operator.'
          }
          actions={!provider && <SsoButtons verb="Link to" link reauthenticate next="/account/profile" />}
        />
      )}
      {(!provider || caller.operator) && (
        <>
          <Section
            title="Password"
            description="Changing it signs you out of your other browsers."
            actions={<ChangePassword hasAuthenticator={hasAuthenticator} />}
          />
          <Authenticator enabled={hasAuthenticator} />
        </>
      )}
      <Sessions />
    </Page>
  );
}
