// A user switches a database over to its standby in the console. e2e/postgres-standby.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const inSync = page.locator('.status', { hasText: 'In sync' });
const nodes = () => page.getByText(/^node-\d$/).allTextContents();

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/orgs/dev/databases');
  await page.getByRole('link', { name: 'main', exact: true }).click();
  await inSync.waitFor();
  const [primary, standby] = await nodes();
  await page.getByRole('button', { name: 'Switch over' }).click();
  await inspect(page, 'database-switch-over');
  await page.getByRole('dialog').getByRole('button', { name: 'Switch over' }).click();
  await inSync.waitFor({ state: 'detached' });
  await inSync.waitFor();
  assert.deepEqual(await nodes(), [standby, primary]);
  await inspect(page, 'database-standby');
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
