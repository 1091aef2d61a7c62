import { send, useGet, type Schema } from '../api';
import { Action, Empty, Loaded, Section, Table } from '../ui';
import { METERS } from './meters';

export function Prices() {
  return (
    <Section title="Prices per month">
      <Loaded query={useGet('/v1/billing/prices', {})}>
        {({ items }) => (
          <Table
            label="Prices"
            rows={items}
            rowKey={({ from }) => from}
            columns={[
              { header: 'From', cell: ({ from }) => from },
              { header: 'Currency', cell: ({ currency }) => currency },
              ...Object.entries(METERS).map(([meter, { price }]) => ({
                header: price,
                cell: ({ prices }: Schema<'PriceList'>) => prices[meter] ?? 'Free',
              })),
            ]}
            empty={
              <Empty icon="list" title="No prices">
                An operator sets them in Cluster billing.
              </Empty>
            }
          />
        )}
      </Loaded>
    </Section>
  );
}

const field = (meter: keyof typeof METERS) => ({ label: METERS[meter].price, path: `/prices/${meter}` });
const given = (prices: Record<string, string>) => Object.entries(prices).filter(([, price]) => price);

export function SetPrices() {
  return (
    <Action
      label="Set prices"
      description="Prices are per month and apply to all orgs. An empty field is unchanged."
      variant="primary"
      needs="operator"
      fields={{
        from: {
          label: 'First month',
          placeholder: 'YYYY-MM',
          hint: 'If empty, the current month is repriced from its start.',
        },
        currency: { label: 'Currency', hint: 'A code such as EUR. Required the first time.' },
        cpu: field('cpu'),
        memory: field('memory'),
        volume: field('volume'),
        ipv4: field('ipv4'),
        site: field('site'),
      }}
      command={({ from, currency, ...prices }) => [
        'vt',
        'billing',
        'prices',
        'set',
        given(prices).map((price) => price.join('=')),
        currency && ['--currency', currency],
        from && ['--from', from],
      ]}
      run={({ from, currency, ...prices }, key) => {
        const body = {
          from: from || undefined,
          currency: currency.toUpperCase() || undefined,
          prices: Object.fromEntries(given(prices)),
        };
        return send('post', '/v1/billing/prices', {}, { body, key });
      }}
    />
  );
}
