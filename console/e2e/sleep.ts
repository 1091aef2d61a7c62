// The console shows that an app sleeps, and what last woke it. e2e/sleep.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  await page.goto('/orgs/dev/apps/idle/shop/prod');
  await page
    .getByRole('row', { name: /Sleeping Woken .* by an edge on port 8080/ })
    .first()
    .waitFor();
  await inspect(page, 'sleeping');
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
