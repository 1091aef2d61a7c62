import { useEnvironments, useSession, type EnvContext } from '../api';
import { Select, useSearchParam } from '../ui';

/** The environment that commands act on: the one in the URL, or else the org's first. */
export function useTarget() {
  const { org } = useSession();
  const environments = useEnvironments(org);
  const [wanted, setWanted] = useSearchParam('env');
  const all = environments.data ?? [];
  const context: EnvContext | undefined = all.find(({ env }) => env.id === wanted) ?? all[0];
  const select = context && (
    <Select
      label="Target environment"
      value={context.env.id}
      options={all.map(({ app, env }) => ({ value: env.id, label: `${app.name} / ${env.name}` }))}
      onChange={setWanted}
    />
  );
  return { org, environments, context, select };
}
