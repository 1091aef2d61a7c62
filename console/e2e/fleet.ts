// Times console pages on the cluster of bench/fleet.sh: from the navigation until every value is shown.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { launchBrowser, openPage } from './browser';
import { required, server } from './installation';
import { SCREENSHOTS } from './report';

/** Each page, with patterns for the text that it shows once it is complete. */
const PAGES: Record<string, string[]> = {
  '/orgs/dev': ['1–50 of 451', '500 of 500 ready', '100 of 100'],
  '/orgs/dev/apps': ['1–50 of 451', '500 of 500 ready', 'app-050\\.home\\.arpa'],
  '/orgs/dev/apps/bench/app-001/prod': ['1–50 of 500'],
  '/orgs/dev/sites': ['1–50 of 500', 'host-1'],
  '/orgs/dev/site-updates': ['1–50 of 500'],
  '/orgs/dev/jobs': ['1–50 of'],
  '/orgs/dev/backups': ['1–50 of 500'],
  '/cluster/nodes': ['1–50 of 100'],
  '/cluster/nodes/node-001': ['dev / app-001 / prod'],
  '/cluster/health': ['node-001'],
};
const RUNS = 3;

const browser = await launchBrowser();
const { page, errors } = await openPage(browser, server);
let requests = 0;
page.on('request', (request) => (requests += Number(request.url().includes('/v1/'))));

try {
  await page.goto(required('VT_E2E_SIGN_IN'));
  await page.locator('main#content').waitFor();
  for (const [path, patterns] of Object.entries(PAGES)) {
    const times: number[] = [];
    for (let run = 0; run < RUNS; run++) {
      await page.goto('about:blank');
      requests = 0;
      await page.goto(path, { waitUntil: 'commit' });
      const shown = await page.waitForFunction(
        (wanted) => {
          const text = document.querySelector('main#content')?.textContent ?? '';
          const loading = document.querySelector('.loading') !== null || text.includes('Loading…');
          return !loading && wanted.every((pattern) => new RegExp(pattern).test(text)) && performance.now();
        },
        patterns,
        { polling: 25 },
      );
      times.push(Math.round(Number(await shown.jsonValue())));
    }
    times.sort((a, b) => a - b);
    console.log(`${path.padEnd(36)} median ${times[RUNS >> 1]} ms, slowest ${times.at(-1)} ms, ${requests} requests`);
    if (SCREENSHOTS)
      await page.screenshot({ path: join(SCREENSHOTS, `fleet${path.replaceAll('/', '-')}.png`), fullPage: true });
  }
  assert.deepEqual(errors, []);
} finally {
  await browser.close();
}
