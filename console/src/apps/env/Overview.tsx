import { Link } from 'wouter-preact';
import { envFlags, envHref } from '../../api';
import { Command, Loaded, Notice, Section } from '../../ui';
import { isActive, useDeploys, type EnvProps } from '../context';
import { DeployFailure, NotDeployed } from '../deploy/Deploys';
import { RouteTable } from '../network/Routes';
import { Autoscaling } from './Autoscaling';
import { Instances } from './Instances';
import { Processes } from './Processes';

export function Overview({ context }: EnvProps) {
  return (
    <Loaded query={useDeploys(context)}>
      {([latest]) =>
        !latest ? (
          <NotDeployed context={context} />
        ) : (
          <>
            {latest.status === 'failed' && <DeployFailure context={context} deploy={latest} />}
            {isActive(latest) && (
              <Notice>
                <div class="row">
                  {`A ${latest.kind} is in progress.`}
                  <Link href={envHref(context, `/deploys/${latest.id}`)}>View progress</Link>
                </div>
              </Notice>
            )}
            <Processes context={context} />
            <Autoscaling context={context} />
            <Instances context={context} />
            <Section title="Routes" actions={<Link href={envHref(context, '/routes')}>Manage routes</Link>}>
              <RouteTable context={context} />
            </Section>
            <Command words={['vt', 'status', envFlags(context)]} />
          </>
        )
      }
    </Loaded>
  );
}
