import { useQuery } from '@tanstack/preact-query';
import { Redirect, Route, Switch } from 'wouter-preact';
import { queryClient } from '../api';
import { callerQuery } from '../api/session';
import { sessionHooks } from '../api/transport';
import { SignIn } from '../entry/SignIn';
import { promptStepUp } from '../entry/StepUp';
import { Loaded } from '../ui';
import { Overlays } from '../ui/Dialog';
import { Shell } from './Shell';

sessionHooks.stepUp = promptStepUp;
sessionHooks.rejected = () =>
  void queryClient.refetchQueries({ queryKey: callerQuery.queryKey }, { cancelRefetch: false });

/** Shows the console to a signed-in user, and the sign-in form at the same URL to anyone else. */
export function App() {
  const session = useQuery(callerQuery);
  return (
    <>
      <Loaded query={session}>
        {(caller) => (
          <Switch>
            <Route path="/signin">{caller ? <Redirect to="/" replace /> : <SignIn />}</Route>
            <Route>{caller ? <Shell key={caller.actor_id} caller={caller} /> : <SignIn />}</Route>
          </Switch>
        )}
      </Loaded>
      <Overlays />
    </>
  );
}
