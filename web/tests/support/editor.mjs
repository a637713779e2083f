// The code editor of the exercises, as a user works with it.

import { readFileSync } from 'node:fs';
import { drawn } from './browser.mjs';

/** @param {import('playwright-core').Page} page */
export function editorOf(page) {
  const field = page.locator('.cm-content');
  return {
    field,
    /** The whole file, with its closed sections. */
    async code() {
      // The button saves the code as it was last drawn.
      await drawn(page);
      const save = page.getByRole('button', { name: 'Save the file' });
      const [file] = await Promise.all([page.waitForEvent('download'), save.dispatchEvent('click')]);
      return readFileSync(await file.path(), 'utf8');
    },
    /** Pastes a file over the code. @param {string} code */
    async fill(code) {
      await field.press('ControlOrMeta+a');
      await field.evaluate((it, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', text);
        it.dispatchEvent(new window.ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      }, code);
      await field.press('ControlOrMeta+Home');
    },
  };
}
