// The console shows a VM's failed migration, usage, routes and bridged network. e2e/vm-access.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, step, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const dialog = page.getByRole('dialog');

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();

  await step('failure and usage', page, async () => {
    await page.goto('/cluster/vms/web/usage?window=15m');
    await page.getByText(/On the target node: .*No space left/).waitFor();
    await page.getByText('Memory used').first().waitFor();
    await inspect(page, 'vm-usage');
  });

  await step('routes', page, async () => {
    await page.goto('/cluster/vms/web/routes');
    await page.getByRole('row', { name: /web\.apps\.internal HTTPS 8080 machines\/prod/ }).waitFor();
    await inspect(page, 'vm-routes');
    await page.getByRole('link', { name: 'machines/prod' }).first().click();
    await page.getByRole('button', { name: 'Add route' }).click();
    await dialog.getByLabel('Kind').selectOption('tcp_raw');
    await dialog.getByLabel('Public port').fill('7001');
    await dialog.getByLabel('Target port').fill('8080');
    await inspect(page, 'vm-route-form');
    await dialog.getByRole('button', { name: 'Add route' }).click();
    await page.getByRole('row', { name: /7001.*Serving/ }).waitFor();
  });

  await step('networks', page, async () => {
    await page.goto('/cluster/networks');
    await page.getByRole('button', { name: 'Create network' }).click();
    await dialog.getByLabel('Name').fill('guests');
    await dialog.getByLabel('Host bridge or interface').fill('lan0');
    await dialog.getByLabel('VLAN').fill('20');
    await inspect(page, 'vm-network-form');
    await dialog.getByRole('button', { name: 'Create network' }).click();
    await page.getByText('lan0, VLAN 20').waitFor();
    await page.goto('/cluster/networks/office');
    await page.getByRole('row', { name: /web Running 02:/ }).waitFor();
    await inspect(page, 'vm-network');
  });
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
