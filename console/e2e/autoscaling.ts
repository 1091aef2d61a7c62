// A user reads why a process was scaled. e2e/autoscale.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/orgs/dev/apps/autoscale/slow/prod');
  await page.getByRole('row', { name: /→ 10 .* requests in flight/ }).waitFor();
  await inspect(page, 'autoscaling');
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
