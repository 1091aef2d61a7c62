// An admin enables previews, deploys and deletes one, and adds a trust rule in the console. e2e/previews.sh starts this.
import assert from 'node:assert/strict';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { inspect, violations } from './report';
import { acceptInvitation } from './steps/entry';

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
const dialog = page.getByRole('dialog');

async function submit(opener: string, values: Record<string, string>, submitLabel = opener) {
  await page.getByRole('button', { name: opener, exact: true }).last().click();
  for (const [label, value] of Object.entries(values)) await dialog.getByLabel(label).first().fill(value);
  await inspect(page, `previews-${opener.toLowerCase().replaceAll(' ', '-')}`);
  await dialog.getByRole('button', { name: submitLabel, exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
}

try {
  await page.goto(required('VT_E2E_INVITATION'));
  await acceptInvitation(page, { email: 'owner@example.com', password: 'correct horse battery staple' });
  await page.goto('/orgs/dev/apps/stock/blog/prod/previews');
  await submit('Enable previews', { 'Lifetime in hours': '5' }, 'Save');
  await submit('Deploy preview', {
    Name: 'clicked',
    Image: required('VT_E2E_IMAGE'),
    'vt.toml': required('VT_E2E_MANIFEST'),
  });
  await page.getByRole('row', { name: /clicked Deployed/ }).waitFor();
  await inspect(page, 'previews');
  await submit('Delete', { 'Type clicked to confirm': 'clicked' });
  await page.getByText('No previews').waitFor();
  await submit('Disable previews', { 'Type blog to confirm': 'blog' });

  await page.goto('/orgs/dev/service-principals');
  await submit('Add trust rule', {
    Issuer: required('VT_E2E_ISSUER'),
    Claims: 'repository_id=99\nevent_name=pull_request',
  });
  await page.getByRole('row', { name: /repository_id=99/ }).waitFor();
  await inspect(page, 'trust-rules');
  await submit('Delete rule', { 'to confirm': 'previews' });
  assert.deepEqual([...errors, ...violations], []);
} finally {
  await browser.close();
}
