import { useQuery } from '@tanstack/preact-query';
import { useRef } from 'preact/hooks';
import { Route, Switch } from 'wouter-preact';
import { queryClient, useGet } from '../api';
import { callerQuery } from '../api/session';
import { sessionHooks } from '../api/transport';
import { FirstRun } from '../entry/FirstRun';
import { Invitation } from '../entry/Invitation';
import { SignIn } from '../entry/SignIn';
import { SignInLink } from '../entry/SignInLink';
import { SsoReturn } from '../entry/SsoReturn';
import { promptStepUp } from '../entry/StepUp';
import { Loaded, Loading } from '../ui';
import { Overlays } from '../ui/Dialog';
import { Shell } from './Shell';

sessionHooks.stepUp = promptStepUp;
sessionHooks.rejected = () =>
  void queryClient.refetchQueries({ queryKey: callerQuery.queryKey }, { cancelRefetch: false });

/** Shows the console to a signed-in user, and the sign-in form at the same URL to anyone else. */
export function App() {
  const session = useQuery(callerQuery);
  const hadSession = useRef(false);
  hadSession.current ||= Boolean(session.data);
  return (
    <>
      <Switch>
        <Route path="/invite" component={Invitation} />
        <Route path="/signin" component={SignInLink} />
        <Route path="/sso/:provider" component={SsoReturn} />
        <Route>
          <Loaded query={session}>
            {(caller) =>
              caller ? <Shell key={caller.actor_id} caller={caller} /> : <SignedOut sessionEnded={hadSession.current} />
            }
          </Loaded>
        </Route>
      </Switch>
      <Overlays />
    </>
  );
}

function SignedOut({ sessionEnded }: { sessionEnded: boolean }) {
  const { data, isPending } = useGet('/v1/bootstrap', {});
  if (isPending) return <Loading />;
  return data?.bootstrapped === false ? <FirstRun /> : <SignIn sessionEnded={sessionEnded} />;
}
