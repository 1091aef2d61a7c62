import { useGet, type Schema } from '../api';

/** The difference that a plan makes to the charges of a whole month. Empty if the cluster has no prices. */
export function MonthlyCost({ change }: { change: NonNullable<Schema<'DeployPlan'>['reservation_change']> }) {
  const query = Object.fromEntries(Object.entries(change).map(([name, value]) => [name, String(value)]));
  const { amount, currency } = useGet('/v1/billing/estimate', {}, { query }).data ?? {};
  if (!amount || !currency || Number(amount) === 0) return null;
  return <p>{`Monthly cost: ${amount.startsWith('-') ? '' : '+'}${amount} ${currency}`}</p>;
}
