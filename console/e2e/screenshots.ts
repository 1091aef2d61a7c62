// Usage: npm run screenshots -- DIRECTORY PATH...
// Saves screenshots of the given pages of the built console and prints their accessibility violations.
import { accessibilityViolations, screenshot } from './browser';
import { loginFromEnvironment, withPreview } from './preview';

const [directory, ...paths] = process.argv.slice(2);
if (!directory || paths.length === 0) throw new Error('usage: npm run screenshots -- DIRECTORY PATH...');

await withPreview(loginFromEnvironment(), async (page) => {
  for (const path of paths) {
    await page.goto(path);
    await screenshot(page, directory, path.replace(/\W+/g, '-').replace(/^-|-$/g, '') || 'home');
    for (const violation of await accessibilityViolations(page)) {
      console.error(`${path}: ${violation}`);
      process.exitCode = 1;
    }
  }
});
