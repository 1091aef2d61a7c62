// A user sets prices and a budget, and downloads a statement and the audit log. e2e/billing.sh starts this.
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const dialog = page.getByRole('dialog');

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });

async function save(trigger: Locator, name: string) {
  const [download] = await Promise.all([page.waitForEvent('download'), trigger.click()]);
  await download.saveAs(`${required('VT_E2E_HOME')}/${name}`);
}

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/cluster/billing');
  await button(page, 'Set prices').click();
  await dialog.getByLabel('WordPress site').fill('12,50');
  await button(dialog, 'Set prices').click();
  await dialog.getByText('must be an amount').waitFor();
  await inspect(page, 'billing-prices');
  await dialog.getByLabel('WordPress site').fill('12.50');
  await button(dialog, 'Set prices').click();
  await page.getByRole('cell', { name: '12.50', exact: true }).waitFor();
  await inspect(page, 'billing-cluster');

  await page.goto('/orgs/dev/billing');
  await button(page, 'Set budget').click();
  await dialog.getByLabel('Amount per month').fill('5000');
  await button(dialog, 'Set budget').click();
  const budget = page.getByRole('row', { name: /Whole org/ });
  await budget.getByText('of 5000.00 EUR').waitFor();
  await inspect(page, 'billing-org');
  await button(budget, 'Remove').click();
  await button(dialog, 'Remove').click();
  await budget.waitFor({ state: 'detached' });
  await page.getByRole('combobox', { name: 'Project' }).selectOption({ label: 'shop' });
  await save(page.getByRole('link', { name: 'Download CSV' }), 'console.csv');
  await page.getByRole('combobox', { name: 'Month' }).selectOption({ index: 2 });
  await page.getByText('Nothing was reserved').waitFor();

  await page.goto('/orgs/dev/apps/shop/web/prod');
  await button(page, 'Roll back').click();
  await dialog.getByText('Monthly cost: -10000.00 EUR').waitFor();

  await page.goto('/orgs/dev/audit');
  await button(page, 'Export').click();
  await dialog.getByText('vt audit verify').waitFor();
  await inspect(page, 'audit-export');
  await save(button(dialog, 'Export'), 'console.ndjson');
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
