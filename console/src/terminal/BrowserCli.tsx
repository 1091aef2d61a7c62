import { useRef } from 'preact/hooks';
import { useSession, type EnvContext } from '../api';
import { Command, Loaded, Page, useSearchParam } from '../ui';
import { cliGrant } from './grants';
import { TerminalView } from './TerminalView';
import { useTarget } from './useTarget';

/** The real `vt` CLI, which the server runs in a sandbox. */
export default function BrowserCli() {
  const { environments, context, select } = useTarget();
  const [chosen] = useSearchParam('env');
  // The list loads again when a command creates the org's first app, which must not close the terminal.
  const loaded = useRef(false);
  loaded.current ||= environments.data !== undefined;
  return (
    <Page title="CLI" description="The vt command line, signed in as you." actions={select}>
      {loaded.current ? <Session key={chosen} context={context} /> : <Loaded query={environments}>{() => null}</Loaded>}
    </Page>
  );
}

function Session({ context }: { context: EnvContext | undefined }) {
  const { org } = useSession();
  const target = {
    VT_ORG: org?.name,
    VT_PROJECT: context?.project.name,
    VT_APP: context?.app.name,
    VT_ENV: context?.env.name,
  };
  return (
    <>
      <TerminalView requestGrant={() => cliGrant(target)}>Ends after an hour, or after 15 idle minutes.</TerminalView>
      <Command words={['vt', 'auth', 'login', '--server', location.origin]} />
    </>
  );
}
